#!/usr/bin/env bash
# Runs the mutation tests of Approvals.Domain, and fails if the score is below the threshold in stryker-config.json.
#   scripts/mutation.sh         a random fifth of the source files; APPROVALS_SEED repeats a selection
#   scripts/mutation.sh --all   every file
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

# Prints every fifth source file, in an order that depends on the seed.
sample() {
  local file
  git -C src/Approvals.Domain ls-files '*.cs' | while read -r file; do echo "$(sha256sum <<<"$1 $file") $file"; done \
    | sort | awk 'NR % 5 == 0 { print $NF }'
}

selection=()
case "$*" in
  "")
    seed=${APPROVALS_SEED:-$RANDOM}
    echo "Mutating a fifth of the files, with APPROVALS_SEED=$seed"
    for file in $(sample "$seed"); do selection+=(--mutate "**/Approvals.Domain/$file"); done
    ;;
  --all) ;;
  *) sed -n '3,4s/^# *//p' scripts/mutation.sh >&2; exit 2 ;;
esac

dotnet tool restore
cd tests/Approvals.Domain.Tests
# Every mutant must face the same test cases.
APPROVALS_SEED=1 APPROVALS_ROUNDS=1 exec dotnet stryker --concurrency "$(nproc)" "${selection[@]}"
