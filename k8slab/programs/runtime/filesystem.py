"""A container's file system: file contents, owners, modes, links and directories.

Contents are strings, with surrogates for non-UTF-8 bytes.

It is plain data, a mapping from full paths to contents, so that it can be shared through volumes and saved. A path with
a trailing slash is an explicitly created directory. A path followed by `MARK` holds the file's mode, owner, group and
modification time, if they differ from the defaults.
"""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.programs.runtime.mounts import MARK as MARK
from k8slab.programs.runtime.mounts import Mount, mount_of
from k8slab.programs.runtime.users import owner_of

with lazy_imports(globals()):
    from k8slab.programs.runtime.data_directories import store_of

BINARY = "\x7fELF\x02\x01\x01" + "\0" * 9
"""The header of a program file. The program's name follows it, so that copies of the file also run."""
COMPILED = "compiled"
"""The name that marks a binary compiled in a container. The program itself follows it."""
OMITTED = "\0[k8slab omitted the contents of this large file] "
"""The text that follows the first bytes of a large file, and precedes its checksum."""
TINY = tuple("/" + name for name in "bin dev etc home lib lib64 proc root run sys tmp usr var".split())
"""The top-level directories of an image that contains only busybox."""
STANDARD = (
    *("/bin", "/dev", "/dev/shm", "/etc", "/home", "/lib", "/mnt", "/opt", "/proc", "/root", "/run", "/sbin", "/srv"),
    *("/sys", "/tmp", "/usr", "/usr/bin", "/usr/lib", "/usr/local", "/usr/local/bin", "/usr/sbin", "/usr/share"),
    *("/var", "/var/lib", "/var/log", "/var/run", "/var/tmp", "/var/cache", "/media"),
)
"""Directories that every image has."""
DEBIAN = ("/boot", "/lib64", *(f"/var/{name}" for name in ("backups", "local", "mail", "opt", "spool")))
"""The additional directories of Debian and its derivatives."""
PROGRAMS = ("/bin", "/usr/bin", "/usr/local/bin", "/sbin", "/usr/sbin", "/usr/local/sbin")
OPEN = frozenset(("/tmp", "/var/tmp", "/dev/shm", "/dev"))
"""The world-writable directories."""
_MODES = {**dict.fromkeys(OPEN - {"/dev"}, 0o1777), "/root": 0o700, "/proc": 0o555, "/sys": 0o555}
FURNISHED = ("/usr/", "/var/", "/etc/", "/lib/", "/sys/", "/proc/", "/dev/", "/opt/", "/run/")
"""The paths under which images have directories that the simulation does not list."""
IMAGES_BUILT = 1_765_238_400_000_000
"""The modification time of image files: December 2025, when the catalogue's newest images were built."""
YOUNG = ("/", "/etc", "/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/etc/mtab", "/run", "/dev", "/proc", "/sys")
YOUNG_BELOW = ("/dev/", "/proc/", "/sys/", "/run/", "/etc/kubernetes", "/etc/cni", "/var/lib/kubelet", "/var/log/",
               "/var/lib/mysql", "/var/lib/postgresql", "/data")  # fmt: skip
"""Paths whose modification time is the start of the container or node."""
LINK = 0o120000
FIFO = 0o010000
"""The file type bits of a symbolic link and a named pipe."""
WHITEOUT = 0o020000
"""The mode of the whiteout entry for a removed command or image directory, as in the kernel's overlay file system."""
MAX_LINKS = 40
#: The node's file that lists the files which were copied from a user's folder.
ADDED_FILES = "/var/lib/k8slab/added-files"
#: The node's file that lists, for each of the user's folders, the files that were copied from it or saved to it.
FOLDER_FILES = "/var/lib/k8slab/folder-files"
#: The names in a node's home directory that configure the node's own programs.
NODE_SETTINGS = (".bashrc", ".cache", ".config", ".docker", ".kube", ".local", ".minikube", ".profile", ".ssh")


BIN = "/usr/bin/"
SETUID = frozenset("chfn chsh gpasswd mount newgrp passwd su sudo umount".split())
"""Debian's setuid-root programs."""


class Attributes(NamedTuple):
    """A file's mode, owner and group. A link's mode includes LINK, and its content is its target.

    `size` is the size in bytes of a file that is too large to store (`dd`, `fallocate`). `at` is its modification time
    in Unix microseconds, or 0 for the default (see `usual_age`). `capabilities` holds its file capabilities, as
    `getcap` shows them.
    """

    mode: int = 0o644
    uid: int = 0
    gid: int = 0
    size: int = 0
    at: int = 0
    capabilities: str = ""

    @classmethod
    def parse(cls, text: str) -> Attributes:
        """Parse a file's mode, owner, group and other attributes from their stored string form."""
        mode, *rest = text.split(" ", 5)
        return cls(int(mode, 8), *map(int, rest[:4]), *rest[4:])  # type: ignore[arg-type]

    def __str__(self) -> str:
        if self.capabilities:
            return f"{self.mode:o} {self.uid} {self.gid} {self.size} {self.at} {self.capabilities}"
        rest = f" {self.size} {self.at}" if self.at else f" {self.size}" if self.size else ""
        return f"{self.mode:o} {self.uid} {self.gid}{rest}"

    def grants(self, uid: int, groups: tuple[int, ...], bit: int) -> bool:
        """Return whether the mode lets a user read (4), write (2) or execute (1)."""
        return bool((self.mode >> 6 if uid == self.uid else self.mode >> 3 if self.gid in groups else self.mode) & bit)

    @property
    def is_link(self) -> bool:
        """Whether the file is a symbolic link."""
        return self.mode & 0o170000 == LINK


def standard(programs: Collection[str]) -> tuple[str, ...]:
    """Return an image's standard directories (/bin, /etc, ...), based on its installed commands."""
    if "busybox" in programs and "apk" not in programs and "bash" not in programs:
        return (*TINY, *(each for each in STANDARD if each.count("/") > 1))
    return (*STANDARD, *DEBIAN) if "dpkg" in programs else STANDARD


def usual_age(path: str, mount: Mount | None, begun: int) -> int:
    """Return the modification time of a file that has none recorded.

    This is the time of the image build, the last volume update or the container's start.
    """
    if mount is not None:
        return mount.written[-1] if mount.written else begun
    young = path in YOUNG or path.startswith(YOUNG_BELOW)
    return begun if young or not begun else min(begun, IMAGES_BUILT)


def removed(files: Mapping[str, Any]) -> frozenset[str]:
    """Return the names of the image's commands that were deleted, according to whiteout entries."""
    gone = (path for path, text in files.items() if path[-1:] == MARK and str(text).startswith(f"{WHITEOUT:o} "))
    return frozenset(path[:-1].rpartition("/")[2] for path in gone)


INSTALLED = "/var/lib/dpkg/installed"
"""The same path as in `k8slab.programs.runtime.packages`, which imports this module."""


class FileSystem(dict[str, str]):
    """A container's files by path. Reads return strings, even for generated files such as tokens and /proc.

    Args:
        files: the plain data.
        mounts: the volume mounts.
        programs: the names of installed commands, which are in /bin and similar directories.
        virtual: files that are generated when they are read.
        begun: when the container or machine started, in microseconds since 1970.
    """

    def __init__(
        self,
        files: Mapping[str, Any],
        mounts: tuple[Mount, ...] = (),
        programs: Mapping[str, Any] | None = None,
        virtual: Mapping[str, Callable[[], str]] | None = None,
        begun: int = 0,
    ) -> None:
        super().__init__(files)
        self.begun = begun
        self.mounts = mounts
        self.programs = programs or {}
        self.user: tuple[int, int] | None = None
        """The container's UID and GID if it does not run as root. That user owns its program's data."""
        self.virtual = virtual or {}
        self.attributes: dict[str, Attributes] = {}
        self.gone: set[str] = set()
        self._tree: dict[str, dict[str, None]] | None = None
        for path in [path for path in files if path[-1:] == MARK]:
            self._attribute(path[:-1], Attributes.parse(str(self.pop(path))))
        self.standard = standard(self.programs)
        self.links = sum(each.is_link for each in self.attributes.values())

    def __getitem__(self, path: str) -> str:
        path = self.real(path) if self.links else path
        if path in self.virtual and not super().__contains__(path):
            return self.virtual[path]()
        if not super().__contains__(path) and self.is_program(path):
            return f"{BINARY}{path.rpartition('/')[2]}\0"
        return str(super().__getitem__(path))

    def __contains__(self, path: object) -> bool:
        if self.links and isinstance(path, str):
            path = self.real(path)
        return super().__contains__(path) or path in self.virtual or self.is_program(str(path))

    def get(self, path: str, default: Any = None) -> Any:
        """Return a file's content, or `default`."""
        return self[path] if path in self else default  # noqa: SIM401

    def copy(self) -> FileSystem:
        """Return a copy of the file system."""
        return FileSystem(self.plain(), self.mounts, self.programs, self.virtual, self.begun)

    def is_program(self, path: str) -> bool:
        """Return whether a path is an installed command."""
        folder, _, name = path.rpartition("/")
        own = folder.endswith("/bin") and folder.startswith(("/opt/", "/usr/", "/nodejs/"))
        if name in self.gone or not (own or folder in PROGRAMS or (not folder and name.endswith(".sh"))):
            return False
        return name in self.programs or name in self._brought()

    def _brought(self) -> Mapping[str, Any]:
        """Return the commands of the packages that were installed at run time."""
        if not self.is_directory(INSTALLED):
            return {}
        from k8slab.programs.runtime.packages import added

        return added(self)

    def put(self, path: str, text: Any) -> None:
        """Set a file's content or attribute entry without checks, or remove it if `text` is None."""
        if path[-1:] == MARK:
            old = self.attributes.pop(path[:-1], None)
            if old is not None and old.mode == WHITEOUT:
                self.gone.discard(path[:-1].rpartition("/")[2])
            if text is not None:
                self._attribute(path[:-1], Attributes.parse(str(text)))
            if path.endswith("/" + MARK):
                self._tree = None
            new = self.attributes.get(path[:-1])
            self.links += bool(new and new.is_link) - bool(old and old.is_link)
            return
        if text is None:
            self.pop(path, None)
            self._tree = None
        else:
            if self._tree is not None and not super().__contains__(path):
                self._grow(path)
            self[path] = text

    def _attribute(self, path: str, given: Attributes) -> None:
        self.attributes[path] = given
        if given.mode == WHITEOUT:
            self.gone.add(path.rpartition("/")[2])

    def plain(self) -> dict[str, str]:
        """Return the file system as a dict of paths to contents, including attribute entries."""
        return {**self, **{path + MARK: str(each) for path, each in self.attributes.items()}}

    # -- directories ------------------------------------------------------------------------------------------------

    @property
    def tree(self) -> dict[str, dict[str, None]]:
        """The names in each directory, by its path."""
        if self._tree is None:
            self._tree = {"": {}}
            for path in (
                *(each + "/" for each in self.standard if self._shows_image(each)),
                *self.virtual,
                *self.keys(),
            ):
                self._grow(path)
            for mount in self.mounts:
                self._grow(mount.path + "/" * mount.whole)
        return self._tree

    def _grow(self, path: str) -> None:
        tree = self._tree
        folder, _, name = path.rpartition("/")
        while folder not in tree:
            tree[folder] = {name: None} if name else {}
            folder, _, name = folder.rpartition("/")
        if name:
            tree[folder][name] = None

    def is_directory(self, path: str) -> bool:
        """Return whether a full path is a directory."""
        path = (self.real(path) if self.links else path).rstrip("/")
        return (path in self.standard and self._shows_image(path)) or path in self.tree

    def _shows_image(self, folder: str) -> bool:
        """Return whether an image's directory is visible: it was not removed, and no volume hides it."""
        for mount in self.mounts:
            if folder.startswith(mount.path) and mount.holds(folder):
                return False
        return folder + "/" not in self.attributes

    def is_implied(self, folder: str) -> bool:
        """Return whether an image is taken to have a directory without an entry. Its removal needs a whiteout."""
        return (folder in self.standard and self._shows_image(folder)) or self._may_be_there(folder)

    def exists(self, path: str) -> bool:
        """Return whether a full path exists."""
        return path in self or self.is_directory(path)

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        path = (self.real(path) if self.links else path).rstrip("/")
        found = dict(self.tree.get(path, {}))
        if self.programs and path == ("/usr/bin" if "bash" in self.programs else "/bin"):
            found.update(dict.fromkeys((*self.programs, *self._brought())))
        return sorted(found)

    def walk(self, path: str) -> Iterator[str]:
        """Yield a path and everything under it, each directory before its contents."""
        yield path
        if self.is_directory(path) and not self.stat(path).is_link:
            for name in self.names(path):
                yield from self.walk(path.rstrip("/") + "/" + name)

    # -- attributes -------------------------------------------------------------------------------------------------

    def real(self, path: str) -> str:
        """Return a path with all symbolic links resolved."""
        tail = "/" if path.endswith("/") and len(path) > 1 else ""
        for _ in range(MAX_LINKS):
            parts = path.rstrip("/").split("/")
            for end in range(2, len(parts) + 1):
                here = "/".join(parts[:end])
                if here in self.attributes and self.attributes[here].is_link:
                    target = posixpath.join("/".join(parts[: end - 1]) or "/", str(super().get(here, "")))
                    path = posixpath.normpath("/".join((target, *parts[end:])))
                    break
            else:
                break
        return path.rstrip("/") + tail if path != "/" else path

    def entry(self, path: str) -> str:
        """Return a path with the symbolic links resolved, except in its last component."""
        folder = path.rstrip("/").rpartition("/")[0]
        return self.real(folder).rstrip("/") + path[len(folder) :] if folder and self.links else path

    def target(self, link: str) -> str:
        """Return what a symbolic link points to."""
        return str(super().get(self.entry(link), ""))

    def stat(self, path: str) -> Attributes:
        """Return the mode, owner and group of a path, without following a link."""
        path = path.rstrip("/") or "/"
        if self.links and path not in self.attributes:
            path = self.entry(path)
        if path in self.attributes:
            return self.attributes[path]
        mount = mount_of(self.mounts, path)
        folder = self.is_directory(path)
        if self.programs and (kept := store_of(path, self.programs, self)) is not None:
            command, store = kept
            uid, gid = self.user or owner_of(command, self.programs)
            own = store.directory if folder else store.file
            return Attributes(0o755 if path == store.folder else own, uid, mount.gid if mount and mount.gid else gid)
        if mount is not None and (folder or not mount.whole):
            own = mount.root_mode
            return Attributes(own if mount.path == path and folder else 0o755 if folder else 0o644, 0, mount.gid)
        if folder:
            return Attributes(_MODES.get(path, 0o755))
        if path.startswith("/dev/") and path in self.virtual:
            return Attributes(0o060660, 0, 6) if path.startswith("/dev/sd") else Attributes(0o666)
        if path == "/etc/shadow":
            return Attributes(0o640, 0, 42)
        # An image's scripts are executable. Files written later have their own attributes.
        given = mount is not None and mount.written  # The kubelet wrote it, and records any mode other than 644.
        runs = not given and (self.is_program(path) or str(self.get(path, ""))[:2] == "#!")
        usual = 0o4755 if runs and path.startswith(BIN) and path[len(BIN) :] in SETUID else 0o755
        able = "cap_net_raw=ep" if path == f"{BIN}ping" and runs and not self._is_alpine() else ""
        return Attributes(usual if runs else 0o644, 0, mount.gid if mount is not None else 0, capabilities=able)

    def modified(self, path: str) -> int:
        """Return a path's modification time in Unix microseconds, without following a link."""
        path = path.rstrip("/") or "/"
        return self.stat(path).at or usual_age(path, mount_of(self.mounts, path), self.begun)

    def age(self, path: str) -> int:
        """Return a path's modification time, following links, or -1 if it does not exist."""
        path = self.real(path) if self.links else path
        return self.modified(path) if self.exists(path) else -1

    def refusal(self, path: str, uid: int, groups: tuple[int, ...], read_only: bool, making: bool = False) -> str:
        """Return the kernel's error message for a write to a path, or "" if it is allowed.

        Args:
            path: the full path.
            uid, groups: the writer's user and groups.
            read_only: whether the root file system is read-only.
            making: whether the file is created, moved or removed, which needs permission on its directory.
        """
        path = (self.real(path) if self.links else path).rstrip("/")
        folder = path.rpartition("/")[0]
        mount = mount_of(self.mounts, path)
        if mount.read_only if mount is not None else read_only and not path.startswith(("/dev/", "/proc/")):
            return "Read-only file system"
        if folder and not self.is_directory(folder) and not self._may_be_there(folder):
            return "Not a directory" if folder in self else "No such file or directory"
        there = path in self and not making
        if not uid or (self.allows(path if there else folder, uid, groups, 2) and self.reaches(path, uid, groups)):
            return ""
        return "Permission denied"

    def _may_be_there(self, folder: str) -> bool:
        if self._is_alpine() or "bash" not in self.programs or not (folder + "/").startswith(FURNISHED):
            return False
        # A node's directories are not all listed either, but those of other volumes are.
        mount = mount_of(self.mounts, folder)
        return folder + "/" not in self.attributes if mount is None else (mount.source + "/").startswith(FURNISHED)

    def _is_alpine(self) -> bool:
        """Return whether the image is Alpine. Placeholder images have both package managers but count as Debian."""
        return "apk" in self.programs and "busybox" in self.programs

    def allows(self, path: str, uid: int, groups: tuple[int, ...], bit: int) -> bool:
        """Return whether a user may read (4), write (2) or execute (1) a path."""
        path = self.real(path) if self.links else path
        if not uid:
            return bit != 1 or bool(self.stat(path).mode & 0o111) or self.is_directory(path)
        return self.stat(path).grants(uid, groups, bit) and self.reaches(path, uid, groups)

    def reaches(self, path: str, uid: int, groups: tuple[int, ...]) -> bool:
        """Return whether a user may search the directories above a path. Assumed modes never prevent that."""
        while uid and (path := path.rstrip("/").rpartition("/")[0]):
            if path in self.attributes and not self.attributes[path].grants(uid, groups, 1):
                return False
        return True
