# shellcheck shell=bash
# Sourced by ./test. Runs test projects, keeps their output in $results, and counts their results.
results="$PWD/TestResults"
export VSTEST_ARTIFACTS_DIRECTORY=$results
passed=0 failed=0 skipped=0 coverage=no
# What select_tests was given, a pattern for the projects to run, and a filter for their tests.
selection='' selected_projects=. selected_filter=''

# A shell that is connected to a server must not pass that server on to the clients under test.
unset APPROVALS_URL APPROVALS_TOKEN APPROVALS_TOKEN_FILE

# Prints the names of the test projects in which a source file matches the regular expression.
projects_with() {
  grep -rlE --include='*.cs' --exclude-dir={bin,obj} -- "$1" tests/*.Tests | sed -E 's#^tests/Approvals\.([^/]+)\.Tests/.*#\1#' | sort -u \
    | grep -E "$selected_projects" || true
}

# Limits the run to a project, to the tests whose names contain a text, or to a filter expression of dotnet test.
select_tests() {
  local project
  selection=$1
  project=$(sed -E 's#^(tests/)?(Approvals\.)?##; s#(\.Tests)?/?$##' <<<"$selection")
  if project=$(projects_with . | grep -ixF -- "$project"); then
    selected_projects="^$project\$"
  elif [[ $selection == *[=~]* ]]; then
    selected_filter=$selection
  else
    selected_filter="FullyQualifiedName~$selection"
    selected_projects=$(projects_with "$(sed -E 's/.*\.//; s/\W/./g' <<<"$selection")" | sed 's/.*/^&$/' | paste -sd'|')
    [ -n "$selected_projects" ] || { echo "No project or test matches $selection. Projects: $(projects_with . | xargs)" >&2; return 1; }
  fi
}

is_selected() { grep -qE "$selected_projects" <<<"$1"; }

# Runs the tests of one project that match a filter.
run_project() {
  local label=$1 filter=$2 name=$3 code=0
  local project="Approvals.$name.Tests" output="$results/$label-$name"
  [ -z "$selected_filter" ] || filter="${filter:+($filter)&}($selected_filter)"
  # Naming the assembly saves MSBuild more than a second.
  local -a target=("tests/$project/bin/Release/net11.0/$project.dll") collector=() settings=()
  # The server optimizes its hot methods without delay, which a process that lives for seconds never earns back. The values are hexadecimal.
  case "$label" in
    # A delay of 1 s. A 64 MiB nursery saves a tenth of the CPU time of an in-process server.
    default | ci | pgbouncer) settings=(DOTNET_TC_CallCountingDelayMs=3E8 DOTNET_GCgen0size=4000000) ;;
    # A delay of 5 s, because these servers are compiled ahead of time.
    release) settings=(DOTNET_TC_CallCountingDelayMs=1388) ;;
  esac
  if [ "$coverage" = yes ]; then
    # Only the project file knows where the collector is. It also names run settings that leave out the PostgreSQL tests.
    target=("tests/$project/$project.csproj" -c Release --no-build -p:RunSettingsFilePath=)
    collector=(--collect "XPlat Code Coverage" -- DataCollectionRunSettings.DataCollectors.DataCollector.Configuration.{'Include=[Approvals.*]*,[approvals]*','Exclude=[*.Tests]*,[Approvals.Testing]*',SingleHit=true})
  fi
  # The cluster tests add and remove network interfaces. Their own namespace hides that from the other programs on this machine.
  local -a isolation=()
  [ "$name" != Cluster ] || isolation=(unshare --net sh -c 'ip link set lo up && exec "$@"' sh)
  "${isolation[@]}" env "${settings[@]}" dotnet test "${target[@]}" --nologo ${filter:+--filter "$filter"} \
    --logger "trx;LogFileName=$output.trx" --logger "console;verbosity=minimal" \
    --results-directory "$results" "${collector[@]}" >"$output.log" 2>&1 || code=$?
  echo "$code" >"$output.code"
  grep -vE '^(VSTest version|Test run for|Starting test|A total of|Results File|No test matches|$)' "$output.log" || true
}

counter() { sed -n "s/.*<Counters [^>]*\b$2=\"\([0-9]*\)\".*/\1/p" "$1" 2>/dev/null | head -n 1; }

fail() { echo "$*" >&2; failed=$((failed + 1)); }

# Adds the results of one project. A project that crashed counts as a failure, and so does one that ran no test in an unfiltered run.
count() {
  local output="$results/$1" total ok bad
  total=$(counter "$output.trx" total || true)
  if [ "$total" = 0 ] && [ -n "$selected_filter" ] && [ "$(cat "$output.code")" = 0 ]; then return; fi
  if [ "${total:-0}" = 0 ]; then fail "$1 ran no test"; return; fi
  keep_durations "$output.trx"
  ok=$(counter "$output.trx" passed) bad=$(counter "$output.trx" failed)
  passed=$((passed + ok)) failed=$((failed + bad)) skipped=$((skipped + total - ok - bad))
  [ "$(cat "$output.code")" = 0 ] || [ "$bad" != 0 ] || fail "$1 exited with an error although no test failed"
}

# run_projects LABEL FILTER SLOTS NAME...: runs the projects in order, at most SLOTS at a time.
# The cluster tests run alone, because their nodes keep the real time limits. Beside another project, they miss heartbeats.
run_projects() {
  local label=$1 filter=$2 slots=$3 name
  shift 3
  step "$label tests"
  mkdir -p "$results"
  rm -f "$results/$label"-*
  for name in "$@"; do
    if [ "$name" = Cluster ]; then
      wait
      run_project "$label" "$filter" "$name"
      continue
    fi
    while [ "$(jobs -rp | wc -l)" -ge "$slots" ]; do wait -n || true; done
    run_project "$label" "$filter" "$name" &
  done
  wait
  for name in "$@"; do count "$label-$name"; done
}
