"""The hard limits of the C# sources, and the protocol's numbered rules. The compiler sees to all other formatting."""

import re
from collections.abc import Iterator
from pathlib import Path

from sources import FOLDERS, files_in, run, text_of

FILE_LINES_MAX = 500
METHOD_LINES_MAX = 80
LINE_LENGTH_MAX = int(re.findall(r"max_line_length = (\d+)", text_of(Path(".editorconfig")))[0])

# A row of a test's table reads better on one line.
TABLE_ROW = re.compile(r"\s*\[(Long)?InlineData\(")
LEFT_FOR_LATER = re.compile(r"//.*\b(TO[D]O|FIX[M]E|HA[C]K)\b")
TYPE_HEADER = re.compile(r"\b(class|record|struct|interface|namespace)\b")
RULE_ROW = re.compile(r"^\| \*\*([A-Z]\d)\*\* \|", re.MULTILINE)
RULE_TRAIT = re.compile(r'\[Trait\("Rule", "([A-Z]\d)"\)\]')
# "A1: …" in the text of a check, "rule A1" or "rules F1 to F3" in a comment.
RULE_CITATION = re.compile(r'"([A-Z]\d): |\b[Rr]ules? ([A-Z]\d)\b|// ([A-Z]\d): ')


def methods(lines: list[str]) -> Iterator[tuple[int, int]]:
    """Each method's line and length. A body lies between lone braces that are indented like the first line of its header."""
    for first, line in enumerate(lines):
        if line.strip() != "{":
            continue
        indent = line[:line.index("{")]
        header = next((above for above in reversed(lines[:first]) if re.match(indent + r"\S", above)), "")
        last = next((number for number in range(first, len(lines)) if lines[number].startswith(indent + "}")), first)
        if "(" in header and not header.endswith("new()") and not TYPE_HEADER.search(header):
            yield first, last - first - 1


def faults_of(text: str) -> Iterator[str]:
    lines = text.removesuffix("\n").split("\n")
    if len(lines) > FILE_LINES_MAX:
        yield f"1: a file may have {FILE_LINES_MAX} lines, and this has {len(lines)}. Split it by job."
    if not text.endswith("\n") or not lines[-1]:
        yield f"{len(lines)}: a file must end with one line break."
    for number, line in enumerate(lines, 1):
        if len(line) > LINE_LENGTH_MAX and not TABLE_ROW.match(line):
            yield f"{number}: a line may have {LINE_LENGTH_MAX} characters, and this has {len(line)}."
        if LEFT_FOR_LATER.search(line):
            yield f"{number}: a comment must leave nothing for later."
    for number, length in methods(lines):
        if length > METHOD_LINES_MAX:
            yield f"{number}: a method may have {METHOD_LINES_MAX} lines, and this has {length}."


def planted_faults_are_found() -> Iterator[str]:
    long_method = "class C\n{\n    void Long()\n    {\n" + "        Call();\n" * (METHOD_LINES_MAX + 1) + "    }\n}\n"
    for planted in (long_method, "x\n" * (FILE_LINES_MAX + 1), "x" * LINE_LENGTH_MAX + "x\n", "x", "x\n\n", "// todo\n".upper()):
        if not any(faults_of(planted)):
            yield f"The check overlooks the fault of {planted[:40]!r}."


def sources_keep_their_limits() -> Iterator[str]:
    for file in files_in(FOLDERS, ".cs"):
        yield from (f"{file}:{fault}" for fault in faults_of(text_of(file)))


def rules_in(pattern: re.Pattern[str], *folders: str) -> set[str]:
    return {rule for file in files_in(folders, ".cs") for match in pattern.finditer(text_of(file)) for rule in match.groups() if rule}


def rules_are_listed_checked_and_tested() -> Iterator[str]:
    page = Path("docs/internals/protocol.md")
    listed = set(RULE_ROW.findall(text_of(page)))
    tested = rules_in(RULE_TRAIT, "tests")
    in_product = rules_in(RULE_CITATION, "node")
    in_simulator = rules_in(RULE_CITATION, "tests/Paxos.Simulator", "tests/Paxos.Simulator.Tests")
    if not listed:
        yield f"{page} lists no rule."
    yield from (f"No test has the trait of rule {rule}." for rule in listed - tested)
    yield from (f"Neither the node nor the simulator cites rule {rule}." for rule in listed - in_product - in_simulator)
    yield from (f"{page} lacks rule {rule}." for rule in (in_product | tested) - listed)


run(planted_faults_are_found, sources_keep_their_limits, rules_are_listed_checked_and_tested)
