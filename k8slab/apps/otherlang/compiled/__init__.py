"""Compilers (`go`, `javac`, `gcc`, `rustc`, `dotnet`) for short programs, which are rewritten as Python and walked."""

from __future__ import annotations

import posixpath
from collections.abc import Container

STARTERS = frozenset(("java",))
"""Programs that start what their image has, which its catalogue describes, as well as what a learner brings."""


def brings_source(argv: list[str], files: Container[str], cwd: str) -> bool:
    """Whether a command line starts a source, or a class made of one, that is there to be read.

    >>> brings_source(["java", "Hi.java"], ["/src/Hi.java"], "/src"), brings_source(["java", "-jar", "a.jar"], [], "/")
    (True, False)
    """
    if not argv or argv[0].rpartition("/")[2] not in STARTERS or len(argv) < 2:
        return False
    named, folder = argv[1], cwd
    if named in ("-cp", "-classpath", "--class-path") and len(argv) > 3:
        named, folder = argv[3], posixpath.join(cwd, argv[2])
    path = posixpath.normpath(posixpath.join(folder, named))
    return (named.endswith(".java") and path in files) or f"{path}.class" in files
