#!/bin/bash
# Runs a script, or an interactive shell, in a lab of Debian servers with real systemd and an ACME CA.
# The lab has its own network, mount and PID namespaces, and no route to the outside. All its
# processes and files go when it ends. servers.sh has the functions that work there.
#
# Usage: lab.sh PACKAGES [SCRIPT]    The servers see the directory PACKAGES as /packages.
set -euo pipefail
umask 022
PATH=$PATH:/usr/sbin:/sbin
here=$(dirname "$(realpath "$0")")

fail() {
	echo "$0: $*" >&2
	exit 2
}

# make_root installs Debian once. It includes systemd-nspawn, so the host needs no systemd.
make_root() (
	mkdir -p "$(dirname "$LAB_ROOT")"
	exec 9>"$LAB_ROOT.lock" && flock 9
	[[ ! -d $LAB_ROOT ]] || exit 0
	echo "installing Debian into $LAB_ROOT"
	rm -rf "$LAB_ROOT.new"
	unshare --mount debootstrap --variant=minbase --include=systemd,systemd-sysv,systemd-container,dbus,sudo,adduser,ca-certificates,procps,curl,jq \
		bookworm "$LAB_ROOT.new" >"$LAB_ROOT.log" 2>&1 || fail "debootstrap failed: see $LAB_ROOT.log"
	mv "$LAB_ROOT.new" "$LAB_ROOT"
)

# cgroups prints a directory for the lab below this process's own cgroup, in each hierarchy that systemd uses.
cgroups() {
	local controllers path mount
	while IFS=: read -r _ controllers path; do
		case $controllers in
		name=systemd) mount=/sys/fs/cgroup/systemd ;;
		'') mount=$(findmnt --first-only --noheadings --types cgroup2 --output TARGET) || continue ;;
		*) continue ;;
		esac
		echo "$mount${path%/}/${LAB##*/}"
	done </proc/self/cgroup
}

clean_up() {
	local group
	trap '' INT TERM HUP
	# The kernel kills all processes of a PID namespace with its first one.
	if [[ ${unshare_pid:-} ]]; then
		pkill -KILL --parent "$unshare_pid" || true
		wait "$unshare_pid" || true
	fi
	for group in $LAB_CGROUPS; do
		[[ ! -d $group ]] || find "$group" -depth -type d -delete
	done
	rm -rf "$LAB"
}

[[ -d ${1:-} && $# -le 2 ]] || fail "usage: lab.sh PACKAGES [SCRIPT], where PACKAGES is a directory"
((EUID == 0)) || fail "the lab needs root"
for tool in debootstrap ip pebble openssl curl jq pgrep; do
	command -v $tool >/dev/null || fail "$tool is missing (Debian: apt-get install debootstrap iproute2 pebble openssl curl jq procps)"
done
LAB_ROOT=${XDG_CACHE_HOME:-$HOME/.cache}/quorate-lab/bookworm
make_root
LAB=$(mktemp -d -t quorate-lab-XXXXXX)
LAB_CGROUPS=$(cgroups)
trap clean_up EXIT
trap 'exit 130' INT TERM HUP

enter=(env -i PATH="$PATH" TERM="${TERM:-dumb}" HOME="$LAB" LAB="$LAB" LAB_ROOT="$LAB_ROOT" LAB_CGROUPS="$LAB_CGROUPS"
	LAB_PACKAGES="$(realpath "$1")" unshare --net --mount --pid --kill-child --mount-proc bash)
printf 'PS1="lab# "; . %q; (set -e; open_lab); (($? == 0)) || exit 1\n' "$here/servers.sh" >"$LAB/rc"
if (($# == 1)); then
	"${enter[@]}" --rcfile "$LAB/rc" -i
else
	# shellcheck disable=SC2016 # the inner shell expands them
	"${enter[@]}" -c '. "$LAB/rc"; . "$0"' "$(realpath "$2")" &
	unshare_pid=$!
	wait "$unshare_pid" # unlike a command in the foreground, this lets a signal through
fi
