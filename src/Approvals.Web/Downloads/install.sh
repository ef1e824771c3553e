#!/bin/sh
# Installs the Approvals CLI from the Approvals server, as ~/.local/bin/approvals.
#   curl -fsS "$APPROVALS_URL/download/install.sh" | sh
#   curl -fsS "$APPROVALS_URL/download/install.sh" | sh -s FOLDER
set -eu

fail() {
  echo "approvals: $*" >&2
  exit 1
}

# Prints the platform's part of the file name, such as linux-x64.
platform() {
  case $(uname -m) in
    x86_64 | amd64) cpu=x64 ;;
    aarch64 | arm64) cpu=arm64 ;;
    *) cpu=other ;;
  esac
  case $(uname -s) in
    Linux) if ldd --version 2>&1 | grep -q musl; then echo "linux-musl-$cpu"; else echo "linux-$cpu"; fi ;;
    Darwin) echo "osx-$cpu" ;;
    MINGW* | MSYS* | CYGWIN*) echo "win-$cpu.exe" ;;
    *) echo other ;;
  esac
}

# verify FILE NAME: During a rolling upgrade, a node of another version can return the list, so the list is read several times.
verify() {
  digest=$(if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$1") || fail "Install sha256sum or shasum."
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    checksums=$(curl -fsS --retry 3 "$downloads/SHA256SUMS") || fail "Cannot download $downloads/SHA256SUMS."
    case $checksums in *"${digest%% *}  $2"*) return ;; esac
  done
  fail "The file from $downloads/$2 does not match its checksum. Check whether a proxy caches or changes it."
}

main() {
  # A runner can reach the server under another URL than browsers do.
  server=SERVER_URL
  server=${APPROVALS_URL:-$server}
  file=approvals-$(platform)
  downloads=${server%/}/download
  url=$downloads/$file
  folder=${1:-$HOME/.local/bin}
  program=$folder/approvals
  case $file in *.exe) program=$program.exe ;; esac

  # The program is replaced in one step, because other jobs on this machine may be running it.
  work=$(mkdir -p "$folder" && mktemp -d "$folder/.approvals.XXXXXX") || fail "Cannot write to $folder. Name another folder: sh -s FOLDER"
  trap 'rm -rf "$work"' EXIT
  status=$(curl -sS --retry 3 -o "$work/$file" --compressed -w '%{http_code}' "$url") || fail "Cannot download $url."
  [ "$status" != 404 ] || fail "$(head -c 1000 "$work/$file")"
  [ "$status" = 200 ] || fail "$url returned status $status. A proxy must let runners reach /download without signing in."
  verify "$work/$file" "$file"

  chmod 755 "$work/$file"
  if ! version=$("$work/$file" --version </dev/null); then
    case $file in *musl*) fail "The CLI did not start. On Alpine, run: apk add libstdc++" ;; esac
    fail "The file from $url does not run on this machine."
  fi
  mv -f "$work/$file" "$program"
  echo "Installed approvals ${version%%+*} as $program"
}

# Nothing runs unless the whole script has arrived.
main "$@"
