#!/usr/bin/env bash
# Runs each benchmark script once with a tiny input, so that none breaks unnoticed. It checks no speed. See bench/README.md.
#   scripts/test/benchmarks.sh [NAME...]   all scripts, or those with these names, such as "slack"
# APPROVALS_HOST and APPROVALS_CLI name the server and the CLI. The defaults are the release builds in src.
set -euo pipefail
cd "$(dirname "$0")/../.."
server=${APPROVALS_HOST:-$PWD/src/Approvals.Host/bin/Release/net11.0/Approvals.Host.dll}
cli=${APPROVALS_CLI:-$PWD/src/Approvals.Cli/bin/Release/net11.0/approvals}
export PATH="${APPROVALS_POSTGRES_BIN:+$APPROVALS_POSTGRES_BIN:}$PATH" PYTHONDONTWRITEBYTECODE=1
# These servers live for seconds, so they warm up no page, and delay their optimizations by 5 s. That value is hexadecimal.
export Testing__SkipPageWarmUp=true DOTNET_TC_CallCountingDelayMs=1388
work=$(mktemp -d)
trap 'wait; rm -rf "$work"' EXIT

# An interrupt lets a script that hangs stop its server and its database.
limited() { timeout --signal=INT --kill-after=30 300 "$@"; }

tiny_run() {
  local script="bench/$1.py"
  case "$1" in
    checkout) limited "$script" "$server" "$cli" --files 3 --commits 2 --concurrency --pairs 1 ;;
    cli) limited unshare --net "$script" "$server" "current=$cli" --turns 1 ;;
    comparison) limited "$script" "$server" "$cli" --commits 25 --pairs 1 ;;
    emails) limited "$script" "$server" --days 1 ;;
    erasure) limited "$script" sqlite "$server" --entries 3 ;;
    growth) limited "$script" sqlite "$server" --sizes 1100 ;;
    largest_policy) limited "$script" "$server" --people 20 ;;
    latency) limited "$script" <(latency_log) ;;
    long_history) limited "$script" sqlite "$server" --count 3 --views 1 ;;
    order) limited "$script" "$server" "$cli" "$(repository order 3)" ;;
    overview) limited "$script" "$server" --services 2 --builds 1 --copies 1 --reads 1 ;;
    replay) limited "$script" "$server" "$cli" "$(repository replay 12)" --count 4 ;;
    restore) limited "$script" sqlite "$server" --count 6 ;;
    retention) limited "$script" sqlite "$server" "$cli" --count 3 ;;
    scaling) limited "$script" "$server" --requests 1 --schedules 1 --values 1 --repeats 1 ;;
    slack) limited "$script" "$server" --members 2 ;;
    start) limited "$script" sqlite "$server" --count 20 ;;
    storage) limited "$script" "$server" --hooks --count 2 ;;
    upgrade) limited "$script" sqlite "$server" "$server" --count 6 ;;
    wide) limited "$script" "current=${server%/*}" --cli "$cli" --sizes 0 --starts 1 --pause 0 --repeats 0 --only '^GET /$|/approve$' ;;
    workflow) limited "$script" "$server" "$cli" --sizes 2 3 ;;
    *) echo "$script has no tiny run. Add one to scripts/test/benchmarks.sh."; return 1 ;;
  esac
}

# repository NAME COMMITS: creates a Git repository, and prints its path.
repository() {
  local folder="$work/$1" number
  git init --quiet --initial-branch=main "$folder"
  mkdir "$folder/src"
  for number in $(seq "$2"); do
    echo "$number" >"$folder/src/version"
    git -C "$folder" add src
    GIT_COMMITTER_DATE="@$((1700000000 + number)) +0000" git -C "$folder" -c user.name=Bench -c user.email=bench@example.com \
      -c commit.gpgSign=false commit --quiet --message "Change $number"
  done
  echo "$folder"
}

# Prints one measurement for each target, in the format of the latency tests.
latency_log() {
  PYTHONPATH=bench python3 -c 'import latency; print(*latency.TARGETS, *latency.BASELINES.values(), sep="\n")' \
    | sed 's/.*/Latency of &: 1 samples, p50 1.0 ms, p90 1.0 ms, p95 1.0 ms, p99 1.0 ms, max 1.0 ms/'
}

check() {
  local started=$SECONDS
  if tiny_run "$1" >"$work/$1.log" 2>&1; then
    echo "bench/$1.py ran in $((SECONDS - started)) s"
    touch "$work/$1.passed"
  fi
}

names=("$@")
# A file without a main program is a module of other scripts.
[ $# != 0 ] || mapfile -t names < <(grep -lE '^#!|__main__' bench/*.py | sed -E 's#^bench/(.*)\.py$#\1#')
# Several scripts mostly wait, so three at a time keep two cores busy.
for name in "${names[@]}"; do
  while [ "$(jobs -rp | wc -l)" -ge 3 ]; do wait -n || true; done
  check "$name" &
done
wait

code=0
for name in "${names[@]}"; do
  [ ! -e "$work/$name.passed" ] || continue
  echo "bench/$name.py failed:" >&2
  tail -n 40 "$work/$name.log" >&2
  code=1
done
exit "$code"
