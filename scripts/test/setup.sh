# shellcheck shell=bash
# Sourced by ./test and ./lint. Finds the programs that they need, and fetches missing ones into a cache folder without root.
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1
cache="${XDG_CACHE_HOME:-$HOME/.cache}/approvals"
# PostgreSQL does not run as root, and other users cannot enter root's home folder.
if [ "$(id -u)" = 0 ]; then debian=/var/cache/approvals/debian; else debian="$cache/debian"; fi
export PATH="$PATH:$debian/usr/bin"
export LD_LIBRARY_PATH="${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}$debian/usr/lib/$HOSTTYPE-linux-gnu:$debian/lib/$HOSTTYPE-linux-gnu"

# These processes live for minutes at most, so they skip the work that pays off only later:
# instrumented recompilation, W^X memory, and returning memory to the system.
export DOTNET_TC_CallCountThreshold=200 DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1 MALLOC_ARENA_MAX=2 MALLOC_TOP_PAD_=4194304 DOTNET_GCRetainVM=1 DOTNET_gcConcurrent=0

# Unpacks Debian packages, and those of their dependencies that are not installed, into the cache folder.
unpack_packages() {
  command -v apt-get >/dev/null || { echo "Install these programs first: $*" >&2; return 1; }
  echo "Fetching $* into $debian"
  local state="$debian/.apt" package
  mkdir -p "$state"/{lists,archives}/partial
  cat >"$state/apt.conf" <<CONFIGURATION
Dir::State::Lists "$state/lists"; Dir::Cache "$state"; Dir::Cache::Archives "archives"; Debug::NoLocking "true"; APT::Sandbox::User "$(id -un)";
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
CONFIGURATION
  apt-get -qq -c "$state/apt.conf" update
  apt-get -qq -c "$state/apt.conf" install --yes --download-only --no-install-recommends "$@" >/dev/null
  for package in "$state"/archives/*.deb; do dpkg-deb --extract "$package" "$debian"; done
  rm -r "$state"
}

# .NET needs ICU to normalize names.
provide_icu() {
  [ "$(uname -s)" != Linux ] || [ -n "$(find /usr/lib /usr/lib64 /lib "$debian" -name 'libicuuc.so*' -print -quit 2>/dev/null)" ] \
    || unpack_packages '?name(^libicu[0-9]+$)'
}

find_initdb() { command -v initdb || printf '%s\n' {"$debian",}/usr/lib/postgresql/*/bin/initdb | grep -vF '*' | tail -n 1 | grep .; }

provide_postgres() {
  find_initdb >/dev/null || unpack_packages postgresql
  APPROVALS_POSTGRES_BIN=$(dirname "$(realpath "$(find_initdb)")")
  export APPROVALS_POSTGRES_BIN
  # An installed client package was not unpacked, but the tests expect its programs next to the server's.
  local installed=${APPROVALS_POSTGRES_BIN#"$debian"}
  if [ ! -e "$APPROVALS_POSTGRES_BIN/psql" ] && [ -e "$installed/psql" ]; then ln -sf "$installed"/* "$APPROVALS_POSTGRES_BIN"; fi
}

debian_modules="$debian/usr/lib/python3/dist-packages"

find_debian_python() { if [ -x /usr/bin/python3 ]; then echo /usr/bin/python3; else echo "$debian/usr/bin/python3"; fi; }

# Runs a module of Debian's Python, installed or unpacked. Another Python on the PATH would not have Debian's modules.
debian_python() { PYTHONPATH="$debian_modules" "$(find_debian_python)" -B -m "$@"; }

# The Python client's tests verify receipts, which needs cryptography. Debian's build of it works only with Debian's Python.
provide_python() {
  python3 -c 'import unittest' 2>/dev/null || unpack_packages python3
  # The shim of a version manager takes longer to start than Python itself.
  local interpreter
  interpreter=$(python3 -c 'import sys; print(sys.executable)')
  [ "$interpreter" -ef "$(command -v python3)" ] || PATH="${interpreter%/*}:$PATH"
  if python3 -c 'import cryptography' 2>/dev/null; then return; fi
  debian_python cryptography.exceptions 2>/dev/null || unpack_packages python3-cryptography
  APPROVALS_PYTHON=$(find_debian_python)
  export APPROVALS_PYTHON APPROVALS_PYTHON_MODULES="$debian_modules"
}

node_version=26

has_node() { command -v npm >/dev/null && printf 'v%s\n%s\n' "$node_version" "$(node --version 2>/dev/null)" | sort --check=quiet --version-sort; }

# Debian 12 has only Node.js 18, so a newer version comes from conda-forge.
provide_node() {
  local prefix="$cache/node-$node_version"
  if has_node; then return; fi
  if [ ! -x "$prefix/bin/node" ] && command -v micromamba >/dev/null; then
    micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "nodejs=$node_version"
  fi
  PATH="$prefix/bin:$PATH"
  has_node || { echo "Install Node.js $node_version or newer, or install micromamba so that this script can fetch it." >&2; return 1; }
}

# Installs the npm packages of each folder, unless they match its lock file. A fresh clone copies an earlier installation from the cache.
provide_npm_packages() {
  local folder cached
  for folder in "$@"; do
    cmp -s "$folder/package-lock.json" "$folder/node_modules/.installed-lock" && continue
    cached="$cache/npm/$({ node --version; cat "$folder/package-lock.json"; } | cksum | tr ' ' -)"
    rm -rf "$folder/node_modules"
    if [ -d "$cached" ]; then
      link_or_copy "$cached" "$folder/node_modules" || return 1
    else
      (cd "$folder" && npm ci --loglevel error && cp package-lock.json node_modules/.installed-lock) || return 1
      mkdir -p "$cache/npm" && link_or_copy "$folder/node_modules" "$cached.$$" && mv "$cached.$$" "$cached"
    fi
  done
}

# Hard links are faster, but work only within one file system.
link_or_copy() { cp -al "$1" "$2" 2>/dev/null || { rm -rf "$2" && cp -a "$1" "$2"; }; }

# Runs a command that compiles. The compiler runs for minutes, so it optimizes its hot methods without the usual delay.
# It also allocates quickly, so it gets a fixed nursery of 256 MiB in place of one that adapts to its small heap.
with_tuned_compiler() {
  DOTNET_TC_CallCountingDelayMs=0 DOTNET_TC_CallCountThreshold=200 DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 \
    DOTNET_GCDynamicAdaptationMode=0 DOTNET_GCgen0size=10000000 DOTNET_gcConcurrent=0 "$@"
}

# Builds the solution, or the solution filter in $solution. The arguments go to MSBuild.
# The assemblies do not name their commit, because every commit would then cause a full rebuild.
build() {
  with_tuned_compiler dotnet build "${solution:-Approvals.sln}" -c Release --nologo --verbosity quiet \
    -warnaserror -p:UseSharedCompilation=true -p:DisableMsCoverageReferencedPathMaps=true -p:EnableSourceControlManagerQueries=false "$@"
}
