#!/bin/sh
# Starts Firefox so that it ends with a killed test. Chromium does that by itself, when its pipe closes.
exec setpriv --pdeathsig KILL "$FIREFOX" "$@"
