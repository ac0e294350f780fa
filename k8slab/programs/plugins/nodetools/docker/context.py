"""The files that `COPY` reads: a build context with its `.dockerignore`, or the file system of another stage."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterator

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker.dockerfile import BuildError
from k8slab.programs.runtime.budget import Budget
from k8slab.programs.runtime.filesystem import Attributes, FileSystem
from k8slab.programs.runtime.globs import glob, is_pattern
from k8slab.programs.runtime.image_queries import BULKY, MAX_DEPTH, Entry
from k8slab.programs.runtime.image_queries import MAX_BYTES as MAX_BYTES
from k8slab.programs.runtime.image_queries import MAX_FILES as MAX_FILES

Path = tuple[str, ...]
TOO_LARGE = (
    f"k8slab: a build can use at most {MAX_FILES:,} files and {MAX_BYTES >> 20} MiB. "
    "List what the image does not need in .dockerignore"
)


def entry_in(files: FileSystem, path: str) -> Entry | None:
    """Return a file, link or directory of a simulated file system."""
    if (attributes := files.stat(path)._replace(at=0)).is_link:
        return Entry(attributes, str(dict.get(files, path, "")))
    if files.is_directory(path):
        return Entry(attributes, "", tuple(files.names(path)))
    return Entry(attributes, files[path]) if path in files else None


def split(path: str) -> Path:
    """Return the parts of a path below a context's root, which `..` cannot leave."""
    return tuple(filter(None, posixpath.normpath("/" + path).split("/")))


class Context:
    """A tree of files.

    Args:
        read: returns the entry at a path that is relative to the tree's root.
        budget: the budget that matching is charged to.
        ignored: the contents of `.dockerignore`.
        is_host: whether the tree is on the user's computer.
    """

    def __init__(
        self, read: Callable[[str], Entry | None], budget: Budget, ignored: str = "", is_host: bool = False
    ) -> None:
        self._read, self._budget, self._is_host = read, budget, is_host
        lines = (line.strip() for line in ignored.removeprefix("\ufeff").splitlines() if not line.startswith("#"))
        rules = ((line[:1] == "!", split(line.removeprefix("!").strip().replace("**.", "**/*."))) for line in lines)
        self._rules = [rule for rule in rules if rule[1]]
        self._entries: dict[Path, Entry | None] = {}
        self._bytes = 0
        self.left_out: list[str] = []
        """The paths that were copied without their contents."""

    def entry(self, path: Path) -> Entry | None:
        """Return the entry at a path, even if it is ignored. Raises BuildError if too much has been read."""
        if path not in self._entries:
            found = self._entries[path] = self._read("/".join(path))
            self._bytes += len(found.text) if found else 0
            if len(self._entries) > MAX_FILES or self._bytes > MAX_BYTES or len(path) > MAX_DEPTH:
                raise BuildError(not_simulated(TOO_LARGE))
        return self._entries[path]

    def find(self, source: str) -> list[Path]:
        """Return the paths that a source names. Only a source with wildcards can name several."""
        found: list[Path] = [()]
        for part in split(source):
            if is_pattern(part):
                entries = ((path, self.entry(path)) for path in found)
                names = [(path, name) for path, entry in entries if entry for name in entry.names or ()]
                found = [(*path, name) for path, name in names if glob(part).fullmatch(name)]
            else:
                found = [(*path, part) for path in found]
        return [path for path in found if next(self.walk(path), None)]

    def walk(self, path: Path) -> Iterator[tuple[Path, Entry]]:
        """Yield a path and everything below it that is not ignored, each directory before its contents."""
        self._budget.spend(5 + sum(len(rule) for _, rule in self._rules) * len(path))
        is_kept = next((keeps for keeps, rule in reversed(self._rules) if _matches(rule, path)), True)
        exceptions = (rule[: len(path)] for keeps, rule in self._rules if keeps)
        if not (is_kept or any(_matches(rule, path) for rule in exceptions)) or (entry := self.entry(path)) is None:
            return
        if is_kept:
            yield path, entry
        if self._is_host and path and path[-1] in BULKY and entry.names:
            yield from self._modules(path, entry.names) if is_kept else ()
            return
        for name in entry.names or ():
            for each in self.walk((*path, name)):
                if not is_kept:
                    yield path, entry
                is_kept = True
                yield each

    def _modules(self, path: Path, names: tuple[str, ...]) -> Iterator[tuple[Path, Entry]]:
        """Leave out a bulky directory's files, but keep the packages that a `package.json` names, as npm would."""
        self.left_out.append("/".join(path))
        package = self.entry((*path[:-1], "package.json")) if path[-1] == "node_modules" else None
        wanted = (name for name in names if package and f'"{name}"' in package.text)
        return (((*path, name, "package.json"), Entry(Attributes(), "{}")) for name in wanted)


def _matches(rule: Path, path: Path) -> bool:
    """Return whether a pattern of `.dockerignore` matches a path or one of its parents.

    >>> _matches(("**", "*.md"), ("a", "b.md")), _matches(("*.md",), ("a", "b.md")), _matches(("a",), ("a", "b"))
    (True, False, True)
    """
    ends = [0]
    for number, part in enumerate(rule, 1):
        if part == "**" and ends:
            # A final `**` must match at least one part of the path.
            first = ends[0] + 1 if number == len(rule) else ends[0]
            ends = list(range(first, len(path) + 1))
        else:
            ends = [end + 1 for end in ends if end < len(path) and glob(part).fullmatch(path[end])]
    return bool(ends)
