# Turns the output of --help into a man page in 'file', and prints the verbs that it lists.
# Variables: page, program, summary (empty: the description's first sentence), version, date, file.

function escape(text) {
  gsub(/\\/, "\\e", text)
  gsub(/-/, "\\-", text)
  gsub(/'/, "\\(aq", text)
  gsub(/~/, "\\(ti", text)
  gsub(/…/, "...", text)
  return text ~ /^\./ ? "\\&" text : text
}

function add(line) {
  body[section] = body[section] line "\n"
  afterBlank = 0
}

function begin(name) {
  section = name
  afterBlank = 0
}

function addText(text) {
  if (afterBlank && body[section] != "") {
    add(".PP")
  } else if (text ~ /^ / && body[section] != "") {
    add(".br")
  }
  sub(/^ +/, "", text)
  add(escape(text))
}

# An entry is a term and, two spaces or more behind it, its description.
function addEntry(text,    gap, term) {
  gap = match(text, /  +/)
  term = gap ? substr(text, 1, gap - 1) : text
  add(".TP\n\\fB" escape(term) "\\fR" (gap ? "\n" escape(substr(text, gap + RLENGTH)) : ""))
  if (section == "COMMANDS") {
    sub(/ <.*/, "", term)
    sub(/.*, /, "", term)
    add("See \\fB" escape(page "-" term) "\\fR(1).")
    print term
  }
}

BEGIN { begin("DESCRIPTION") }
/^ *$/ { if (section == "SYNOPSIS") begin("DESCRIPTION"); afterBlank = 1; next }
/^(Description|Arguments|Options|Commands|Examples):$/ { begin(toupper(substr($0, 1, length($0) - 1))); next }
/^Usage:/ { begin("SYNOPSIS"); if (!sub(/^Usage: +/, "")) next }
/^Exit codes: / { begin("EXIT STATUS"); sub(/^Exit codes: /, "") }
# The node's help has no heading above its options.
/^  --/ && program == "paxos-node" { section = "OPTIONS" }
section ~ /DESCRIPTION|SYNOPSIS|EXIT/ {
  sub(/^  /, "")
  if (summary == "") {
    summary = tolower(substr($0, 1, 1)) substr($0, 2)
    sub(/[.:]( .*)?$/, "", summary)
  }
  addText($0)
  next
}
/^   / { addText($0); next }
/^  / { addEntry(substr($0, 3)); next }
{ add(".SS " escape($0)) }

END {
  printf(".TH %s 1 %s \"PaxosOperator %s\"\n.nh\n.ad l\n.SH NAME\n%s \\- %s\n", toupper(page), date, version, page, escape(summary)) > file
  body["SEE ALSO"] = "\\fB" escape(page != program ? program : program == "paxosctl" ? "paxos-node" : "paxosctl") "\\fR(1)\n"
  count = split("SYNOPSIS,DESCRIPTION,ARGUMENTS,OPTIONS,COMMANDS,EXIT STATUS,EXAMPLES,SEE ALSO", order, ",")
  for (i = 1; i <= count; i++) {
    if (body[order[i]] != "") {
      printf(".SH %s\n%s", order[i], body[order[i]]) > file
    }
  }
}
