# shellcheck shell=bash
# The functions of the lab, which lab.sh loads inside its namespaces. Server N has the address
# 10.78.0.N, and sees $LAB/share as /share.

(($$ == 1)) || ! echo "run lab.sh instead: this file would change the host's mounts and network" >&2 || return

readonly DOMAINS=([1]=chat.example.org {n2,n3,n4,e1,client}.chat.example.org)
readonly CA_ADDRESS=10.78.0.100
# These flags make "quorate up" use the lab's CA.
export ACME="--acme-directory https://$CA_ADDRESS:14000/dir --acme-ca /share/ca.pem --agree-tos"

open_lab() {
	local n
	mkdir "$LAB/share"
	mount -t tmpfs none /run
	ip link set lo up
	ip link add br0 up type bridge
	ip address add "$CA_ADDRESS/24" dev br0
	echo 127.0.0.1 localhost >"$LAB/hosts"
	for n in "${!DOMAINS[@]}"; do
		ip netns add "s$n"
		ip link add "v$n" master br0 up type veth peer name eth0 netns "s$n"
		ip -n "s$n" address add "10.78.0.$n/24" dev eth0
		ip -n "s$n" link set eth0 up
		ip -n "s$n" link set lo up
		echo "10.78.0.$n ${DOMAINS[n]} s$n" >>"$LAB/hosts"
	done
	mount --bind "$LAB/hosts" /etc/hosts
	start_ca
}

# start_ca runs Pebble, which is Let's Encrypt's test CA. It validates each order on port 443.
start_ca() {
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -addext "subjectAltName=IP:$CA_ADDRESS" \
		-keyout "$LAB/ca.key" -out "$LAB/share/ca.pem" 2>"$LAB/pebble.log"
	cat >"$LAB/pebble.json" <<-EOF
		{"pebble": {"listenAddress": "$CA_ADDRESS:14000", "managementListenAddress": "$CA_ADDRESS:15000",
		"certificate": "$LAB/share/ca.pem", "privateKey": "$LAB/ca.key", "httpPort": 80, "tlsPort": 443}}
	EOF
	PEBBLE_VA_NOSLEEP=1 setsid --fork pebble -config "$LAB/pebble.json" >>"$LAB/pebble.log" 2>&1 </dev/null
	await curl -fsS --cacert "$LAB/share/ca.pem" -o "$LAB/share/root.pem" "https://$CA_ADDRESS:15000/roots/0"
}

# await COMMAND... repeats a command until it succeeds, for up to three minutes.
await() {
	local deadline=$((SECONDS + 180)) output
	until output=$("$@" 2>&1); do
		if ((SECONDS > deadline)); then
			printf 'timed out: %s\n%s\n' "$*" "$output" >&2
			return 1
		fi
		sleep 1
	done
}

# create N... boots servers with a fresh Debian.
create() {
	local n dir
	for n; do
		dir=$LAB/s$n
		mkdir "$dir" "$dir"/{root,upper,work} || return
		mount -t overlay overlay -o "lowerdir=$LAB_ROOT,upperdir=$dir/upper,workdir=$dir/work" "$dir/root" || return
		echo "s$n" >"$dir/root/etc/hostname"
		echo nameserver 127.0.0.1 >"$dir/root/etc/resolv.conf"
		: >"$dir/root/etc/machine-id"
		cat "$LAB/share/root.pem" >>"$dir/root/etc/ssl/certs/ca-certificates.crt"
		boot "$n" || return
	done
}

# boot N starts a server that is off.
boot() {
	(run_nspawn "$1" >>"$LAB/s$1/console.log" 2>&1 </dev/null &)
	await on "$1" systemctl is-active multi-user.target || ! cat "$LAB/s$1/console.log" >&2
}

run_nspawn() {
	local group libraries=("$LAB_ROOT"/usr/lib/*-linux-gnu)
	for group in $LAB_CGROUPS; do
		mkdir -p "$group/s$1-$BASHPID"
		echo $BASHPID >"$group/s$1-$BASHPID/cgroup.procs"
	done
	echo $BASHPID >"$LAB/s$1/pid"
	exec setsid nsenter --net="/run/netns/s$1" "${libraries[0]}"/ld-linux-*.so.? --library-path "${libraries[0]}:${libraries[0]}/systemd" \
		"$LAB_ROOT/usr/bin/systemd-nspawn" --boot --directory="$LAB/s$1/root" --machine="s$1" --register=no --keep-unit \
		--resolv-conf=off --timezone=off --link-journal=no --console=read-only \
		--bind="$LAB/share:/share" --bind-ro="$LAB_PACKAGES:/packages" --bind-ro="$LAB/hosts:/etc/hosts"
}

systemd_pid() { pgrep --parent "$(<"$LAB/s$1/pid")" --exact systemd; }

# on N COMMAND... runs a shell command on a server, as root.
on() {
	local pid
	pid=$(systemd_pid "$1") || ! echo "server $1 is off" >&2 || return
	nsenter --target "$pid" --mount --uts --ipc --net --pid --root --wd \
		env -i PATH=/usr/sbin:/usr/bin HOME=/root TERM="$TERM" bash -o pipefail -ec "${*:2}"
}

# cut_power N kills all processes of a server. Unlike a real power cut, it loses no unsynced writes.
cut_power() {
	kill -KILL "$(systemd_pid "$1")" && await test ! -e "/proc/$(<"$LAB/s$1/pid")/exe"
}

# destroy N... deletes servers with their disks.
destroy() {
	local n
	for n; do
		if systemd_pid "$n" >/dev/null; then cut_power "$n"; fi
		umount "$LAB/s$n/root" && rm -rf "$LAB/s$n" || return
	done
}
