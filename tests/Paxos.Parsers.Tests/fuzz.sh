#!/usr/bin/env bash
# Coverage-guided fuzzing of the parsers, one target after another: fuzz.sh [--seconds N] [TARGET…]. See docs/internals/fuzzing.md.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
source "$root/build/programs.sh"

seconds=60
if [[ ${1:-} == --seconds ]]; then
  if [[ ! ${2:-} =~ ^[1-9][0-9]*$ ]]; then
    echo "--seconds must be a number above 0. It is '${2:-}'." >&2
    exit 2
  fi
  seconds=$2
  shift 2
fi

if ! command -v afl-fuzz > /dev/null; then
  echo "AFL++ is needed, and 'afl-fuzz' was not found. Get it from your distribution (Debian, Ubuntu: apt-get install afl++)." >&2
  exit 2
fi

find_dotnet
export_dotnet_root
"$DOTNET" build "$here" --configuration Release --verbosity quiet --disable-build-servers -p:RunAnalyzers=false >&2
built=$here/bin/Release/net10.0
program=Paxos.Parsers.Tests.dll
mapfile -t known < <("$DOTNET" "$built/$program" list)
[[ $# -gt 0 ]] || set -- "${known[@]}"
for target in "$@"; do
  if [[ " ${known[*]} " != *" $target "* ]]; then
    echo "There is no target '$target'. The targets are: ${known[*]}." >&2
    exit 2
  fi
done

# Instrumented assemblies run under the fuzzer only, so they are a copy.
work=$root/artifacts/fuzz
rm -rf "$work/program"
mkdir -p "$work"
cp -r "$built" "$work/program"
"$DOTNET" "$built/$program" instrument "$work"/program/{Paxos.{Primitives,Consensus,Store,Replication,Serving,Api,Disk},paxos-node,paxosctl}.dll

# The runtime is no program that AFL++ has compiled, and a failure is an exception: neither core dumps nor the machine's settings matter.
export AFL_SKIP_BIN_CHECK=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1 AFL_SKIP_CPUFREQ=1 AFL_NO_AFFINITY=1 AFL_NO_UI=1 AFL_AUTORESUME=1

# Prints a field of AFL++'s statistics. Arguments: the target and the field.
statistic() {
  sed -nE "s/^$2 +: //p" "$work/$1/found/default/fuzzer_stats"
}

failed=0
for target in "$@"; do
  folder=$work/$target
  "$DOTNET" "$built/$program" samples "$target" "$folder/samples"
  # The limit in milliseconds covers the start of the runtime too, which follows every hang.
  if ! afl-fuzz -i "$folder/samples" -o "$folder/found" -V "$seconds" -t 20000 -G 16384 \
    -- "$DOTNET" "$work/program/$program" fuzz "$target" > "$folder/log" 2>&1; then
    echo "$target: the fuzzer has failed:" >&2
    tail -n 15 "$folder/log" >&2
    failed=$((failed + 1))
    continue
  fi

  mapfile -t findings < <(find "$folder"/found/default/{crashes,hangs} -name 'id:*')
  echo "$target: $(statistic "$target" execs_done) inputs, $(statistic "$target" corpus_count) kept, ${#findings[@]} findings"
  if [[ ${#findings[@]} -gt 0 ]]; then
    printf '  dotnet %q replay %q %q\n' "$built/$program" "$target" "${findings[0]}"
    failed=$((failed + 1))
  fi
done

echo "$(($# - failed)) passed, $failed failed"
[[ $failed -eq 0 ]]
