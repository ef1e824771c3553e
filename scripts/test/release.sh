# shellcheck shell=bash
# Sourced by ./test. Provides the release files of the working tree and the servers of earlier releases.

# Builds every release file for linux-x64, except the image, from the working tree into a folder.
package_release() {
  step "package"
  DIST=$1 RIDS=linux-x64 with_tuned_compiler ./package --uncommitted server cli nuget npm python chart
}

# Makes the tests start the packaged server and CLI. APPROVALS_RELEASE can name a folder with files that are already built.
provide_release() {
  if [ -z "${APPROVALS_RELEASE:-}" ]; then
    export APPROVALS_RELEASE="${results:?}/dist"
    package_release "$APPROVALS_RELEASE"
  fi
  tar -xzf "$APPROVALS_RELEASE"/approvals-server-*-linux-x64.tar.gz -C "$results"
  export APPROVALS_HOST="$results/approvals-server/Approvals.Host.dll"
  export APPROVALS_CLI="$results/cli/approvals"
  install -D -m 755 "$APPROVALS_RELEASE"/approvals-[0-9]*-linux-x64 "$APPROVALS_CLI"
  share_compiled_assemblies
}

# Lets the tests, the CLI and the benchmark use the archive's assemblies, which are compiled ahead of time. The next build replaces the links.
share_compiled_assemblies() {
  local assembly compiled
  for assembly in {tests/*.Tests,src/Approvals.Cli,bench/Approvals.Bench}/bin/Release/net11.0/*.dll; do
    compiled="$results/approvals-server/${assembly##*/}"
    [ ! -e "$compiled" ] || ln -f "$compiled" "$assembly"
  done
}

previous_release=374ee552f307d79482dc9604eb633d8ec6b8bc17

# Builds only the .NET client of the previous release, for the comparison of its public API.
provide_released_client() {
  step "previous .NET client"
  APPROVALS_RELEASED_CLIENT=$(scripts/test/released-client.sh "$previous_release")
  export APPROVALS_RELEASED_CLIENT
}

# Builds the previous release and its predecessor once. The server of 0.8.0 is named in APPROVALS_RELEASED_HOST_0_8, for example.
provide_released_servers() {
  local -A commits=(
    [0.7.0]=6ed655a2613f22aa72eb11caa030924908833f53
    [0.8.0]=$previous_release
  )
  local version server
  step "earlier releases"
  for version in "${!commits[@]}"; do
    server=$(scripts/test/released-server.sh "${commits[$version]}")
    version=${version%.*}
    export "APPROVALS_RELEASED_HOST_${version/./_}=$server"
  done
}
