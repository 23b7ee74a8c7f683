# Sourced by the scripts that need the programs: compiles them once for each state of their sources. It prints to standard error only.
#
# A native build is what is shipped: machine code that needs no .NET. It takes minutes and a linker. A managed build needs only the SDK.
#
# A build's folder is named by the hash of its sources, so a program is never older than the sources, and running nodes keep the files that
# they were started from when newer sources are built.
#
# Every build starts from scratch. An incremental one compares the times of files, which are wrong after files were moved or restored.

# This runs as the file is sourced, before anything that the shell or the programs of another system would fail on.
check_system() {
  local system
  system=$(uname -sm)
  if [[ $system != 'Linux x86_64' && $system != 'Linux aarch64' ]]; then
    echo "PaxosOperator needs Linux on x86_64 or aarch64, and this is $system. With Docker, run './run.sh swarm'." >&2
    return 1
  elif ((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 404)); then
    echo "The scripts need bash 4.4 or later, and this is $BASH_VERSION. Put a newer one on the PATH." >&2
    return 1
  fi
}
check_system || exit

# Prints the folder of the SDK 10.0 that a 'dotnet' has, and fails if it has none.
sdk_folder_of() {
  local pattern=$'\n''10\.0\.[^[:space:]]+( \[([^]]*)\])?'
  [[ $'\n'$("$1" --list-sdks 2> /dev/null) =~ $pattern ]] && echo "${BASH_REMATCH[2]}"
}

# Sets DOTNET. A link is not resolved, because a launcher such as the snap's chooses the program by the name that it is called with.
find_dotnet() {
  local candidate found="'dotnet' was not found"
  for candidate in "${DOTNET_ROOT:+$DOTNET_ROOT/dotnet}" "$(command -v dotnet || true)" "${HOME:-}/.dotnet/dotnet" \
    /usr/share/dotnet/dotnet /usr/lib/dotnet/dotnet /usr/local/share/dotnet/dotnet; do
    [[ -x $candidate ]] || continue
    if SDK_FOLDER=$(sdk_folder_of "$candidate"); then
      DOTNET=$candidate
      return
    fi
    found="$candidate does not have it"
  done
  echo "The .NET SDK 10.0 is needed, and $found. Get it so:" >&2
  echo "  curl -sSL https://dot.net/v1/dotnet-install.sh | bash -s -- --channel 10.0" >&2
  echo "or, on Ubuntu 24.04 and later, by: apt-get install dotnet-sdk-10.0" >&2
  echo "With Docker, './run.sh swarm' needs no SDK." >&2
  return 1
}

# The programs find the runtime of an SDK in a home folder only by DOTNET_ROOT.
export_dotnet_root() {
  if [[ -n $SDK_FOLDER ]]; then
    export DOTNET_ROOT=${SDK_FOLDER%/*}
  fi
  # MSBuild's helper processes would stay, and keep inherited files open, such as a lock.
  export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_USE_MSBUILD_SERVER=0 MSBUILDDISABLENODEREUSE=1
  # The runtime optimises a method after 30 calls, which keeps a core busy during a whole build or start. This is 8,192, in hexadecimal.
  export DOTNET_TC_CallCountThreshold=2000
}

# .NET compiles the programs to machine code, and calls clang or gcc to link them.
check_linker() {
  if ! command -v clang > /dev/null && ! command -v gcc > /dev/null; then
    echo "clang or gcc is needed to link the native programs, and neither was found. Get one from your distribution" >&2
    echo "(Debian, Ubuntu: apt-get install gcc libc6-dev; Fedora: dnf install gcc)." >&2
    return 1
  fi
}

# Prints the version that releases are compiled with. Arguments: the root of the sources, and SDK or RUNTIME.
pinned_version() {
  sed -nE "s/^ARG $2=.*:([0-9.]+).*/\1/p" "$1/node/Dockerfile"
}

# Each SDK brings its own native compiler, whose private symbols background-gc.c binds. Argument: the root of the sources.
warn_of_other_sdk() {
  local pinned found
  pinned=$(pinned_version "$1" SDK)
  found=$(cd "$1" && "$DOTNET" --version)
  [[ $found == "$pinned"* ]] || echo "This is the SDK $found. Releases are compiled with $pinned: use that if the node fails to link." >&2
}

# Prints .NET's name for a processor as 'uname -m' names it.
runtime_identifier() {
  local system=linux machine
  if compgen -G '/lib/ld-musl-*' > /dev/null; then
    system=linux-musl
  fi
  case $1 in
    x86_64) machine=x64 ;;
    aarch64) machine=arm64 ;;
    *)
      echo "No build is made for the machine type '$1'; x86_64 and aarch64 are known." >&2
      return 1
      ;;
  esac
  echo "$system-$machine"
}

# Prints the version of the sources in a folder.
source_version() {
  sed -nE 's/.*<Version>(.*)<\/Version>.*/\1/p' "$1/Directory.Build.props"
}

# Prints the sources of these programs, one on each line.
program_sources() {
  local program
  for program in "$@"; do
    case $program in
      paxos-node) echo node ;;
      paxosctl)
        printf '%s\n' cli swarm/Paxos.Swarm{,.Rollout} node/Paxos.{Api,Backup,Primitives,Consensus,Store,Replication,Serving}
        printf '%s\n' operator/Paxos.{Administration,Deployment,Operator.Planning,Kubernetes}
        ;;
      paxos-operator) printf '%s\n' operator node/Paxos.{Api,Primitives} ;;
    esac
  done
}

# Prints a hash of the names and contents of these files and folders, and of the settings that all builds share.
hash_sources() {
  (
    cd "$1" || exit
    shift
    {
      find "$@" \( -name bin -o -name obj \) -prune -o -type f ! -name '*.md' -print0
      printf '%s\0' Directory.Build.{props,targets} Directory.Packages.props global.json .editorconfig build/publish.proj
    } | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c1-16
  )
}

# A compiler server that compiles all projects halves the time of a build. It would stay for ten minutes more, with its memory and the files
# that it has open, so each build starts its own and ends it.
end_compiler() {
  local process
  for process in /proc/[0-9]*; do
    if grep -qsF -- "-pipename:$1" "$process/cmdline"; then
      kill "${process#/proc/}" 2> /dev/null
    fi
  done
  return 0
}

# Turns MSBuild's output into a line for each step, and one for every ten seconds without a step.
show_progress() {
  local line step status started=$SECONDS doing='fetching packages'
  # MSBuild names a program again when it publishes it.
  local -A is_compiled=()
  while true; do
    status=0
    read -r -t 10 line || status=$?
    if [[ $status -gt 128 ]]; then
      step="still $doing"
    elif [[ $status -ne 0 ]]; then
      return 0
    elif [[ $line == 'Packages are restored' ]]; then
      step='fetched the packages'
      doing=compiling
    elif [[ $line == *' -> '*.dll && -z ${is_compiled[$line]:-} ]]; then
      is_compiled[$line]=true
      step="compiled ${line%% *}"
    elif [[ $line == 'Generating native code' ]]; then
      doing='generating machine code'
      step=$doing
    else
      continue
    fi
    printf '[%4d s] %s\n' $((SECONDS - started)) "$step" >&2
  done
}

# Arguments: the root of the sources, the output folder, the processor or 'managed', and the programs.
publish_programs() {
  local root=$1 output=$2 machine=$3 log=$2/build.log started=$SECONDS compiler=paxos-$BASHPID-build status=0 identifier='' prefix=''
  # The compilers run too briefly to gain from profiling themselves, or from frequent collections.
  local -x DOTNET_TieredPGO=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000
  shift 3
  if [[ $machine != managed ]]; then
    check_linker && identifier=$(runtime_identifier "$machine") || return 1
    [[ $machine == "$(uname -m)" ]] || prefix=$machine-linux-gnu-
    warn_of_other_sdk "$root"
  fi
  echo "Building $*${identifier:+ for $identifier}, once for each change of the sources." >&2
  (
    set -o pipefail
    "$DOTNET" msbuild "$root/build/publish.proj" -maxCpuCount -verbosity:minimal -nologo "-p:Programs=$*" "-p:ToolPrefix=$prefix" \
      ${identifier:+"-p:RuntimeIdentifier=$identifier"} "-p:OutputFolder=$output" "-p:WorkFolder=$output/work" \
      "-p:SharedCompilationId=$compiler" 2>&1 | tee "$log" | show_progress
  ) < /dev/null 9>&- || status=$?
  end_compiler "$compiler"
  if [[ $status -ne 0 ]]; then
    echo "The build has failed:" >&2
    cat "$log" >&2
    return 1
  fi
  rm -rf "$log" "$output/work"
  echo "Built in $((SECONDS - started)) s." >&2
}

# Removes the builds beside this one, except those whose programs still run.
remove_other_builds() {
  local folder
  for folder in "${1%/*}"/*; do
    if [[ $folder != "$1" && -z $(find /proc/[0-9]*/exe -maxdepth 0 -lname "$folder/*" 2> /dev/null) ]]; then
      rm -rf "$folder"
    fi
  done
}

# Prints the folder artifacts/NAME/HASH for the present sources. Arguments: their root, NAME, and the programs.
build_folder() {
  local sources
  mapfile -t sources < <(program_sources "${@:3}")
  echo "$1/artifacts/$2/$(hash_sources "$1" "${sources[@]}")"
}

# Prints that folder, which has PROGRAM/PROGRAM for each program, and builds it first if it is missing.
# Arguments: the root of the sources, NAME, the processor or 'managed', and the programs.
build_once() {
  local root=$1 builds=$1/artifacts/$2 machine=$3 folder
  folder=$(build_folder "$root" "$2" "${@:4}")
  shift 3
  if [[ ! -d $folder ]]; then
    mkdir -p "$builds"
    # One build at a time. A folder that exists counts as built, so it gets its name last.
    {
      flock 9
      if [[ ! -d $folder ]]; then
        rm -rf "$builds/building" && mkdir "$builds/building" && publish_programs "$root" "$builds/building" "$machine" "$@" \
          && mv "$builds/building" "$folder" || return 1
        remove_other_builds "$folder"
      fi
    } 9> "$builds.lock" || return 1
  fi
  echo "$folder"
}

# Sets PROGRAMS to the folder with this machine's native paxos-node and paxosctl.
build_programs() {
  find_dotnet && export_dotnet_root && PROGRAMS=$(build_once "$1" publish "$(uname -m)" paxos-node paxosctl)
}

# Gives programs of a larger build the folder that a build of their own would have. Arguments: both folders, and the programs.
link_programs() {
  local from=$1 folder=$2 building=${2%/*}/building
  shift 2
  {
    flock 9
    [[ ! -d $folder ]] || return 0
    rm -rf "$building" && mkdir -p "$building" && env --chdir "$from" cp --recursive --link "$@" "$building" \
      && mv "$building" "$folder" && remove_other_builds "$folder"
  } 9> "${folder%/*}.lock"
}

# Builds the native operator too. If all three programs are missing, one build compiles the libraries that they share only once.
build_all_programs() {
  local programs operator all
  find_dotnet && export_dotnet_root || return 1
  programs=$(build_folder "$1" publish paxos-node paxosctl)
  operator=$(build_folder "$1" publish-operator paxos-operator)
  if [[ ! -d $programs && ! -d $operator ]]; then
    all=$(build_once "$1" publish-all "$(uname -m)" paxos-node paxosctl paxos-operator) || return 1
    link_programs "$all" "$programs" paxos-node paxosctl && link_programs "$all" "$operator" paxos-operator || return 1
  fi
  build_programs "$1" && build_program "$1" paxos-operator > /dev/null
}

# Sets PROGRAMS to the native programs while they are current, and otherwise to managed ones.
find_or_build_programs() {
  find_dotnet && export_dotnet_root || return 1
  PROGRAMS=$(build_folder "$1" publish paxos-node paxosctl)
  [[ -d $PROGRAMS ]] || PROGRAMS=$1/artifacts/managed/${PROGRAMS##*/}
  [[ -d $PROGRAMS ]] || PROGRAMS=$(build_once "$1" managed managed paxos-node paxosctl)
}

# Prints the path of one native program. Arguments: the root of the sources, the program, and the processor unless it is this machine's.
build_program() {
  local root=$1 program=$2 machine=${3:-$(uname -m)} folder
  find_dotnet && export_dotnet_root || return 1
  if [[ $machine != "$(uname -m)" ]]; then
    folder=$(build_once "$root" "publish-$machine" "$machine" paxos-node paxosctl paxos-operator) || return 1
  elif [[ $program == paxos-operator ]]; then
    # Built apart, so that ./run.sh does not wait for it.
    folder=$(build_once "$root" publish-operator "$machine" paxos-operator) || return 1
  else
    build_programs "$root" || return 1
    folder=$PROGRAMS
  fi
  echo "$folder/$program/$program"
}
