#!/bin/sh
# Runs a command after people have approved it:  ./approved.sh "Deploy 4711" ./deploy.sh 4711
# Needs curl 7.76 or later. APPROVALS_URL and APPROVALS_TOKEN say where to ask; APPROVERS, separated by commas, whom; APPROVAL_KEY makes a repeat find the same request.
# APPROVAL_POLICY names the policy to ask under; APPROVAL_INITIATOR, as user:NAME, who started the run; a newer request with the same APPROVAL_CONCURRENCY replaces a pending one.
# With APPROVAL_LOOK=once it does not wait, and exits 13 while people decide; with APPROVAL_LOOK=withdraw it withdraws the request. Both need the APPROVAL_KEY.
# Exits 10 if the request was rejected, 12 if it was cancelled, 14 if the approval was revoked or has expired, and 1 on an error.
# Otherwise it exits with the command's code. If it is stopped before the decision, it cancels the request.
set -eu
url=${APPROVALS_URL:-http://localhost:8080}/api/approvals
# Where some balancers lead from http with a temporary redirect. Another one may lead to a page about maintenance for a while.
https=https:${url#http:}
title=${1:?usage: $0 TITLE COMMAND [ARGUMENT ...]}
shift
key=${APPROVAL_KEY:-$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')}
ended='The program that asked has ended.'
ask_again=15
id= waiting= stopped= look=${APPROVAL_LOOK:-}

# Prints a value as the inside of a JSON string.
json() {
  value=$1 LC_ALL=C awk 'BEGIN {
    for (code = 1; code < 32; code++) escaped[sprintf("%c", code)] = sprintf("\\u%04x", code)
    escaped["\177"] = "\\u007f"
    escaped["\""] = "\\\""
    escaped["\\"] = "\\\\"
    value = ENVIRON["value"]
    for (at = 1; at <= length(value); at++) {
      byte = substr(value, at, 1)
      printf "%s", (byte in escaped) ? escaped[byte] : byte
    }
  }'
}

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
# curl reads the token from its standard input, because other users of the machine can see its arguments.
call() { printf 'header = "Authorization: Bearer %s"\n' "$approvals_bearer" | curl -sS --max-time 70 -K - "$@"; }

# Unlike echo, this does not interpret backslashes.
say() { printf '%s\n' "$*"; }

refused() {
  detail=$(say "$created" | text '"detail":')
  case $created in *'"code":"revoked"'*) lapsed "$detail" ;; esac
  say "${detail:-$created}" "$(say "$created" | sed -n 's/.*"errors":{\(.*\)}}.*/\1/p')" >&2
  exit 1
}

lapsed() {
  say "No longer approved: $title: $1" >&2
  exit 14
}

withdraw() {
  call --max-time 5 -o /dev/null -X POST "$url/$id/cancel" -H 'Content-Type: application/json' -d "{\"reason\": \"$ended\"}" || :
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

# A signal must not wait for curl, so this runs beside the shell that has the traps.
decision() {
  seconds=50 checking=
  [ -z "$look" ] || seconds=0
  while :; do
    # The header counts and not the code, because a proxy may answer 200 with a page of its own. The gate answers everything with 200 here, because some
    # proxies replace other answers.
    gate="$url/$id/gate?wait=$seconds&pending=200&rejected=200&cancelled=200"
    answer=$(call -o /dev/null -D - -w 'code: %{http_code} %{redirect_url}' "$gate" 2>/dev/null |
      tr -d '\r' | sed -n 's/^[Aa]pproval-[Ss]tatus: *//p; s/^code: //p')
    case $answer in
      approved*)
        [ -z "$checking" ] || exit 0
        # The answer to a wait can be stale, so only a new call allows the command to run.
        seconds=0 checking=yes
        ;;
      pending*) [ -z "$look" ] || exit 13 ;;
      rejected*) say "Rejected: $title: $(reason)" >&2; exit 10 ;;
      cancelled*) say "Cancelled: $title: $(reason)" >&2; exit 12 ;;
      # The gate also reports a revocation as "expired". Asking again with the same key tells them apart.
      expired*)
        [ -n "$checking" ] || exit "$ask_again"
        lapsed "$(call "$url/$id/gate" | text '"detail":')"
        ;;
      30?" $https/"*) echo "The server redirected to ${https%/api/approvals}. Set APPROVALS_URL to that URL." >&2; exit 1 ;;
      000* | 30[237]* | 408* | 429* | 5*) sleep 1 ;;
      *) echo "The response did not include the status of request $id." >&2; exit 1 ;;
    esac
  done
}

reason() {
  approval=$(call "$url/$id")
  newer=$(say "$approval" | text '"supersededBy":')
  [ -z "$newer" ] || { echo "replaced by ${APPROVALS_URL:-http://localhost:8080}/approvals/$newer"; return; }
  why=$(say "$approval" | text '"decision":\{[^}]*"reason":')
  say "${why:-$(say "$approval" | text '"decision":\{[^}]*"cause":')}"
}

title=$(one_line "$title")
approvals_bearer=$(json "$(trim "${APPROVALS_TOKEN:-}")")
# A header cannot contain control characters. Escaping them keeps different keys apart.
case $key in *[[:cntrl:]]*) key=$(json "$key") ;; esac
fields=
[ -z "${APPROVERS:-}" ] || fields=", \"approvers\": [$(principals "$APPROVERS")]"
# field NAME VALUE CLEANUP
field() { [ -z "$2" ] || fields="$fields, \"$1\": \"$(json "$("$3" "$2")")\""; }
field policy "${APPROVAL_POLICY:-}" trim
field initiator "${APPROVAL_INITIATOR:-}" trim
field concurrency "${APPROVAL_CONCURRENCY:-}" one_line

create() {
  lost=0 patience='--retry 10 --retry-connrefused'
  until created=$(call $patience --fail-with-body -D - -w '\ncode: %{http_code}' -X POST "$url" -H 'Content-Type: application/json' -H "Idempotency-Key: $key" \
    -d "{\"title\": \"$(json "$title")\"$fields}"); do
    fault=$?
    if [ -n "$stopped" ]; then
      # Ctrl-C also ends curl. The request may exist, and the key finds it.
      [ "$fault" -gt 128 ] || exit "$stopped"
      trap '' HUP INT TERM
      patience='--max-time 5'
      continue
    fi
    # The key finds an approval that counts no more.
    case $created in *'"code":"expired"'*) key=$key+; continue ;; esac
    # 52 and 56: the connection ended without an answer. The request may exist, and the key finds it.
    case $fault in 52 | 56) ;; *) refused ;; esac
    [ $((lost += 1)) -lt 5 ] || refused
    sleep 1
  done
}

ask() {
  create
  # A start before this one had the same key, and withdrew its request when it was stopped. That is no answer for this one.
  while case $created in *"\"reason\":\"$ended\""*) ;; *) false ;; esac; do
    key=$key+
    create
  done
  location=$(say "$created" | tr -d '\r' | sed -n 's#^[Ll]ocation: *\([^?]*\).*#\1#p')
  case ${created##*code: }$location in
    20[01]*) id=${location##*/} ;;
    30[18]*/api/approvals | 30?"$https") echo "The server redirected to ${location%/api/approvals}. Set APPROVALS_URL to that URL." >&2; exit 1 ;;
    3*) echo "A proxy intercepted the call and redirected to $location" >&2; exit 1 ;;
    *) refused ;;
  esac
  [ -z "$stopped" ] || stop "$stopped"
  echo "Waiting for ${APPROVALS_URL:-http://localhost:8080}/approvals/$id" >&2
}

trap 'stop 129' HUP
trap 'stop 130' INT
trap 'stop 143' TERM
code=$ask_again
while [ "$code" = "$ask_again" ]; do
  id= waiting=
  ask
  [ "$look" != withdraw ] || stop 12
  decision &
  waiting=$! code=0
  wait "$waiting" || code=$?
done
trap - HUP INT TERM
case $code in
  0) [ $# = 0 ] || exec "$@" ;;
  10 | 12 | 13 | 14) exit "$code" ;;
  *) withdraw; exit "$code" ;;
esac
