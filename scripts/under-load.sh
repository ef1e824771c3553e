#!/usr/bin/env bash
# Runs a test command on a hostile machine: other processes keep every CPU busy, and the test processes are stopped for 5 s at random moments.
#   scripts/under-load.sh ./test
set -euo pipefail
[ $# -gt 0 ] || { echo "usage: scripts/under-load.sh COMMAND [ARGUMENT...]" >&2; exit 2; }

burners=() stopped=()
finish() {
  kill -CONT "${stopped[@]}" 2>/dev/null || true
  kill "${burners[@]}" 2>/dev/null || true
}
trap finish EXIT
for _ in $(seq "$(nproc)"); do
  while :; do :; done &
  burners+=($!)
done

# Prints the process IDs of the test hosts among the descendants of a process.
test_hosts() {
  local children child
  read -ra children <<<"$(cat "/proc/$1"/task/*/children 2>/dev/null)"
  for child in "${children[@]}"; do
    if grep -qs testhost "/proc/$child/cmdline"; then echo "$child"; else test_hosts "$child"; fi
  done
}

"$@" &
command=$! stops=0 next=$((SECONDS + 5 + RANDOM % 30))
while kill -0 "$command" 2>/dev/null; do
  sleep 1
  [ "$SECONDS" -ge "$next" ] || continue
  mapfile -t stopped < <(test_hosts "$command")
  if kill -STOP "${stopped[@]}" 2>/dev/null; then
    sleep 5
    stops=$((stops + 1))
  fi
  kill -CONT "${stopped[@]}" 2>/dev/null || true
  next=$((SECONDS + 5 + RANDOM % 30))
done
echo "The test processes were stopped $stops times." >&2
wait "$command"
