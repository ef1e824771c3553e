# shellcheck shell=bash
# Sourced by ./test. Compiles the assemblies of the server and the CLI with ReadyToRun, so that each test process, server and command
# does not compile the same methods again. The results are cached by content, so a library is compiled once on each machine.
compiled_assemblies="${cache:?}/ready-to-run"

# Prints the assemblies of both programs, each name once, except those that the server's release files do not compile either.
assemblies_to_compile() {
  local excluded
  excluded=$(sed -nE 's/.*<PublishReadyToRunExclude Include="([^@"]+)".*/\1/p' src/Approvals.Host/Approvals.Host.csproj | tr ';' '\n')
  printf '%s\n' src/Approvals.{Host,Cli}/bin/Release/net11.0/*.dll | grep -vF "$excluded" | awk -F/ '!seen[$NF]++'
}

# compile_assemblies FOLDER ASSEMBLY...
compile_assemblies() {
  local output=$1 references
  shift
  mapfile -t references < <(dotnet --list-runtimes | sed -nE 's/^(\S+) (11\.\S+) \[(.*)\]$/\1 \3\/\2/p' | tac | sort -suk1,1 | cut -d' ' -f2-)
  references+=(src/Approvals.{Host,Cli}/bin/Release/net11.0)
  references=("${references[@]/%//*.dll}")
  "$(cat tests/Approvals.Testing/obj/crossgen2.txt)" "$@" --out "$output" --optimize "${references[@]/#/--reference=}"
}

# Replaces the assemblies in every build folder. The next build restores them.
precompile() {
  local assembly name copy checksum work missing=()
  local -A cached
  step "ReadyToRun"
  while read -r assembly; do
    checksum=$(cat "$assembly" tests/Approvals.Testing/obj/crossgen2.txt | cksum | tr ' ' -)
    cached[$assembly]="$compiled_assemblies/${assembly##*/}/$checksum"
    [ -e "${cached[$assembly]}" ] || missing+=("$assembly")
  done < <(assemblies_to_compile)

  if [ "${#missing[@]}" != 0 ]; then
    mkdir -p "$compiled_assemblies"
    work=$(mktemp -d "$compiled_assemblies/new.XXXXXX")
    # With a single input, the compiler would take the output for a file.
    if [ "${#missing[@]}" = 1 ]; then name="$work/${missing[0]##*/}"; else name=$work; fi
    compile_assemblies "$name" "${missing[@]}" >"${results:?}/ready-to-run.log"
    for assembly in "${missing[@]}"; do
      name=${assembly##*/}
      rm -rf "${compiled_assemblies:?}/$name"
      mkdir "$compiled_assemblies/$name"
      mv "$work/$name" "${cached[$assembly]}"
    done
    rm -r "$work"
  fi

  for assembly in "${!cached[@]}"; do
    for copy in {tests/*.Tests,samples/*,src/Approvals.Cli}/bin/Release/net11.0/"${assembly##*/}"; do
      # A project can use another version of a library.
      if [ "$copy" != "$assembly" ] && cmp -s "$copy" "$assembly"; then cp --remove-destination "${cached[$assembly]}" "$copy"; fi
    done
    cp --remove-destination "${cached[$assembly]}" "$assembly"
  done
}
