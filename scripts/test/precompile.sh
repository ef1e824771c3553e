# shellcheck shell=bash
# Sourced by ./test. Compiles the assemblies of the server and the CLI with ReadyToRun, so that each test process, server and command
# does not compile the same methods again. The results are cached by content, so a library is compiled once on each machine.
compiled_assemblies="${cache:?}/ready-to-run"
crossgen_path=tests/Approvals.Testing/obj/crossgen2.txt

# Prints the assemblies of both programs, each name once, except those that the server's release files do not compile either.
assemblies_to_compile() {
  local excluded
  excluded=$(sed -nE 's/.*<PublishReadyToRunExclude Include="([^@"]+)".*/\1/p' src/Approvals.Host/Approvals.Host.csproj | tr ';' '\n')
  printf '%s\n' src/Approvals.{Host,Cli}/bin/Release/net11.0/*.dll | grep -vF "$excluded" | awk -F/ '!seen[$NF]++'
}

# Prints the folders of the newest .NET 11 runtimes, and of the programs' own libraries.
reference_folders() {
  dotnet --list-runtimes | sed -nE 's/^(\S+) (11\.\S+) \[(.*)\]$/\1 \3\/\2/p' | tac | sort -suk1,1 | cut -d' ' -f2-
  printf '%s\n' src/Approvals.{Host,Cli}/bin/Release/net11.0
}

# compile_assembly ASSEMBLY OUTPUT OPTION...: also removes the results for earlier contents of the assembly.
compile_assembly() {
  local assembly=$1 output=$2
  shift 2
  rm -rf "${output%/*}"
  mkdir -p "${output%/*}"
  "$(cat "$crossgen_path")" "$assembly" --out "${output%/*}/${assembly##*/}" --optimize "$@" >>"${results:?}/ready-to-run.log"
  mv "${output%/*}/${assembly##*/}" "$output"
}

# Replaces the assemblies in every build folder. The next build restores them.
precompile() {
  local assembly copy checksum references
  local -A cached
  step "ReadyToRun"
  mapfile -t references < <(reference_folders | sed 's#.*#--reference=&/*.dll#')
  for assembly in $(assemblies_to_compile); do
    checksum=$(cat "$assembly" "$crossgen_path" | cksum | tr ' ' -)
    cached[$assembly]="$compiled_assemblies/${assembly##*/}/$checksum"
    [ ! -e "${cached[$assembly]}" ] || continue
    while [ "$(jobs -rp | wc -l)" -ge 2 ]; do wait -n || true; done
    compile_assembly "$assembly" "${cached[$assembly]}" "${references[@]}" &
  done
  wait

  # If a compilation has failed, its result is missing, and the copy fails.
  for assembly in "${!cached[@]}"; do
    for copy in {tests/*.Tests,samples/*,src/Approvals.Cli}/bin/Release/net11.0/"${assembly##*/}"; do
      # A project can use another version of a library.
      if [ "$copy" != "$assembly" ] && cmp -s "$copy" "$assembly"; then cp --remove-destination "${cached[$assembly]}" "$copy"; fi
    done
    cp --remove-destination "${cached[$assembly]}" "$assembly"
  done
}
