# What install.sh gives a shell: man pages, and completion in real shells on a terminal.
# shellcheck disable=SC2154 # packages.sh sets root and work.

man_pages_are_valid() {
  mandoc -T lint -W warning "$work"/home/.local/share/man/man1/*.1
}

words() {
  grep -oE '[[:alnum:]_-]+' | tr '[:upper:]' '[:lower:]' | sort -u
}

# Every word of a command's help is on its page, but for the headings that a man page names differently.
page_has_help() {
  local missing
  mandoc -T ascii -O width=1000 "$work/home/.local/share/man/man1/$(IFS=- && echo "$*").1" | perl -pe 's/.\x08//g' | words > "$work/page"
  missing=$(at_home "$@" --help | words | comm -23 - "$work/page" | sed '/^usage$/d; /^codes$/d')
  echo "Missing on the page of $*: $missing"
  [[ -s $work/page && -z $missing ]]
}

pages_have_help() {
  page_has_help paxos-node && page_has_help paxos-operator && page_has_help paxosctl && page_has_help paxosctl snapshot save
}

# Types a line with tabs, then Ctrl-A and an 'echo' that shows what the line has become. Arguments: the shell, and its first command.
completes() {
  touch "$work/home/cluster-file.yaml"
  printf '%s\npaxosctl --endpoints a:1 sw\tdep\t--allow\t--output=js\t-f cluster-f\t\001echo > completed \nexit\n' "$2" \
    | at_home TERM=xterm timeout 60 script --quiet --command "$1" /dev/null > /dev/null
  prints 'paxosctl --endpoints a:1 swarm deploy --allow-downtime --output=json -f cluster-file.yaml' cat "$work/home/completed" \
    && rm "$work/home/completed"
}

test_shell() {
  check "install.sh installs into a home" prints "in $work/home/.local/bin" at_home "$UNPACKED/install.sh" .local
  check "the man pages are valid" man_pages_are_valid
  check "the man pages say what the help says" pages_have_help
  check "bash completes" completes 'bash --norc' 'source .local/share/bash-completion/completions/paxosctl'
  check "zsh completes" completes 'zsh -f' 'bindkey -e; fpath+=~/.local/share/zsh/site-functions; autoload compinit; compinit -u'
  # Without this folder fish would read all man pages of the machine at its first start.
  mkdir -p "$work"/home/{.local/share,.cache}/fish/generated_completions
  check "fish completes" completes fish true
}
