# Completion of paxosctl for bash.
_paxosctl() {
  local line=${COMP_LINE:0:COMP_POINT} words candidate
  # COMP_WORDS is split at ':' and '=', too, which would take HOST:PORT apart.
  read -ra words <<< "$line"
  [[ $line != *[[:space:]] ]] || words+=('')
  COMPREPLY=()
  while IFS=$'\t' read -r candidate _; do
    case $candidate in
      :0) compopt -o default ;;
      :*) ;;
      *) COMPREPLY+=("${candidate#*=}") ;;
    esac
  done < <("${1/#\~/$HOME}" __complete "${words[@]:1}" 2> /dev/null)
}
complete -F _paxosctl paxosctl
