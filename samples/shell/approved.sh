#!/bin/sh
# Runs a command after people have approved it:  ./approved.sh "Deploy 4711" ./deploy.sh 4711
# This is one file, so that you can copy it into a repository. It needs awk and curl 7.76 or later.
#
#   APPROVALS_URL            The URL of the server.
#   APPROVALS_TOKEN          An API key or token. Otherwise:
#   APPROVALS_TOKEN_FILE     A file that contains the token. Otherwise:
#   APPROVALS_OIDC_AUDIENCE  The audience of a token to fetch from GitHub Actions.
#   APPROVERS                The principals who can approve, separated by commas.
#   APPROVAL_POLICY          The named policy to use.
#   APPROVAL_INITIATOR       The user who started the run, as user:NAME.
#   APPROVAL_CONCURRENCY     What is deployed where. Runs with the same value start in order, and the newest wins.
#                            A newer run waits for the command. Without a command, there is no result, so it does not wait.
#   APPROVAL_CONTEXT         A JSON object for the approvers, or @FILE.
#   APPROVAL_FILES           Files for the approvers, one per line.
#   APPROVAL_FACTS           "false" omits the commit, ref, repository, link to the run and commits that ship.
#   APPROVAL_RUN_KEY         A restart with the same key resumes a pending or unused approval, and asks again after a used one.
#   APPROVAL_KEY             Every call with the same key gets the same approval, and runs the command again.
#   APPROVAL_LOOK            With a key, "once" exits 13 instead of waiting, and "withdraw" cancels the request.
#
# The command gets APPROVALS_ID, APPROVALS_APPROVED_BY (separated by commas) and APPROVALS_INPUTS (JSON).
# Exits 10 if the request was rejected, 12 if it was cancelled, 14 if the approval no longer applies, and 1 on an error.
# Otherwise it exits with the command's code. If it is stopped before the decision, it cancels the request.
# It passes a signal on to a running command, and reports the result when the command has ended.
set -eu
server=${APPROVALS_URL:-http://localhost:8080}
server=${server%"${server##*[!/]}"}
url=$server/api/approvals
# Where some balancers lead from http with a temporary redirect. Another one may lead to a page about maintenance for a while.
https=https:${url#http:}
title=${1:?usage: $0 TITLE COMMAND [ARGUMENT ...]}
shift
has_command=${1+yes}
run=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
key=${APPROVAL_KEY:-${APPROVAL_RUN_KEY:-$run}}
until_collected=''
[ -n "${APPROVAL_KEY:-}" ] || until_collected=${APPROVAL_RUN_KEY:+?untilCollected=true}
ask_again=15 not_yet=16
id='' waiting='' stopped='' reported='' look=${APPROVAL_LOOK:-}
token_attempts=5
# The approvals under which this script runs, outermost first. The server keeps a request from waiting for them.
enclosing_ids=$(printf '%s\n' "${APPROVALS_ENCLOSING_IDS:-}" "${APPROVALS_ID:-}" | tr , '\n' | grep -Ex '[0-9a-fA-F-]{36}' | head -n 32 |
  tr '\n' ,)
enclosing_ids=${enclosing_ids%,}
# "yes" from the start until the result is reported, and "maybe" while the response to a start is missing.
owes_result=''
# The number of this process's attempt, so that its result cannot end a later replay.
attempt=''

# Functions in parentheses run in a subshell, so that their variables cannot overwrite the environment of the command.

# ---- Text and JSON

# Unlike echo, this does not interpret backslashes.
say() { printf '%s\n' "$*"; }

fail() {
  say "$@" >&2
  exit 1
}

# Prints its input as the inside of a JSON string.
escape() {
  { cat; echo; } | LC_ALL=C awk 'BEGIN {
    for (code = 1; code < 32; code++) escaped[sprintf("%c", code)] = sprintf("\\u%04x", code)
    escaped["\177"] = "\\u007f"
    escaped["\t"] = "\\t"
    escaped["\r"] = "\\r"
    escaped["\""] = "\\\""
    escaped["\\"] = "\\\\"
  }
  NR > 1 { printf "%s", "\\n" }
  {
    size = length($0)
    for (at = 1; at <= size; at++) {
      byte = substr($0, at, 1)
      printf "%s", (byte in escaped) ? escaped[byte] : byte
    }
  }'
}

json() { printf '%s' "$1" | escape; }

# Reads a JSON object and prints each member on one line, as "NAME":VALUE. It fails for any other input.
members() {
  LC_ALL=C awk '
    # Replaces each string with S and each other value with V, from the inside out. One V remains of a valid object.
    function is_object(shape) {
      gsub("\"[^\"\\\\\001-\037]*\"", "S", shape)
      gsub(/-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?|true|false|null/, "V", shape)
      gsub(/[ \t\r\n]/, "", shape)
      if (shape !~ /^[{]/) return 0
      while (gsub(/\[([SV](,[SV])*)?\]|[{](S:[SV](,S:[SV])*)?[}]/, "V", shape)) continue
      return shape == "V"
    }
    function between(start, end,    part) {
      part = substr(text, start + 1, end - start - 1)
      gsub(/[\t\r\n]/, " ", part)
      sub(/^ +/, "", part)
      sub(/ +$/, "", part)
      return part
    }
    { text = text $0 "\n" }
    END {
      sub("^\357\273\277", "", text)
      # Without escape sequences, every quotation mark starts or ends a string. The positions do not change.
      masked = text
      gsub(/\\["\\\/bfnrt]/, "__", masked)
      gsub(/\\u[0-9a-fA-F][0-9a-fA-F][0-9a-fA-F][0-9a-fA-F]/, "______", masked)
      if (!is_object(masked)) exit 1
      start = index(masked, "{")
      size = length(masked)
      for (at = start + 1; at <= size; at++) {
        byte = substr(masked, at, 1)
        if (byte == "\"") in_string = !in_string
        else if (in_string) continue
        else if (depth == 0 && byte == ":") colon = at
        else if (depth == 0 && (byte == "," || byte == "}")) {
          if (colon) print between(start, colon) ":" between(colon, at)
          start = at
        }
        else if (byte == "{" || byte == "[") depth++
        else if (byte == "}" || byte == "]") depth--
      }
    }'
}

# Reads a JSON object and prints the value of one member.
member() { members | sed -n "s/^\"$1\"://p"; }

# Reads the server's list of votes, and prints a line for each voter who approved. Quotes in a comment are escaped, so they cannot match.
approving_voters() {
  LC_ALL=C awk '{ gsub(/[[,][{]"by":"/, "\n"); print }' | sed -En 's/^(([^"\\]|\\.)*)","onBehalfOf":(null|"([^"\\]|\\.)*"),"verdict":"approve".*/\1/p'
}

# Joins the lines of its input with commas.
joined() { LC_ALL=C awk 'NF { printf "%s%s", comma, $0; comma = "," }'; }

# Prints a value without the white space around it.
trim() {
  rest=${1#"${1%%[![:space:]]*}"}
  printf '%s' "${rest%"${rest##*[![:space:]]}"}"
}

# The server accepts only one line as a title or concurrency key. This replaces each run of line breaks and control characters with a space,
# or removes it at either end. The octal sequences are U+0080 to U+009F, U+2028 and U+2029 in UTF-8.
one_line() {
  breaks=$(printf '(\001|\302[\200-\237]|\342\200[\250\251])+')
  { printf '%s' "$1" | LC_ALL=C tr '\001-\037\177' '[\001*]'; echo; } | LC_ALL=C sed -E "s/^$breaks//; s/$breaks\$//; s/$breaks/ /g"
}

# Splits a list at commas and line breaks, and prints its principals as JSON strings.
# For a list without principals, it prints a blank string, so that the server refuses the request instead of letting anyone approve.
principals() {
  list=$(say "$1" | tr , '\n' | while IFS= read -r name; do
    name=$(trim "$name")
    [ -z "$name" ] || printf ', "%s"' "$(json "$name")"
  done)
  list=${list#, }
  say "${list:-\"\"}"
}

# The text that follows in an answer of the service.
text() { sed -nE "s/.*$1"'"(([^"\\]|\\.)*)".*/\1/p' | sed 's/\\\(["\\]\)/\1/g'; }

# ---- Calls

# Prints a line of curl's configuration. Tokens reach curl this way, because other users of the machine can see its arguments.
option() { printf '%s = "%s"\n' "$1" "$(say "$2" | tr -d '\r\n' | LC_ALL=C sed 's/[\\"]/\\&/g')"; }

token_source() {
  if [ -n "$(trim "${APPROVALS_TOKEN:-}")" ]; then echo fixed
  elif [ -n "${APPROVALS_TOKEN_FILE:-}" ]; then echo file
  elif [ -n "${APPROVALS_OIDC_AUDIENCE:-}" ]; then echo github
  else echo fixed
  fi
}

# Prints the current token. If there is none, it prints the reason and fails.
token() (
  case $(token_source) in
    fixed)
      trim "${APPROVALS_TOKEN:-}"
      exit 0
      ;;
    file)
      value=$(trim "$(cat -- "$APPROVALS_TOKEN_FILE" 2>/dev/null)")
      # The value is not printed, because it may be a token that was put in the wrong variable.
      problem='The file in APPROVALS_TOKEN_FILE is missing, unreadable or empty.'
      ;;
    github)
      value=$(option header "Authorization: Bearer $ACTIONS_ID_TOKEN_REQUEST_TOKEN" |
        curl -s --max-time 10 -K - -G --data-urlencode "audience=$APPROVALS_OIDC_AUDIENCE" "$ACTIONS_ID_TOKEN_REQUEST_URL" |
        member value | tr -d '"')
      problem='Could not fetch an ID token from GitHub Actions.'
      ;;
  esac
  say "${value:-$problem}"
  [ -n "$value" ]
)

# call CONFIGURATION ARGUMENT...: Prints the headers and body of the response, and then "code: STATUS REDIRECT".
# Each attempt gets the token again, because it may have expired and its replacement may be late.
call() (
  configuration=$1 attempt=0
  shift
  while :; do
    fault=0
    if bearer=$(token); then
      response=$({ option header "Authorization: Bearer $bearer"; say "$configuration"; } |
        curl -sS --max-time 70 -A approvals-shell/0.8.0 -K - -D - -w '\ncode: %{http_code} %{redirect_url}' "$@") || fault=$?
      # 60: curl has refused the server's certificate, and has printed the cause. The exit code is the same for every cause.
      [ "$fault" != 60 ] || say 'If curl reports an unknown issuer or a self-signed certificate, set CURL_CA_BUNDLE to its PEM file.' >&2
    else
      response=$(printf '{"detail":"%s"}\ncode: 401' "$(json "$bearer")")
    fi
    if [ "$(status_of "$response")" != 401 ] || [ "$(token_source)" = fixed ] || [ $((attempt += 1)) -ge "$token_attempts" ]; then
      say "$response"
      exit "$fault"
    fi
    sleep 1
  done
)

status_of() { say "$1" | sed -n '$s/^code: \([0-9]*\).*/\1/p'; }

body_of() { say "$1" | sed -n '/^{/p' | tail -n 1; }

get() { body_of "$(call '' "$@")"; }

# post BODY ARGUMENT...: The lines of curl's configuration have a length limit, so a long body needs a temporary file.
post() (
  content=$1
  shift
  set -- -H 'Content-Type: application/json' "$@"
  if [ "${#content}" -lt 16000 ]; then
    call "$(option data-binary "$content")" "$@"
  else
    file=$(mktemp) || exit
    trap 'rm -f "$file"' EXIT
    say "$content" >"$file"
    call '' --data-binary "@$file" "$@"
  fi
)

# ---- The context and files that the caller gave

sha256() { if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi | cut -c1-64; }

# Reads file names, one per line, and prints "DIGEST NAME" for each.
digests() (
  while IFS= read -r name; do
    name=$(trim "$name")
    [ -n "$name" ] || continue
    if [ ! -f "$name" ] || [ ! -r "$name" ]; then fail "$name is not a readable file."; fi
    digest=$(sha256 <"$name")
    [ -n "$digest" ] || fail 'Install sha256sum or shasum to send files.'
    say "$digest $name"
  done
)

# Reads the output of "digests", and prints the name of the first file that has changed since.
changed_file() (
  while IFS= read -r line; do
    if [ "$(say "${line#* }" | digests 2>/dev/null)" != "$line" ]; then
      say "${line#* }"
      break
    fi
  done
)

# Succeeds if its input is UTF-8 text. Not every awk can read a zero byte, so tr turns it into an invalid one.
is_text() {
  LC_ALL=C tr '\000' '\377' | LC_ALL=C awk 'BEGIN {
    more = "[\200-\277]"
    valid = "([\302-\337]|\340[\240-\277]|[\341-\354\356\357]" more "|\355[\200-\237]"
    valid = valid "|(\360[\220-\277]|[\361-\363]" more "|\364[\200-\217])" more ")" more
  }
  { gsub(valid, "") }
  $0 ~ "[\200-\377]" { invalid = 1 }
  END { exit invalid }'
}

# file_entries ROOM: Reads the output of "digests", and prints a JSON object for each file. ROOM is the number of bytes left in the request.
# A file is never shortened, because approvers could take its beginning for the whole file.
file_entries() (
  room=$1
  while IFS= read -r line; do
    name=${line#* }
    size=$(($(wc -c <"$name")))
    omitted='The file is too large for the request.'
    if [ "$size" -le "$room" ]; then
      if is_text <"$name"; then
        content=$(escape <"$name")
        [ "$(say "$content" | wc -c)" -gt "$room" ] || omitted=''
      else
        omitted='The file is not UTF-8 text.'
      fi
    fi
    entry="{\"name\":\"$(json "$name")\",\"sha256\":\"${line%% *}\",\"size\":$size"
    if [ -z "$omitted" ]; then
      entry="$entry,\"content\":\"$content\"}"
    else
      entry="$entry,\"omitted\":\"$omitted\"}"
      say "Approvers see only the name, size and SHA-256 of $name. $omitted" >&2
    fi
    say "$entry"
    room=$((room - $(say "$entry" | wc -c)))
  done
)

# Prints the members of APPROVAL_CONTEXT.
given_context() (
  case ${APPROVAL_CONTEXT:-} in
    @*)
      file=$(trim "${APPROVAL_CONTEXT#@}")
      if [ -d "$file" ] || [ ! -r "$file" ]; then fail "$file is not a readable file."; fi
      members <"$file" || fail "The context in $file must be a JSON object."
      ;;
    *[![:space:]]*)
      say "$APPROVAL_CONTEXT" | members || fail 'The context must be a JSON object, such as {"build": 4711}, or @FILE.'
      ;;
  esac
)

# Reads members, and prints those whose names the caller's context does not have.
unless_given() (
  while IFS= read -r line; do
    [ -n "$(say "$request_context" | sed -n "/^${line%%:*}:/=")" ] || say "$line"
  done
)

# Sets request_context to the members of the context, and request_digests to the files that must not change.
read_context() {
  request_digests=''
  case ${APPROVAL_CONTEXT:-} in
    @*) [ ! -f "$(trim "${APPROVAL_CONTEXT#@}")" ] || request_digests=$(say "${APPROVAL_CONTEXT#@}" | digests) ;;
  esac
  request_context=$(given_context)
  request_files=$(say "${APPROVAL_FILES:-}" | digests)
  [ -n "$request_files" ] || return 0
  [ -n "$(say '"files":' | unless_given)" ] || fail 'The context cannot have a member named "files" if you also send files.'
  request_digests=$(say "$request_files"; say "$request_digests")
  # A request has at most 256 KiB. The rest is for its other fields.
  request_files=$(say "$request_files" | file_entries $((240000 - $(say "$request_context" | wc -c))) | joined)
  request_context=$(say "$request_context"; say "\"files\":[$request_files]")
}

# ---- Facts about the run, as members: "link" for the request, and the others for its context

# Prints the path of a remote URL, such as acme/shop. It prints nothing for an unusual URL, whose path might be part of a password.
repository_in() (
  host='([^/?#]*@)?[A-Za-z0-9._-]+'
  path='([A-Za-z0-9._~%+/-]+)'
  say "$1" | sed -nE -e "s,^[a-z+]+://$host(:[0-9]+)?/$path([?#][^@]*)?\$,\\3,p" -e t -e "/:\\/\\//!s,^$host:/?$path\$,\\2,p" |
    sed 's,/*$,,; s,\.git$,,'
)

# The values equal the claims in the platform's ID token, so that approvers get no warning about a difference.
detect_facts() (
  link=''
  if [ "${GITHUB_ACTIONS:-}" = true ]; then
    commit=${GITHUB_SHA:-} ref=${GITHUB_REF:-} repository=${GITHUB_REPOSITORY:-}
    link=${GITHUB_SERVER_URL:-}/$repository/actions/runs/${GITHUB_RUN_ID:-}
  elif [ -n "${GITLAB_CI:-}" ]; then
    commit=${CI_COMMIT_SHA:-} ref=${CI_COMMIT_REF_NAME:-} repository=${CI_PROJECT_PATH:-} link=${CI_PIPELINE_URL:-}
  elif [ -n "${TF_BUILD:-}" ]; then
    commit=${BUILD_SOURCEVERSION:-} ref=${BUILD_SOURCEBRANCH:-} repository=${BUILD_REPOSITORY_NAME:-}
    link="${SYSTEM_COLLECTIONURI:-}${SYSTEM_TEAMPROJECTID:-}/_build/results?buildId=${BUILD_BUILDID:-}"
  else
    commit='' ref='' remote=''
    if [ -n "${JENKINS_URL:-}" ]; then
      commit=${GIT_COMMIT:-} ref=${GIT_BRANCH:-} remote=${GIT_URL:-} link=${BUILD_URL:-}
      ref=${BRANCH_NAME:-${ref#origin/}}
    fi
    commit=${commit:-$(git rev-parse -q --verify HEAD 2>/dev/null || :)}
    ref=${ref:-$(git symbolic-ref -q --short HEAD 2>/dev/null || :)}
    repository=$(repository_in "${remote:-$(git config --local --get remote.origin.url 2>/dev/null || :)}")
  fi
  fact() { [ -z "$2" ] || say "\"$1\":\"$(json "$2")\""; }
  case $link in *[[:space:]]* | *://*@*) ;; http://?* | https://?*) fact link "$link" ;; esac
  { fact commit "$commit"; fact ref "$ref"; fact repository "$repository"; } | unless_given
)

link_in() { say "$1" | sed -n '/^"link":"/p'; }

context_in() { say "$1" | sed '/^"link":/d'; }

commit_in() { say "$1" | text '"commit":'; }

# body FACTS [SOURCE]
body() (
  context=$({ context_in "$1"; say "$request_context"; } | joined)
  link=$(link_in "$1")
  [ -z "$context" ] || context=", \"context\": {$context}"
  say "{\"title\": \"$(json "$title")\"$fields${link:+, $link}$context${2:+, \"source\": $2}}"
)

preview() (
  response=$(post "$(body "$1")" --max-time 10 "$url/preview" 2>/dev/null) || exit
  [ "$(status_of "$response")" = 200 ] && body_of "$response"
)

# Prints the facts to send. A policy may have been written for requests without them, so they must not change who decides.
# Unless a preview confirms that, they move into the member "ci", where the policy's conditions and form do not find them.
safe_facts() (
  context=$(context_in "$run_facts" | joined)
  if [ -z "$context" ]; then
    say "$run_facts"
    exit 0
  fi
  if without=$(preview '') && with=$(preview "$run_facts"); then
    if [ "$with" = "$without" ]; then
      say "$run_facts"
      exit 0
    fi
    say 'The policy reads the commit, ref or repository, so they are sent under "ci". To route on them, add them to the context.' >&2
  fi
  link_in "$run_facts"
  say "\"ci\":{$context}" | unless_given
)

# Prints the facts that an existing request has.
facts_of() (
  approval=$(get "$url/$1" | members) || exit 0
  link_in "$approval"
  say "$approval" | sed -n 's/^"context"://p' | members | sed -nE '/^"(commit|ref|repository|ci)":/p' | unless_given
)

# Prints the IDs of the caller's pending and recently decided requests that have this title.
namesakes() (
  for list in pending history; do
    get -G --data-urlencode "q=$title" "$url/$list?limit=20" | tr '{' '\n' | sed -n 's/^"id":"\([0-9a-f-]\{36\}\)".*/\1/p'
  done
)

# ---- The commits that a CI job ships, as the CLI reports them

is_in_ci() { printf '%s\n' "${CI:-}" "${GITHUB_ACTIONS:-}" "${GITLAB_CI:-}" "${TF_BUILD:-}" "${JENKINS_URL:-}" | grep -qvxE '(false|0)?'; }

# A CI job's checkout often belongs to another user. Git reads it only if it is named.
read_checkout() (
  folder=$(pwd -P)
  while [ -n "$folder" ] && [ ! -e "$folder/.git" ]; do folder=${folder%/*}; done
  git --git-dir="$folder/.git" "$@" 2>/dev/null || :
)

# Prints a JSON object for each commit. A subject is one line of at most 300 characters.
shipped_commits() {
  read_checkout --no-replace-objects log --max-count=30 --first-parent --no-color --no-show-signature --encoding=UTF-8 \
    --format='%H %cI %s' HEAD -- | LC_ALL=C awk '{
      gsub("([\001-\037\177]|\302[\200-\237]|\342\200[\250\251])+", " ")
      subject = substr($0, length($1 $2) + 3)
      if (length(subject) > 300) {
        subject = substr(subject, 1, 299)
        sub("[\300-\377][\200-\277]*$", "", subject)
        subject = subject "\342\200\246"
      }
      print $1, $2, subject
    }' | LC_ALL=C sed -E 's/[\\"]/\\&/g; s/^([^ ]*) ([^ ]*) (.*)/{"id":"\1","at":"\2","subject":"\3"}/'
}

# Prints the URL of origin, or else of the first remote, without credentials. It prints nothing for a local path or an unusual URL.
shipped_repository() (
  remote=$(read_checkout config --get remote.origin.url)
  [ -n "$remote" ] || remote=$(read_checkout config --get-regexp '^remote\..+\.url$' | sed -n '1s/^[^ ]* //p')
  [ -n "$(repository_in "$remote")" ] || exit 0
  say "$remote" | sed -E 's,(https?://).*@,\1,; s,://[^@]*:.*@,://,; s,^[^/]*:[^/]*@,,; s,[?#].*,,'
)

# Prints the request's source, or nothing without Git or a checkout.
detect_source() (
  commits=$(shipped_commits | joined)
  [ -n "$commits" ] || exit 0
  ref=$(read_checkout symbolic-ref -q --short HEAD)
  facts=$(request_context='' detect_facts)
  # The platform's ref applies only if the job has not checked out another commit.
  if [ -z "$ref" ] && [ "$(commit_in "$facts")" = "$(read_checkout rev-parse HEAD)" ]; then
    ref=$(say "$facts" | text '^"ref":' | sed -E 's,^refs/(heads|tags)/,,')
  fi
  say "{\"repository\":\"$(json "$(shipped_repository)")\",\"ref\":\"$(json "$ref")\",\"commits\":[$commits]}"
)

# Copies the server's warning to the job's log, if it can be read.
warn_if_going_back() {
  [ -n "$request_source" ] || return 0
  body_of "$created" | member source | grep -q '^{' || return 0
  get --max-time 10 "$url/$id/content" 2>/dev/null | member changes | members | text '^"warning":' | sed 's/^/Warning: /' >&2
}

# ---- The request

refused() {
  [ -z "$stopped" ] || exit "$stopped"
  detail=$(say "$created" | text '"detail":')
  case $created in
    *'"code":"revoked"'*) lapsed "$detail" ;;
    *'"code":"idempotency-key-reused"'*)
      [ -z "$request_digests" ] || lapsed 'A file or another part of the request has changed since the first call with this key.'
      ;;
  esac
  fail "${detail:-$created}" "$(say "$created" | sed -n 's/.*"errors":{\(.*\)}}.*/\1/p')"
}

lapsed() {
  say "No longer approved: $title: $1" >&2
  exit 14
}

withdraw() {
  withdrawal='{"reason": "The program that asked has ended."}'
  case $(status_of "$(post "$withdrawal" -H 'Approval-Reason-Code: withdrawn' --max-time 5 "$url/$id/cancel")") in
    200 | 409) ;;
    *) say "Could not cancel request $id." >&2 ;;
  esac
}

stop() {
  stopped=$1
  # Only the answer to the request tells what to withdraw.
  [ -n "$id" ] || return 0
  trap '' HUP INT TERM
  [ -z "$waiting" ] || kill "$waiting" 2>/dev/null || :
  withdraw
  exit "$1"
}

# Exits unless the command would run on the files and the commit that the approvers saw.
require_unchanged() {
  changed=$(say "$request_digests" | changed_file)
  [ -z "$changed" ] || lapsed "$changed has changed since the request was created."
  [ -n "$run_facts" ] || return 0
  # The checkout may have moved during the wait.
  shown=$(commit_in "$sent_facts") current=$(commit_in "$(detect_facts)")
  if [ -n "$shown" ] && [ -n "$current" ] && [ "$shown" != "$current" ]; then
    lapsed "The request is for commit $shown, not $current. Use a new key, or set APPROVAL_FACTS=false if the commit does not matter."
  fi
}

# report_wait RESPONSE: Prints what the command waits for, such as a freeze, unless that was the last thing printed.
report_wait() {
  why=$(body_of "$1" | members | sed -E 's/^"(hold|startHold)":.*"reason":"/"detail":"On hold for a freeze: /' | text '^"detail":' | uniq)
  [ -z "$why" ] || [ "$why" = "$reported" ] || say "$why" >&2
  reported=$why
}

# consult ARGUMENT...: Sets response, and summarizes it in answer as HTTP-STATUS:APPROVAL-STATUS:PROBLEM-CODE:REDIRECT.
consult() {
  response=$(token_attempts=60 call '' "$@" 2>/dev/null) || response='code: 000'
  answer=$(status_of "$response"):$(say "$response" | tr -d '\r' | sed -n 's/^[Aa]pproval-[Ss]tatus: *//p')
  answer=$answer:$(body_of "$response" | member code | tr -d '"'):$(say "$response" | sed -n '$s/^code: [0-9]* //p')
}

# gate SECONDS: The gate answers every decision with 200 here, because some proxies replace other answers.
gate() { consult --max-time $(($1 + 20)) "$url/$id/gate?wait=$1&pending=200&rejected=200&cancelled=200"; }

# With APPROVAL_KEY, the start does not use up the approval. With a command, it promises a result, for which newer runs wait.
call_start() {
  start_options=$({
    [ -z "${APPROVAL_KEY:-}" ] || say '"claim": false'
    [ -z "$has_command" ] || say '"reportsResult": true'
  } | joined)
  consult --max-time 20 -H 'Content-Type: application/json' --data-binary "{$start_options}" -H "Idempotency-Key: $run" "$url/$id/start"
}

detail() { body_of "$response" | members | text '^"detail":'; }

# Sets code from the answer, or exits. The header is required, because a proxy may answer 200 with its own page.
judge() {
  code=$not_yet
  case $answer in
    200:approved:*) code=0 ;;
    ???:pending:* | 409:*:frozen: | 408:*:?*:)
      report_wait "$response"
      [ -z "$look" ] || exit 13
      [ "${answer%%:*}" = 200 ] || sleep 1
      ;;
    200:rejected:*) say "Rejected: $title: $(reason)" >&2; exit 10 ;;
    200:cancelled:*) say "Cancelled: $title: $(reason)" >&2; exit 12 ;;
    # The gate also reports a revocation as "expired". Asking again with the same key tells them apart.
    ???:expired:* | 410:*:expired: | 410:*:revoked: | 410:*:erased:) code=$ask_again; [ -z "$was_approved" ] || lapsed "$(detail)" ;;
    409:*:superseded:) lapsed "$(detail)${APPROVAL_KEY:+ If a program has several named steps, set concurrency only on the last one.}" ;;
    409:*:already-collected:) code=$ask_again; [ -n "$until_collected" ] || lapsed 'Another run has used this approval.' ;;
    30?:::"$https"/*) fail "The server redirected to ${https%/api/approvals}. Set APPROVALS_URL to that URL." ;;
    000:* | 30[237]:* | 408:* | 429:* | 5*) sleep 1 ;;
    401::?*:) fail "The server no longer accepts the API key or token. $(detail)" ;;
    *) fail "The response did not include the status of request $id (HTTP ${answer%%:*}). $(detail)" ;;
  esac
}

# Sets code. A signal must not wait for curl, so the polls run beside the shell that has the traps.
await_decision() {
  seconds=50 code=$not_yet
  [ -z "$look" ] || seconds=0
  (while [ "$code" = "$not_yet" ]; do gate "$seconds"; judge; done; exit "$code") &
  waiting=$! code=0
  wait "$waiting" || code=$?
  waiting=''
}

# The answer to a wait can be stale, so only this call allows the command to run.
start() {
  was_approved=yes
  require_unchanged
  owed_before=$owes_result
  owes_result=${has_command:+maybe}
  call_start
  case $answer in
    200:approved:*) owes_result=$has_command attempt=$(body_of "$response" | member attempts) ;;
    000:* | 5*) ;;
    *) owes_result=$owed_before ;;
  esac
  case $answer in 3*) fail "A proxy intercepted the call and redirected to ${answer#*:*:*:}" ;; esac
  judge
}

reason() {
  decided=$(body_of "$response" | member decision)
  newer=$(say "$decided" | text '"supersededBy":')
  [ -z "$newer" ] || { echo "replaced by $server/approvals/$newer"; return; }
  why=$(say "$decided" | text '^\{[^}]*"reason":')
  say "${why:-$(say "$decided" | text '^\{[^}]*"cause":')}"
}

# send FACTS: Sets created to the response. The source must not make a request invalid or too large.
send() {
  send_with "$1" "$request_source"
  case $(status_of "$created") in 400 | 413) [ -z "$request_source" ] || send_with "$1" '' ;; esac
}

# send_with FACTS SOURCE
send_with() {
  sent_facts=$1 lost=0 patience='--retry 10 --retry-connrefused'
  # curl omits a header that has no value.
  enclosing_header="Enclosing-Approvals:${APPROVAL_CONCURRENCY:+$enclosing_ids}"
  # shellcheck disable=SC2086 # The variable holds several arguments.
  until created=$(post "$(body "$1" "$2")" $patience -H "Idempotency-Key: $key" -H "$enclosing_header" "$url$until_collected"); do
    fault=$?
    if [ -n "$stopped" ]; then
      # Ctrl-C also ends curl. The request may exist, and the key finds it.
      [ "$fault" -gt 128 ] || exit "$stopped"
      trap '' HUP INT TERM
      patience='--max-time 5'
      continue
    fi
    # 52 and 56: the connection ended without an answer. The request may exist, and the key finds it.
    case $fault in 52 | 56) ;; *) refused ;; esac
    [ $((lost += 1)) -lt 5 ] || refused
    sleep 1
  done
}

# The key has a request with another body. Only its facts may differ: another run or agent sent none, or others.
# The server still compares the rest of the body, and none of these calls can create a request.
resume() {
  send ''
  [ "$(status_of "$created")" = 422 ] || return 0
  for namesake in $(namesakes); do
    send "$(facts_of "$namesake")"
    [ "$(status_of "$created")" = 422 ] || return 0
  done
}

# create FACTS
create() {
  send "$1"
  case $(status_of "$created") in
    # Default facts must not make a request invalid or too large.
    400 | 413) [ -z "$1" ] || send '' ;;
    422) resume ;;
  esac
}

# Succeeds if the key found an expired approval, or a request that an earlier call withdrew when it was stopped.
needs_new_key() {
  case $(status_of "$created") in
    409) body_of "$created" | grep -qF '"code":"expired"' ;;
    200) body_of "$created" | member decision | members | grep -qxF '"reasonCode":"withdrawn"' ;;
    *) false ;;
  esac
}

# Each approval of a supported server has the member "attempts".
require_supported_server() {
  [ -n "$(body_of "$created" | member attempts)" ] ||
    fail "The server is older than version 0.7.0, which this client requires. Upgrade the server, or use a client of the server's version."
}

ask() {
  id='' was_approved='' owes_result=''
  offered_facts=$(safe_facts) || offered_facts=''
  # Without a key from the caller, there is no request to withdraw yet.
  [ -z "$stopped" ] || [ -n "${APPROVAL_KEY:-}$until_collected" ] || exit "$stopped"
  create "$offered_facts"
  # The refusal of an expired approval releases a run's key.
  if [ -n "$until_collected" ] && needs_new_key; then create "$offered_facts"; fi
  while needs_new_key; do
    key=$key+
    create "$offered_facts"
  done
  location=$(say "$created" | tr -d '\r' | sed -n 's#^[Ll]ocation: *\([^?]*\).*#\1#p')
  case $(status_of "$created")$location in
    20[01]*) id=${location##*/} ;;
    30[18]*/api/approvals | 30?"$https") fail "The server redirected to ${location%/api/approvals}. Set APPROVALS_URL to that URL." ;;
    3*) fail "A proxy intercepted the call and redirected to $location" ;;
    *) refused ;;
  esac
  [ -z "$stopped" ] || stop "$stopped"
  require_supported_server
  warn_if_going_back
  echo "Waiting for $server/approvals/$id" >&2
  report_wait "$created"
}

# ---- The command and its result

# report_result BODY: Newer runs wait for the result, so with a concurrency value it is retried for five minutes. A signal ends the retries.
report_result() {
  owes_result='' retry_seconds=${APPROVAL_CONCURRENCY:+300}
  retry_until=$(($(date +%s) + ${retry_seconds:-10}))
  trap 'retry_until=0' HUP INT TERM
  while :; do
    response=$(post "$1" --max-time 10 -H "Approval-Attempt: $attempt" "$url/$id/result" 2>/dev/null) || response='code: 000'
    case $(status_of "$response"):$(body_of "$response" | member code | tr -d '"') in
      # A later replay may have taken over.
      200:* | 409:already-reported) return 0 ;;
      000:* | 30[237]:* | 408:* | 429:* | 5*) [ "$(date +%s)" -lt "$retry_until" ] || break ;;
      *) break ;;
    esac
    sleep 1 || :
  done
  say "Warning: the result of request $id could not be reported. $(detail)" >&2
}

# Frees the concurrency group if the script exits between the start and the command.
abandon() {
  if [ "$owes_result" = maybe ]; then
    # Another run may have used the approval, and a result would free the group from that run.
    call_start
    case $answer in 200:approved:*) owes_result=yes ;; esac
  fi
  [ "$owes_result" != yes ] || report_result '{"outcome": "failed", "message": "The command did not run."}'
}

# Replaces a background process with a command. The shell makes such a process ignore Ctrl-C, and not every shell can undo that itself.
exec_interruptible() {
  trap - INT QUIT
  if env --default-signal=INT,QUIT true 2>/dev/null; then
    exec env --default-signal=INT,QUIT sh -c 'exec "$@"' "$0" "$@"
  fi
  exec "$@"
}

# Opens a pipe as descriptors 6 and 7. The command's processes inherit 7, so reading 6 ends when all of them have exited.
open_lifeline() {
  exec 7>/dev/null 6</dev/null
  lifeline_folder=$(mktemp -d 2>/dev/null) || return 0
  if mkfifo "$lifeline_folder/pipe" 2>/dev/null; then
    # shellcheck disable=SC2094 # These are the two ends of the pipe.
    exec 7<>"$lifeline_folder/pipe" 6<"$lifeline_folder/pipe"
  fi
  rm -r "$lifeline_folder"
}

# Starts an idle process that only a signal to the whole process group ends early.
start_detector() {
  exec_interruptible cat <&6 >/dev/null 2>&1 &
  detector_pid=$!
}

# Succeeds if a signal had already ended the detector.
stop_detector() {
  kill -KILL "$detector_pid" 2>/dev/null || :
  wait "$detector_pid" 2>/dev/null && detector_code=0 || detector_code=$?
  case $detector_code in 129 | 130 | 143) ;; *) false ;; esac
}

descendants_of() {
  ps -A -o pid= -o ppid= 2>/dev/null | awk -v root="$1" '
    { parent[$1] = $2 }
    END { for (pid in parent) for (at = parent[pid]; at > 1; at = parent[at]) if (at == root) print pid }'
}

# forward SIGNAL: The command must not get a signal twice. Terraform, for example, would skip its cleanup.
forward() {
  stopped=$1 wait_again=yes
  [ -n "$detector_pid" ] || return 0
  if ! stop_detector; then
    leftover_pids="$leftover_pids $(descendants_of "$command_pid")"
    kill "-$1" "$command_pid" 2>/dev/null || :
  fi
  start_detector
}

# The processes that a stopped command leaves behind must not overlap with the next run.
await_leftovers() {
  # shellcheck disable=SC2086 # The variable holds several arguments.
  kill -TERM $leftover_pids 2>/dev/null || :
  until cat <&6 >/dev/null; do [ $? -gt 128 ] || break; done
}

# Sets code. A shell runs no trap during a foreground command, so the command runs in the background, with the script's input.
run_command() {
  open_lifeline
  command exec 5<&0 || exec 5</dev/null
  detector_pid='' leftover_pids='' wait_again=''
  trap 'forward HUP' HUP
  # If SIGINT has not reached the command, the command may be unable to receive it.
  trap 'forward TERM' INT TERM
  exec_interruptible "$@" <&5 5<&- 6<&- &
  command_pid=$!
  exec 5<&- 7>&-
  start_detector
  [ -z "$stopped" ] || forward "$stopped"
  wait "$command_pid" 2>/dev/null && code=0 || code=$?
  while [ -n "$wait_again" ]; do
    wait_again=''
    # 127: the signal did not interrupt the previous wait, which therefore returned the command's code.
    wait "$command_pid" 2>/dev/null && waited_code=0 || waited_code=$?
    [ "$waited_code" = 127 ] || code=$waited_code
  done
  trap : HUP INT TERM
  stop_detector || :
  if [ -n "$stopped" ] && [ "$code" != 0 ] && [ -n "${APPROVAL_CONCURRENCY:-}" ]; then await_leftovers; fi
}

# ---- Main

if [ "$(token_source)" = github ] && { [ -z "${ACTIONS_ID_TOKEN_REQUEST_URL:-}" ] || [ -z "${ACTIONS_ID_TOKEN_REQUEST_TOKEN:-}" ]; }; then
  fail 'GitHub Actions provided no ID token, and no API key is set. Add "id-token: write" to the permissions of the job.'
fi
title=$(one_line "$title")
# The header allows 255 visible ASCII characters. Escaping or hashing keeps different keys apart.
case $key in *[[:cntrl:]]*) key=$(json "$key") ;; esac
if [ "${#key}" -gt 255 ] || [ -n "$(printf '%s' "$key" | LC_ALL=C tr -d '!-~')" ]; then
  key=$(printf '%s' "$key" | sha256)
  [ -n "$key" ] || fail 'Install sha256sum or shasum, or use a short key without spaces.'
fi
fields=
[ -z "${APPROVERS:-}" ] || fields=", \"approvers\": [$(principals "$APPROVERS")]"
# field NAME VALUE CLEANUP
field() { [ -z "$2" ] || fields="$fields, \"$1\": \"$(json "$("$3" "$2")")\""; }
field policy "${APPROVAL_POLICY:-}" trim
field initiator "${APPROVAL_INITIATOR:-}" trim
field concurrency "${APPROVAL_CONCURRENCY:-}" one_line
read_context
request_source=''
case $(trim "${APPROVAL_FACTS:-}") in
  '' | true | on)
    run_facts=$(detect_facts)
    if [ -n "${APPROVAL_CONCURRENCY:-}" ] && is_in_ci; then request_source=$(detect_source); fi
    ;;
  false | off) run_facts='' ;;
  *) fail 'APPROVAL_FACTS must be true or false.' ;;
esac

trap abandon EXIT
trap 'stop 129' HUP
trap 'stop 130' INT
trap 'stop 143' TERM
code=$ask_again
while [ "$code" = "$ask_again" ] || [ "$code" = "$not_yet" ]; do
  [ "$code" = "$not_yet" ] || ask
  [ "$look" != withdraw ] || stop 12
  await_decision
  [ "$code" != 0 ] || start
done
case $code in
  0) ;;
  10 | 12 | 13 | 14) exit "$code" ;;
  *) withdraw; exit "$code" ;;
esac
decided=$(body_of "$response" | member decision)
[ -n "$decided" ] || fail "Could not read the decision on request $id."
APPROVALS_APPROVED_BY=$(say "$decided" | member by | sed 's/^\["*//; s/"*\]$//; s/","/,/g')
# If the last stage passed by silence, only the votes name the approvers.
[ -n "$APPROVALS_APPROVED_BY" ] || APPROVALS_APPROVED_BY=$(body_of "$response" | member votes | approving_voters | joined)
APPROVALS_INPUTS=$(say "$decided" | member inputs | sed 's/^null$//')
export APPROVALS_ID="$id" APPROVALS_APPROVED_BY APPROVALS_INPUTS="${APPROVALS_INPUTS:-"{}"}"
[ -z "$enclosing_ids" ] || export APPROVALS_ENCLOSING_IDS="$enclosing_ids"
# Without a command, the script does not exit, so a shell that sources it gets these variables.
if [ -n "$has_command" ]; then
  run_command "$@"
  outcome=failed
  [ "$code" != 0 ] || outcome=succeeded
  report_result "{\"outcome\": \"$outcome\", \"exitCode\": $code}"
  exit "$code"
fi
