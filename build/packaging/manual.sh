# Man pages and completion scripts, both printed by the programs themselves.
# shellcheck disable=SC2154 # build/package sets root, work, packages and source_url.

# Writes the page of a program or verb, and those of the verbs below it. Arguments: the folder, the program's path, and the verbs.
write_man_pages() {
  local folder=$1 path=$2 page verbs verb
  shift 2
  page=$(IFS=- && set -- "${path##*/}" "$@" && echo "$*")
  verbs=$("$path" "$@" --help | awk -v page="$page" -v program="${path##*/}" -v summary="${SUMMARY[$page]:-}" -v version="$VERSION" \
    -v date="$(release_date +%F)" -v file="$folder/$page.1" -f "$root/build/packaging/man.awk")
  for verb in $verbs; do
    write_man_pages "$folder" "$path" "$@" "$verb"
  done
}

# Fills a folder as /usr/local/share has it.
make_manual() {
  local share=$1 program path
  mkdir -p "$share"/{man/man1,bash-completion/completions,zsh/site-functions,fish/vendor_completions.d}
  for program in "${PROGRAM_NAMES[@]}"; do
    path=$(build_program "$root" "$program")
    write_man_pages "$share/man/man1" "$path"
  done
  path=$(build_program "$root" paxosctl)
  "$path" completion bash > "$share/bash-completion/completions/paxosctl"
  "$path" completion zsh > "$share/zsh/site-functions/_paxosctl"
  "$path" completion fish > "$share/fish/vendor_completions.d/paxosctl.fish"
}
