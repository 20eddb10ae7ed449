#!/bin/bash
# Records deploy/quorate.pgo, the CPU profile that guides the compiler for a release. It takes about two minutes.
#
#   deploy/profile.sh BINARY    # one from "make dist"
#
# As cmd/quorate/default.pgo, it would slow every build, and keep the tests from sharing the binary's build cache.
set -euo pipefail
binary=${1:?name a quorate binary}
port=${PORT:-27400}
work=$(mktemp -d)
unset "${!QUORATE_@}"
export QUORATE_PROFILE=$work/profile PPROF_TMPDIR=$work
cp "$binary" "$work/quorate" # a profile has the binary's path

exec 3< <(exec "$work/quorate" dev --dir "$work/cluster" --port "$port" --json)
cluster=$!
trap 'kill "$cluster" $(jobs -rp) || true; wait; rm -rf "$work"' EXIT
read -r _ <&3 # it prints when it is ready

# record SCENARIO SECONDS FLAG... profiles the three nodes during a benchmark.
record() {
	"${GO:-go}" tool pprof -proto -seconds "$2" -output "$work/$1.pprof" \
		"http://127.0.0.1:"{$((port + 3)),$((port + 13)),$((port + 23))}/debug/pprof/profile &
	"$work/quorate" bench "$1" --duration "$2s" --warmup 0s "${@:3}"
	wait $!
}
"${GO:-go}" tool -n pprof >/dev/null # its first use compiles it
record chat 50 --users 1000 --population 2000 --conversations 5000 --rate 500 --transport ws
record ingest 8 --conversations 1000 --in-flight 256
"${GO:-go}" tool pprof -proto -output "$(dirname "$0")/quorate.pgo" "$work"/*.pprof
