#compdef paxosctl
# Completion of paxosctl for zsh.
_paxosctl() {
  local -a lines candidates
  lines=("${(@f)$(${~${(Q)words[1]}} __complete "${(@Q)words[2,CURRENT]}" 2> /dev/null)}")
  if [[ $lines[-1] == :0 ]]; then
    compset -P '-*='
    _files
  else
    candidates=(${${lines[1,-2]}/$'\t'/:})
    _describe paxosctl candidates
  fi
}
# From a folder of fpath this file is the function itself; otherwise it is sourced.
if [[ $funcstack[1] == _paxosctl ]]; then
  _paxosctl
else
  compdef _paxosctl paxosctl
fi
