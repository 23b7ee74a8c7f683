"""The files of the repository, for the checks of texts."""

import os
import sys
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path

Check = Callable[[], Iterable[str]]

FOLDERS = ("build", "charts", "cli", "manifests", "node", "operator", "samples", "swarm", "tests")
GENERATED = ("bin", "obj", "node_modules", "__pycache__")


def files_in(folders: Iterable[str], *suffixes: str) -> Iterator[Path]:
    for top in folders:
        for folder, inner, names in os.walk(top):
            inner[:] = sorted(name for name in inner if name not in GENERATED)
            yield from (Path(folder, name) for name in sorted(names) if Path(name).suffix in suffixes)


@cache
def text_of(file: Path) -> str:
    return file.read_text(encoding="utf-8", errors="replace")


def run(*checks: Check) -> None:
    """Prints what the checks find, and fails if there is anything. The working folder must be the repository's."""
    findings = [finding for check in checks for finding in check()]
    sys.exit("\n".join(findings) or 0)
