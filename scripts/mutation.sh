#!/usr/bin/env bash
# Runs the mutation tests of Approvals.Domain, and fails if the score is below the threshold in stryker-config.json.
#   scripts/mutation.sh         a random fifth of the source files; APPROVALS_SEED repeats a selection
#   scripts/mutation.sh N       one file in N
#   scripts/mutation.sh --all   every file
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

# sample SEED N: prints every Nth source file, in an order that depends on the seed.
sample() {
  local file
  git -C src/Approvals.Domain ls-files '*.cs' | while read -r file; do echo "$(sha256sum <<<"$1 $file") $file"; done \
    | sort | awk -v step="$2" 'NR % step == 0 { print $NF }'
}

selection=()
case "$*" in
  "" | [1-9] | [1-9][0-9])
    seed=${APPROVALS_SEED:-$RANDOM}
    echo "Mutating one file in ${1:-5}, with APPROVALS_SEED=$seed"
    for file in $(sample "$seed" "${1:-5}"); do selection+=(--mutate "**/Approvals.Domain/$file"); done
    ;;
  --all) ;;
  *) sed -n '3,5s/^# *//p' scripts/mutation.sh >&2; exit 2 ;;
esac

dotnet tool restore
cd tests/Approvals.Domain.Tests
export RunAnalyzers=false
# Every mutant must face the same test cases.
APPROVALS_SEED=1 APPROVALS_ROUNDS=1 exec dotnet stryker --concurrency "$(nproc)" "${selection[@]}"
