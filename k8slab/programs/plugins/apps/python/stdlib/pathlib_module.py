"""`pathlib` and `tempfile` for scripts, on the container's file system."""

from __future__ import annotations

import fnmatch
import posixpath
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session


class Path:
    """The `pathlib.Path` class for scripts."""

    ATTRIBUTES = frozenset(
        "name stem suffix parent parts exists is_file is_dir read_text write_text read_bytes write_bytes mkdir iterdir "
        "glob rglob unlink touch open resolve absolute stat joinpath with_suffix with_name rename rmdir is_absolute "
        "expanduser as_posix relative_to path".split()
    )

    def __init__(self, session: Session, *parts: Any) -> None:
        self.session, self.text = session, posixpath.normpath(posixpath.join(*map(str, parts))) if parts else "."

    def _with(self, *parts: Any) -> Path:
        return Path(self.session, *parts)

    def __str__(self) -> str:
        return self.text

    as_posix = __fspath__ = __str__

    def __repr__(self) -> str:
        return f"PosixPath({self.text!r})"

    def __truediv__(self, other: Any) -> Path:
        return self._with(self.text, other)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Path) and self.text == other.text

    def __lt__(self, other: Path) -> bool:
        return self.text < other.text

    def __hash__(self) -> int:
        return hash(self.text)

    joinpath = __truediv__
    path = property(__str__)  # The entries from `os.scandir` have this attribute.
    name = property(lambda self: posixpath.basename(self.text))
    suffix = property(lambda self: posixpath.splitext(self.text)[1])
    stem = property(lambda self: posixpath.splitext(self.name)[0])
    parent = property(lambda self: self._with(posixpath.dirname(self.text) or "."))
    parts = property(lambda self: tuple("/" * (self.text[:1] == "/")) + tuple(filter(None, self.text.split("/"))))

    @property
    def _full(self) -> str:
        return self.session.shell.path(self.text)

    def exists(self) -> bool:
        """Return whether the path exists."""
        return self.session.exists(self.text)

    def is_file(self) -> bool:
        """Return whether the path is a file."""
        return self._full in self.session.shell.files

    def is_dir(self) -> bool:
        """Return whether the path is a directory."""
        return self.exists() and not self.is_file()

    def is_absolute(self) -> bool:
        """Return whether the path is absolute."""
        return self.text.startswith("/")

    def read_text(self, *more: Any, **options: Any) -> str:
        """Read the file as text."""
        return self.session.read(self.text)

    def read_bytes(self) -> bytes:
        """Read the file as bytes."""
        return self.session.read(self.text).encode("utf-8", "surrogateescape")

    def write_text(self, text: str, *more: Any, **options: Any) -> int:
        """Write text to the file."""
        self.session.store(self.text, text)
        return len(text)

    def write_bytes(self, data: bytes) -> int:
        """Write bytes to the file."""
        return self.write_text(data.decode("utf-8", "surrogateescape"))

    def open(self, mode: str = "r", *more: Any, **options: Any) -> Any:
        """Open the file."""
        return self.session.open(self.text, mode)

    def touch(self, *more: Any, **options: Any) -> None:
        """Create the file if it does not exist."""
        self.session.store(self.text, self.session.read(self.text) if self.is_file() else "")

    def mkdir(self, mode: int = 0o777, parents: bool = False, exist_ok: bool = False) -> None:
        """Create the directory."""
        self.session.load("os").names["makedirs" if parents else "mkdir"](self.text, exist_ok=exist_ok)

    def unlink(self, missing_ok: bool = False) -> None:
        """Remove the file."""
        if self.exists() or not missing_ok:
            self.session.load("os").names["remove"](self.text)

    def rmdir(self) -> None:
        """Remove the directory."""
        self.session.load("os").names["rmdir"](self.text)

    def rename(self, target: Any) -> Path:
        """Rename the file or directory, and return the new path."""
        self.session.load("os").names["rename"](self.text, str(target))
        return self._with(target)

    def stat(self) -> Any:
        """Return the result of `os.stat` for the path."""
        return self.session.load("os").names["stat"](self.text)

    def iterdir(self) -> Iterator[Path]:
        """Iterate over the directory's entries."""
        return iter([self / name for name in self.session.load("os").names["listdir"](self.text)])

    def glob(self, pattern: str) -> Iterator[Path]:
        """Iterate over the paths that match a glob pattern."""
        return map(self._with, self.session.load("glob").names["glob"](str(self / pattern), True))

    def rglob(self, pattern: str) -> Iterator[Path]:
        """Iterate over the paths that match a glob pattern, in all subdirectories."""
        return iter([each for each in self._below() if fnmatch.fnmatchcase(each.name, pattern)])

    def _below(self) -> Iterator[Path]:
        head, files = self._full.rstrip("/"), self.session.shell.files
        return (self / path[len(head) + 1 :] for path in files.walk(head) if path != head)

    def resolve(self, *more: Any) -> Path:
        """Return the absolute path."""
        return self._with(self._full)

    absolute = resolve

    def expanduser(self) -> Path:
        """Return the path with `~` expanded to the home directory."""
        return self._with(self.text.replace("~", self.session.shell.vars.get("HOME", "/root"), 1))

    def with_suffix(self, suffix: str) -> Path:
        """Return the path with another suffix."""
        return self._with(posixpath.splitext(self.text)[0] + suffix)

    def with_name(self, name: str) -> Path:
        """Return the path with another file name."""
        return self._with(posixpath.dirname(self.text), name)

    def relative_to(self, other: Any) -> Path:
        """Return the path relative to another path."""
        return self._with(posixpath.relpath(self._full, self.session.shell.path(str(other))))


def _pathlib(session: Session) -> Module:
    class Made(Path):
        """The `Path` class bound to this session, with the class methods `cwd()` and `home()`."""

        STATIC = ("cwd", "home")

        def __init__(self, *parts: Any) -> None:
            super().__init__(session, *parts)

        @classmethod
        def cwd(cls) -> Made:
            """Return the working directory."""
            return cls(session.shell.cwd)

        @classmethod
        def home(cls) -> Made:
            """Return the home directory."""
            return cls(session.shell.vars.get("HOME", "/root"))

    return Module("pathlib", Path=Made, PurePath=Made, PosixPath=Made)


class Folder:
    """The `tempfile.TemporaryDirectory` class for scripts."""

    ATTRIBUTES = frozenset(("name", "cleanup"))

    def __init__(self, name: str) -> None:
        self.name = name

    def cleanup(self) -> None:
        """Do nothing. The directory's files are left in place."""

    def __enter__(self) -> str:
        return self.name

    def __exit__(self, *error: object) -> None:
        """Do nothing. The directory's files are left in place."""


def _tempfile(session: Session) -> Module:
    def name(suffix: str = "", prefix: str = "tmp", **_: Any) -> str:
        drawn = "".join(session.random.choice("abcdefghijklmnopqrstuvwxyz0123456789_") for _ in range(8))
        return f"/tmp/{prefix}{drawn}{suffix}"

    def folder(**options: Any) -> str:
        made = name(**options)
        session.load("os").names["makedirs"](made)
        return made

    def file(mode: str = "w+b", suffix: str = "", prefix: str = "tmp", **_: Any) -> Any:
        return session.open(name(suffix, prefix), mode)

    return Module(
        "tempfile", mkdtemp=folder, gettempdir=lambda: "/tmp", NamedTemporaryFile=file, TemporaryFile=file,
        TemporaryDirectory=lambda **options: Folder(folder(**options)),
    )  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {"pathlib": _pathlib, "tempfile": _tempfile}
