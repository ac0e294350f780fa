"""Compilers (`go`, `javac`, `gcc`, `rustc`, `dotnet`) for short programs, which are translated to Python and
interpreted.
"""

from __future__ import annotations

import posixpath
from collections.abc import Container

STARTERS = frozenset(("java",))
"""The launchers that can run a learner's source as well as the image's own application from the catalogue."""


def brings_source(argv: list[str], files: Container[str], cwd: str) -> bool:
    """Return whether a command line runs a source file or compiled class that exists in the container.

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
