# shellcheck shell=bash
# The drill, which lab.sh runs: the README's production steps with old.deb, an upgrade to new.deb, a
# rollback and a second upgrade under load, and then the loss of all servers.
set -Eeuo pipefail
shopt -s inherit_errexit
cd "$LAB/share"

readonly STORAGE=(1 2 3 4) EDGE=5 CLIENT=6
readonly BACKUPS=/var/backups/quorate PROFILE=/var/lib/quorate/profile.json

step() { printf '\n=== %d s: %s\n' $SECONDS "$*"; }

report_failure() {
	local n frame=0
	if ((BASHPID == $$)); then
		for n in "${STORAGE[@]}" $EDGE; do
			[[ ! -d $LAB/s$n ]] || on "$n" journalctl --unit quorate --lines 10 --no-pager || true
		done
	fi
	echo "FAILED at these lines:"
	while caller $((frame++)); do :; done
} >&2

# expect STATUS TEXT N COMMAND runs a command on a server, and checks its exit status and its output.
expect() {
	local output status=0
	output=$(trap - ERR && on "${@:3}" 2>&1) || status=$?
	echo "$output"
	[[ $status == "$1" && $output == *"$2"* ]] || { echo "$4: status $status, expected $1 and \"$2\"" >&2 && false; }
}

# install_package old|new N...
install_package() {
	local n
	for n in "${@:2}"; do
		on "$n" "sudo apt install -y --reinstall --allow-downgrades /packages/$1.deb >/tmp/apt.log 2>&1 || { cat /tmp/apt.log; false; }"
	done
}

# set_up_cluster FLAGS follows the README on the first three servers.
set_up_cluster() {
	local n command
	on 1 "sudo quorate up --domain chat.example.org $1 $ACME" 2>&1 | tee up.log
	[[ -s passphrase ]] || sed -nE 's/^  ([A-Z2-7]{26})$/\1/p' up.log >passphrase # an old version prints none, and does not encrypt
	for n in 2 3; do
		command=$(grep "sudo quorate up --domain n$n" up.log)
		on $n "$command"
	done
	on 3 sudo quorate cluster rebalance
	await on 3 sudo quorate doctor
	expect 0 https://n2.chat.example.org/chat/ 2 'sudo quorate user link tom'
	expect 0 '<script' $CLIENT 'curl -fsS https://n2.chat.example.org/chat/' >/dev/null
}

# client COMMAND runs quorate as an app does: from outside, with the keys of the first setup.
client() { on $CLIENT "QUORATE_PROFILE=/share/profile.json quorate $*"; }

create_data() {
	on 1 cat $PROFILE | jq '{app, key, servers: ["https://" + ("", "n2.", "n3.") + "chat.example.org:443"]}' >profile.json
	for _ in {1..8}; do client conversation create --as tom --members jerry | sed -n 1p; done >conversations
	on 1 sudo quorate operator key create ann --json | jq -er .key >operator-key
	on 1 sudo quorate app set rate.send=0 rate.sign-ins=0 rate.read=0 >/dev/null # the load comes from one user
	on 1 sudo quorate backup schedule $BACKUPS --every 6h --keep 28
	on 1 sudo quorate backup schedule --json | jq -e .schedule >schedule.json
	upload_file before-upgrade
}

upload_file() {
	head -c 3M /dev/urandom >"$1.bin"
	client message send --as tom "$(head -1 conversations)" --file "/share/$1.bin" --json |
		jq -er --arg name "$1.bin" '"\(.conversation) \(.files[0]) \($name)"' >>files
}

# send_load sends until the file "stop" exists. It ends at the first message that is not acknowledged.
send_load() {
	local conversation conversations round=0
	mapfile -t conversations <conversations
	until [[ -e stop ]]; do
		for conversation in "${conversations[@]}"; do
			client "message send --as tom $conversation 'round $((++round)), message %d' --count 50 --in-flight 4 --json" 2>load.log ||
				{ cat load.log >&2 && false; }
		done
	done >>acknowledged
}

acknowledged_more_than() { (($(wc -l <acknowledged) > $1)); }

# await_load waits until each conversation has new messages.
await_load() {
	kill -0 "$load"
	await acknowledged_more_than $(($(wc -l <acknowledged) + 400))
}

# roll old|new N... installs a package and restarts, one server at a time.
roll() {
	local n
	for n in "${@:2}"; do
		install_package "$1" "$n"
		on "$n" sudo systemctl restart quorate
		await on $CLIENT "curl -fsS https://${DOMAINS[n]}/readyz"
		await on 1 sudo quorate cluster status
		dpkg-deb --fsys-tarfile "$LAB_PACKAGES/$1.deb" | tar -xO ./usr/bin/quorate |
			on "$n" "cmp - /proc/\$(systemctl show --value -p MainPID quorate)/exe"
		await_load
		echo "server $n runs the $1 version"
	done
}

binary_level() { on 1 quorate version --json | jq -er '.formats | split("-")[1]'; }

cluster_has_level() { on 1 sudo quorate cluster status --json | jq -e ".format_level == $1"; }

check_hold() {
	expect 0 "held at $old_level" 2 'sudo quorate cluster status'
	await on 3 'sudo quorate doctor | grep upgrade.hold=off'
}

check_data() {
	local conversation id name
	local -r message='select(.files == null) | [.conversation, .seq, .id, .timestamp, .from, .text]'
	while read -r conversation; do client message list --as jerry "$conversation" --limit 0 --json; done <conversations >stored
	jq -c "$message" acknowledged | sort >want
	jq -c "$message" stored | sort | diff want - | head -20
	while read -r conversation id name; do
		rm -f download
		client message download --as jerry "$conversation" "$id" /share/download
		cmp download "$name"
	done <files
	on 1 sudo quorate cluster scrub
	echo "all $(wc -l <want) acknowledged messages and $(wc -l <files) files are there, each once"
}

audit_entries() { on 1 sudo quorate audit --limit 0 --json | jq -c '[.id, .time, .actor, .action, .target]' | sort; }

upgrade_with_hold() {
	local n token
	for n in 1 2 3; do on $n 'echo QUORATE_UPGRADE_HOLD=on | sudo tee -a /etc/quorate/environment'; done
	roll new 1 2 3
	# The variable starts a hold only if the new version has a higher level.
	if [ "$(binary_level)" = "$old_level" ]; then on 1 sudo quorate cluster set upgrade.hold=on >/dev/null; fi
	create 4 $EDGE
	install_package new 4 $EDGE
	token=$(on 1 sudo quorate cluster join-token)
	on 4 "sudo quorate up --domain ${DOMAINS[4]} --join $token"
	token=$(on 1 sudo quorate cluster join-token --role edge)
	on $EDGE "sudo quorate up --domain ${DOMAINS[EDGE]} --join $token"
	on 1 sudo quorate cert acme add "${DOMAINS[EDGE]}"
	on 1 sudo quorate cluster rebalance
	check_hold
	upload_file during-hold
	# The old version must read what these commands store during the hold.
	on 1 sudo quorate conversation retention "$(head -1 conversations)" 30d --yes
	on 1 sudo quorate app set messages.retention=90d >/dev/null
	on 1 sudo quorate backup create $BACKUPS
}

roll_back() {
	roll old $EDGE "${STORAGE[@]}"
	await on 1 sudo quorate doctor
	on 1 sudo quorate cluster scrub
	on 1 sudo quorate backup verify $BACKUPS
}

upgrade_and_release() {
	local n
	roll new "${STORAGE[@]}" $EDGE
	check_hold
	for n in 1 2 3; do on $n sudo sed -i /QUORATE_UPGRADE_HOLD/d /etc/quorate/environment; done
	on 1 sudo quorate cluster set upgrade.hold=off >/dev/null
	await cluster_has_level "$(binary_level)"
	await_load
}

break_configuration() {
	on 3 'sed -i "1i misspelled = true" /var/lib/quorate/quorate.toml'
	expect 1 'quorate.service failed' 3 'sudo systemctl restart quorate'
	expect 0 failed 3 'systemctl is-failed quorate' # systemd does not retry
	await on 3 'journalctl --unit quorate | grep "unknown key misspelled"'
	on 3 'sed -i 1d /var/lib/quorate/quorate.toml; sudo systemctl restart quorate'
	await on 1 sudo quorate cluster status
}

crash_server() {
	cut_power 2
	await_load
	boot 2
	await on 1 sudo quorate cluster status
}

lose_all_servers() {
	audit_entries >audit
	grep -q upgrade.hold=off audit
	on 1 "sudo quorate backup create $BACKUPS; cp -r $BACKUPS /share/saved"
	destroy "${STORAGE[@]}" $EDGE
}

restore_cluster() {
	local n
	create 1 2 3
	install_package new 1 2 3
	on 1 cp -r /share/saved /mnt/backups
	set_up_cluster "--restore /mnt/backups$([[ ! -s passphrase ]] || echo ' --passphrase-file /share/passphrase')"
	on 1 "$(grep 'quorate app claim-files .* --yes' up.log)"
	check_data
	for n in 1 2 3; do on $n cat $PROFILE | jq '{app, key}' | diff <(jq '{app, key}' profile.json) -; done
	on $CLIENT "QUORATE_OPERATOR_KEY=$(<operator-key) quorate cluster status --server https://chat.example.org:443"
	audit_entries | comm -23 audit - | diff - /dev/null
	on 1 sudo quorate backup schedule --json | jq '.schedule | del(.kept_passphrase)' | diff <(jq 'del(.kept_passphrase)' schedule.json) -
	client message send --as jerry "$(head -1 conversations)" restored
}

trap report_failure ERR

step "set up three servers with the old version"
create 1 2 3 $CLIENT
install_package old 1 2 3 $CLIENT
old_level=$(binary_level)
set_up_cluster "--backup $BACKUPS"
create_data
send_load &
load=$!

step "upgrade with a hold, and add a node and an edge"
upgrade_with_hold
step "roll back"
roll_back
step "upgrade again, and release the hold"
upgrade_and_release
step "restart with a broken configuration"
break_configuration
step "crash a server"
crash_server

step "stop the load, and read everything back"
touch stop
wait $load
check_data
step "make a backup, and destroy all servers"
lose_all_servers
step "restore onto new servers"
restore_cluster
step "the drill has passed"
