#!/usr/bin/env bash
# Runs the mutation tests of Approvals.Domain. See docs/adr/0016-mutation-score.md.
#   scripts/mutation.sh                  the files that differ from the default branch, including uncommitted ones
#   scripts/mutation.sh --since COMMIT   the files that changed since this commit
#   scripts/mutation.sh PATH...          these files or folders of src/Approvals.Domain
#   scripts/mutation.sh --rules          the deciding rules, which takes hours
#   scripts/mutation.sh --all            every file; only reports the score
# Except with --all, the script fails below the threshold in stryker-config.json.
# APPROVALS_MUTATION_JOBS sets the number of test processes. The default is one per core.
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

deciding_rules=(
  # The path from a command to a decision
  Approval.cs ApprovalRules.cs CompletionRules.cs Creation/CreateRules.cs Decider.cs DecisionContext.cs Evolver.cs WaitingRequestRules.cs
  # Votes, and who may cast them
  Delegations Guard.cs Participants Voting/VoteRules.cs
  # Quorums and stages, together with Participants
  Policy/Assignment.cs Policy/Rule.cs Policy/RuleMatcher.cs Policy/Stage.cs Stages
  # Timeouts
  Silence Timers
  # Freezes and start times
  Holds Redeeming/RedemptionRules.cs
)

options=(--concurrency "${APPROVALS_MUTATION_JOBS:-$(nproc)}")

# Stryker accepts a pattern that matches nothing, so a renamed file would drop out unnoticed.
select_paths() {
  local path file files
  for path in "$@"; do
    files=$(cd src/Approvals.Domain && find "$path" -name '*.cs') || files=
    [ -n "$files" ] || { echo "There is no source file at src/Approvals.Domain/$path." >&2; exit 2; }
    for file in $files; do options+=(--mutate "**/Approvals.Domain/${file#./}"); done
  done
}

select_changes_since() {
  local base files
  base=$(git merge-base "$1" HEAD 2>/dev/null) || { echo "Cannot compare with $1. Name a commit with --since." >&2; exit 2; }
  mapfile -t files < <(
    git -C src/Approvals.Domain diff --name-only --relative --diff-filter=d "$base" -- '*.cs'
    git -C src/Approvals.Domain ls-files --others --exclude-standard -- '*.cs'
  )
  # Without a file, Stryker would mutate the whole project.
  [ "${#files[@]}" != 0 ] || { echo "No source file of Approvals.Domain has changed since $1."; exit 0; }
  echo "Changed files: ${files[*]}"
  select_paths "${files[@]}"
}

# The default branch, because a pushed feature branch equals its own upstream.
default_base() { git symbolic-ref --quiet --short refs/remotes/origin/HEAD || echo main; }

case "$*" in
  "") select_changes_since "$(default_base)" ;;
  "--since "*) select_changes_since "$2" ;;
  --rules) select_paths "${deciding_rules[@]}" ;;
  --all) options+=(--break-at 0) ;;
  -*) sed -n '3,9s/^# *//p' scripts/mutation.sh >&2; exit 2 ;;
  *) select_paths "$@" ;;
esac

dotnet tool restore
cd tests/Approvals.Domain.Tests
export RunAnalyzers=false
# Every mutant must face the same test cases.
APPROVALS_SEED=1 APPROVALS_ROUNDS=1 exec dotnet stryker "${options[@]}"
