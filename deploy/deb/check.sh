#!/bin/bash
# Installs, upgrades, removes and purges a package for this machine's architecture. It needs root, and
# changes nothing: it works on an overlay of / in private namespaces, where no systemd runs.
set -euo pipefail
deb=${1:?usage: check.sh FILE.deb}

life_cycle() {
	local kept=(/var/lib/quorate /var/backups/quorate /etc/quorate) before step
	contents() { tar -cPf - --sort=name "${kept[@]}" | sha256sum; }
	dpkg --install /quorate.deb
	[[ -z $(dpkg --verify quorate | grep -v /usr/share/) ]] # slim systems leave documentation out
	[[ $(stat -c '%U %a' "${kept[@]}" | xargs) == 'quorate 700 quorate 700 root 750' ]]
	[[ $(quorate version) == "quorate $(dpkg-deb --field /quorate.deb Version) "* ]]
	[[ -z $(systemd-analyze verify --recursive-errors=no quorate.service 2>&1) ]]
	[[ $(systemctl is-enabled quorate) == disabled ]]

	runuser -u quorate -- quorate cluster init --dir /var/lib/quorate
	touch /var/backups/quorate/backup /etc/quorate/environment
	systemctl enable quorate
	before=$(contents)
	for step in '--install /quorate.deb' '--remove quorate' '--install /quorate.deb' '--purge quorate'; do
		[[ -L /etc/systemd/system/multi-user.target.wants/quorate.service ]]
		dpkg "${step% *}" "${step#* }"
		[[ $(contents) == "$before" ]]
	done
	[[ ! -e /usr/bin/quorate && ! -L /etc/systemd/system/multi-user.target.wants/quorate.service ]]

	[[ $(dpkg --install /quorate.deb) == *'systemctl enable quorate'* ]]
	systemctl enable quorate
	[[ $(dpkg --install /quorate.deb) == *'restart one node at a time'* ]]
}

in_overlay() {
	ip link set lo up
	mount -t tmpfs tmpfs "$1"
	mkdir "$1"/{upper,work,root}
	mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
	mount -t tmpfs tmpfs "$1/root/run"
	mount -t proc -o ro proc "$1/root/proc"
	touch "$1/root/dev/null"
	mount --bind /dev/null "$1/root/dev/null"
	cp "$2" "$1/root/quorate.deb"
	PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot "$1/root" bash -euxc life_cycle
}

export -f life_cycle in_overlay
work=$(mktemp -d)
trap 'rmdir "$work"' EXIT
unshare --mount --net --pid --fork bash -euc 'in_overlay "$@"' - "$work" "$deb"
echo "$deb passed"
