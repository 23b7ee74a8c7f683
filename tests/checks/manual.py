"""The manual: the pages at the top, docs/, and the READMEs of folders."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from sources import FOLDERS, files_in, run, text_of

PAGE_WORDS_MAX = 2_500
INDEXES = (Path("docs/README.md"), Path("docs/internals/README.md"))

LINK = re.compile(r"\]\(([^)\s]+)\)")
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
NAMED_PAGE = re.compile(r"docs/[a-z/-]+\.md(?:#[a-z-]+)?")
EXCERPT = re.compile(r"<!-- (samples/\S+) -->\n```\w+\n(.*?)\n```", re.DOTALL)


def matches(pattern: re.Pattern[str], files: Iterable[Path]) -> list[tuple[Path, re.Match[str]]]:
    found = [(file, match) for file in files for match in pattern.finditer(text_of(file))]
    if not found:
        raise LookupError(f"Nothing matches {pattern.pattern}, so nothing would be checked.")
    return found


def anchor_of(heading: str) -> str:
    """As the usual viewers of Markdown make it."""
    return re.sub(r"[^\w\- ]", "", heading.strip().lower()).replace(" ", "-")


def resolves(page: Path, link: str) -> bool:
    path, has_anchor, anchor = link.partition("#")
    target = page.parent / path if path else page
    if not has_anchor:
        return target.exists()
    return target.is_file() and anchor in map(anchor_of, HEADING.findall(text_of(target)))


def unindented(code: str) -> str:
    return "\n".join(line.strip() for line in code.split("\n"))


def links_resolve() -> Iterator[str]:
    for page, link in matches(LINK, [*Path().glob("*.md"), *files_in([*FOLDERS, "docs"], ".md")]):
        if "://" not in link[1] and not resolves(page, link[1]):
            yield f"{page}: the link {link[1]} leads to no file or heading."


def pages_that_code_names_exist() -> Iterator[str]:
    suffixes = (".cs", ".csproj", ".proto", ".sh", ".yaml", ".yml", ".txt", ".md", "")
    at_top = [file for file in Path().iterdir() if file.is_file() and file.suffix in suffixes]
    for file, page in matches(NAMED_PAGE, [*at_top, *files_in([*FOLDERS, ".ci", ".github"], *suffixes)]):
        if not resolves(Path("README.md"), page[0]):
            yield f"{file}: there is no {page[0]}."


def pages_are_indexed() -> Iterator[str]:
    listed = {(index.parent / link[1]).resolve() for index, link in matches(LINK, INDEXES)}
    for page in files_in(["docs"], ".md"):
        if page != INDEXES[0] and page.resolve() not in listed:
            yield f"{page} is in no index. Add it to {INDEXES[0]} or {INDEXES[1]}."


def excerpts_are_current() -> Iterator[str]:
    for page, excerpt in matches(EXCERPT, files_in(["docs"], ".md")):
        if unindented(excerpt[2]) not in unindented(text_of(Path(excerpt[1]))):
            yield f"{page}: an excerpt differs from {excerpt[1]}."


def pages_for_users_stay_short() -> Iterator[str]:
    for page in files_in(["docs/start", "docs/develop", "docs/operate"], ".md"):
        words = len(text_of(page).split())
        if words > PAGE_WORDS_MAX:
            yield f"{page} may have {PAGE_WORDS_MAX} words, and has {words}. Split it by task, or move details to docs/reference."


run(links_resolve, pages_that_code_names_exist, pages_are_indexed, excerpts_are_current, pages_for_users_stay_short)
