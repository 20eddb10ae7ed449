#!/usr/bin/env bash
# Measures a live room on a new local cluster, and other conversations before and during its load.
# Those have a load generator of their own, so that they do not wait behind the room's clients.
# Arguments go to the room's "quorate bench fanout".
set -euo pipefail
quorate=${QUORATE:-bin/quorate} viewers=${VIEWERS:-15000} seconds=${DURATION:-20}
dir=$(mktemp -d)
export QUORATE_PROFILE=$dir/profile.json
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$dir"' EXIT

# await FILE TEXT waits until the newest background job has written the text.
await() {
	until grep -qs "$2" "$1"; do
		kill -0 $! 2>/dev/null || { cat "$1"; exit 1; }
		sleep 0.2
	done
}

others() {
	"$quorate" bench fanout --transport ws --groups 30 --members 2 --online 1 --rate 50 --duration "$1s"
}

"$quorate" dev --dir "$dir/cluster" --nodes "${NODES:-3}" --port "${PORT:-29600}" --json \
	--app-setting=rate.{send,write,read,search,conversations,sign-ins,background}=0 >"$dir/dev.log" 2>&1 &
await "$dir/dev.log" '^{'
echo "== Other conversations alone"
others 5

"$quorate" bench fanout --transport ws --room --members $((viewers + 1)) --online 1 --rate 20 --warmup 4s --duration "${seconds}s" "$@" >"$dir/room.log" 2>&1 &
await "$dir/room.log" 'warming up'
echo "== Other conversations beside the room"
others "$seconds"
echo "== The room"
status=0
wait $! || status=$?
cat "$dir/room.log"
exit $status
