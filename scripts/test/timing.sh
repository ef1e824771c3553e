# shellcheck shell=bash
# Sourced by ./test, ./lint and .ci/run. Records the stages of a run in the folder APPROVALS_TIMING. The outermost script reports them.
owns_timing=no

start_timing() {
  [ -z "${APPROVALS_TIMING:-}" ] || return 0
  owns_timing=yes
  APPROVALS_TIMING=$(mktemp -d)
  export APPROVALS_TIMING
}

# The CPU time of the whole machine, because the compiler server and PostgreSQL detach from the script that starts them.
cpu_ticks() { awk '$1 == "cpu" { printf "%.0f\n", $2 + $3 + $4 + $7 + $8 }' /proc/stat 2>/dev/null || echo 0; }

# Starts a stage, which lasts until the next one starts.
step() {
  echo "== $* ($((SECONDS / 60))m$((SECONDS % 60))s)"
  [ -z "${APPROVALS_TIMING:-}" ] || echo "$(date +%s) $(cpu_ticks) $*" >>"$APPROVALS_TIMING/stages"
}

# Keeps a TRX file for the report, because each run of ./test deletes the previous results.
keep_durations() { [ -z "${APPROVALS_TIMING:-}" ] || cp "$1" "$APPROVALS_TIMING"; }

report_timing() {
  [ "$owns_timing" = yes ] || return 0
  step "done"
  python3 scripts/test/timing_report.py "$APPROVALS_TIMING" || true
  rm -r "$APPROVALS_TIMING"
}
