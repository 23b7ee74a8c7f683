#!/usr/bin/env bash
# Types the commands of the READMEs and the tutorial into one shell, in a copy of the sources with a network and processes of its own.
# A block of the kind sh has only commands. In one of the kind console they begin with "$ ", and each line after one must be in its output,
# in that order; there … stands for any text.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
if [[ -z ${IN_OWN_NETWORK:-} ]]; then
  source build/programs.sh
  build_programs "$PWD" || exit
  IN_OWN_NETWORK=1 exec unshare --map-root-user --net --pid --kill-child --mount-proc tests/applications/manual.sh
fi
ip link set lo up
source tests/Shared/checks.sh
trap 'rm -rf "$work"' EXIT
unset "${!PAXOS_@}"

readonly ROOT=$PWD
# It runs this script.
readonly NOT_TYPED='./test.sh'

# The copy has the same hash as the sources, so it takes their programs.
enter_copy() {
  mkdir -p "$1/artifacts" && ln -s "$ROOT/artifacts/publish" "$1/artifacts/" || return 1
  git -C "$ROOT" ls-files -z --cached --others --exclude-standard | tar -c -C "$ROOT" --null --ignore-failed-read --files-from - \
    | tar -x -C "$1"
  cd "$1" || return 1
}

# Prints the lines of a page's blocks, each command with "$ " in front.
lines_of() {
  awk '/^```/ { kind = substr($0, 4); next } kind == "sh" { print "$ " $0 } kind == "console"' "$1"
}

# Arguments: a command, and the lines that are expected of it.
answers() {
  local line pattern expected=("${@:2}")
  eval "$1" < /dev/null > "$work/answer" 2>&1 || ! cat "$work/answer" || return 1
  while read -r line && [[ ${#expected[@]} -gt 0 ]]; do
    pattern=${expected[0]//…/*}
    # shellcheck disable=SC2053 # It is a pattern.
    [[ $line != $pattern ]] || expected=("${expected[@]:1}")
  done < "$work/answer"
  [[ ${#expected[@]} -eq 0 ]] || ! printf '%s\nThe line "%s" is missing.\n' "$(< "$work/answer")" "${expected[0]}"
}

type_page() {
  local page=$1 line step=() checks_before_page=$((passed + failed))
  enter_copy "$work/${page##*/}" || exit
  while IFS= read -r -u 3 line; do
    if [[ $line == '$ '* ]]; then
      [[ ${#step[@]} -eq 0 || ${step[0]%% *} == "$NOT_TYPED" ]] || check "${page##*/}: ${step[0]%%  *}" answers "${step[@]}"
      step=("${line#'$ '}")
    else
      step+=("$line")
    fi
  done 3< <(lines_of "$ROOT/$page" && echo '$ ')
  check "${page##*/} has commands" test $((passed + failed)) -gt "$checks_before_page"
  ./run.sh stop > /dev/null 2>&1
}

type_page README.md
type_page README.pt-BR.md
type_page docs/start/tutorial.md
end_checks
