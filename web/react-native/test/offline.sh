#!/bin/sh
# Runs a command in a network namespace that has only loopback, with Expo's telemetry and online checks off.
export EXPO_OFFLINE=1 EXPO_NO_TELEMETRY=1 EXPO_NO_TYPESCRIPT_SETUP=1
exec unshare --map-root-user --net sh -c 'ip link set lo up && exec "$@"' sh "$@"
