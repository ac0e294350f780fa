"""The files of a running process: path resolution, and writes that other processes see."""

from __future__ import annotations

import posixpath
from bisect import insort
from collections.abc import Mapping
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.appended_files import HOLE, LENGTH, Appends, Version
from k8slab.programs.runtime.budget import Budget, OutOfMemory
from k8slab.programs.runtime.confinement import CHANGES
from k8slab.programs.runtime.filesystem import FIFO, INSTALLED, MARK, WHITEOUT, Attributes, FileSystem
from k8slab.programs.runtime.identity import DAC_OVERRIDE, Identity
from k8slab.programs.runtime.mounts import SHARED, Mount, aliases, mount_of, twin
from k8slab.programs.runtime.outcome import MAX_TEXT, Refused
from k8slab.programs.runtime.queries import Ask, Query, T
from k8slab.programs.runtime.system_files import OWN_FILES

with lazy_imports(globals()):
    from k8slab.programs.runtime import costs, node_queries
    from k8slab.programs.runtime.atomic_writer import behind
    from k8slab.programs.runtime.procfs import foreign, visit

USUAL_MASK = 0o022


SECRETS = "/run/secrets/kubernetes.io/"
"""Images link /var/run to /run, so the kubelet's mounts are visible under both."""


TAKEN = 9
"""The divisor for a node's initial disk usage: 1/TAKEN is in use before any container writes."""


class Disk:
    """The file operations of a running process. `Surroundings` documents the attributes."""

    budget: Budget
    files: FileSystem
    mounts: tuple[Mount, ...]
    identity: Identity
    cwd: str
    umask: int
    wall: int
    now: int
    coming: list[tuple[int, str, str | None]]
    pid: int
    seen: int
    effects: list[tuple[int, str, Any, Any]]
    grown: dict[str, Version]
    outputs: dict[int, Any]
    commands: Mapping[str, Any] | None
    ask_outside: Ask | None
    outlived: bool
    created = 0
    """The number of files created since the process started."""
    root = ""
    """The directory that `chroot` has made the root."""
    appends: Appends | None = None
    """The record of the process's appends, if the caller needs one."""

    @property
    def is_machine(self) -> bool:
        """True if the process runs directly on a node, not in a container."""
        return self.commands is not None and "kubelet" in self.commands

    @property
    def title(self) -> str:
        """The command line of the shell itself."""
        raise NotImplementedError

    def write(self, text: str, fd: int = 1) -> None:
        """Write to a file descriptor, which leads to a pipe, a file or the log."""
        raise NotImplementedError

    def complain(self, text: str) -> None:
        """Write a line to standard error."""
        raise NotImplementedError

    def ask(self, query: Query[T]) -> T:
        """Send a query to the world outside the container, and return the answer."""
        raise NotImplementedError

    def path(self, name: str) -> str:
        """Resolve a file name from a command line to its full path."""
        path = self.spelt(name)
        if path.startswith("/proc/") or path == "/proc":
            visit(self, path)
        elif path.startswith(("/run", "/var/run")):
            path = self._known_as(path)
        return behind(self.mounts, path) if "/.." in path else path

    def _known_as(self, path: str) -> str:
        """Return the /run or /var/run form of a path, whichever is mounted or exists."""
        other = twin(path)
        if not other or mount_of(self.mounts, path) is not None:
            return path
        if mount_of(self.mounts, other) is not None:
            return other
        return other if self.files.exists(other) and not self.files.exists(path) else path

    def spelt(self, name: str) -> str:
        """Normalize a file name to an absolute path, keeping the kubelet's `..data` directories in volumes."""
        if name.startswith(SECRETS):
            name = f"/var{name}"
        if name.startswith("/") and "./" not in name and "//" not in name and not name.endswith(("/.", "/..")):
            return name
        path = posixpath.normpath(posixpath.join(self.cwd, name)) if name else self.cwd
        path = "/" + path.lstrip("/")
        return path + ("/" if name.endswith("/") and path != "/" else "")

    def store(self, path: str, text: str | None) -> None:
        """Write a file, or remove it (None). Raise Refused if that is not allowed."""
        if self.files.links:
            path = self.files.real(path) if text is not None else self.files.entry(path)
        who = self.identity
        if path.startswith("/proc/sys/"):
            self._set_sysctl(path, text)
            return
        making = text is None or path not in self.files
        program = text is None and self.files.is_program(path)
        call = "mkdir" if making and path.endswith("/") else "open"
        if text is None:
            call = "rmdir" if path.endswith("/") else "remove"
        reason = self.removal_denial(path) if text is None else self.denial(path, making)
        if reason := reason or who.confinement.refusal(path.rstrip("/"), *CHANGES.get(call, ())):
            raise Refused(path.rstrip("/"), reason)
        if call == "mkdir" and dict.__contains__(self.files, path[:-1]):
            raise Refused(path[:-1], "Not a directory")
        if text is not None and path[-1:] != "/" and self.files.is_directory(path):
            raise Refused(path, "Is a directory")
        name = path.rstrip("/")
        folder = name.rpartition("/")[0] or "/"
        had_folder = text is None and self.files.is_directory(folder)
        freed = self.files.attributes[name].size if name in self.files.attributes else 0
        if freed and self.memory_at(path) is not None:
            self.effects.append((self.now, "memory", -freed, None))
        if text is not None:
            self.created += making
            self.budget.spend(costs.of_new_file(self.created, self.outlived or self.is_machine) * making)
            self.describe(name, self._written(path, making))
        self.change(path, None if text is None else self.bounded(text))
        self.created -= text is None and self.created > 0
        if text is None and name in self.files.attributes:
            self.change(name + MARK, None)
        if program or (call == "rmdir" and self._needs_whiteout(name)):
            self.change(path + MARK, str(Attributes(WHITEOUT)))
        elif call == "mkdir" and path in self.files.attributes:
            self.change(path + MARK, None)
        # A directory that only its files implied needs an entry to outlast them. The list of packages is the lab's own.
        if had_folder and folder != INSTALLED and not self.files.is_directory(folder):
            self.change(folder + "/", "")
        if making and self.files.is_directory(folder):
            self.describe(folder, self.files.stat(folder)._replace(at=self.tick_of_files))

    def _needs_whiteout(self, folder: str) -> bool:
        return not self.is_machine and mount_of(self.mounts, folder) is None and self.files.is_implied(folder)

    def removal_denial(self, path: str) -> str:
        """Return why the user may not remove, rename or replace a path, or "" if allowed."""
        path, uid = self.files.entry(path.rstrip("/")), self.identity.uid
        # The permission depends on the parent directory, even for a mount point or a link.
        if reason := self.denial(path + "~", True):
            return reason
        above = self.files.stat(path.rpartition("/")[0])
        own = self.files.attributes.get(path)  # A server's files have no recorded owner.
        if uid and above.mode & 0o1000 and own is not None and uid not in (above.uid, own.uid):
            return "Operation not permitted"
        return "Device or resource busy" if self.is_mounted(path) else ""

    def denial(self, path: str, making: bool = False) -> str:
        """Return why the user may not write a path (with `making`: create or remove it), or "" if allowed."""
        who = self.identity
        if making and path.rstrip("/").rpartition("/")[0] == "/proc":
            return "No such file or directory"
        if not making and self.files.is_directory(path):
            path, making = path.rstrip("/") + "/~", True  # writing to a directory means creating an entry in it
        reason = self.files.refusal(path, who.uid, (who.gid, *who.groups), who.read_only, making)
        if reason or who.uid or who.capabilities & DAC_OVERRIDE:
            return reason
        return self._unprivileged(path, making)

    def _unprivileged(self, path: str, making: bool) -> str:
        """Return why root without CAP_DAC_OVERRIDE may not write a path, or an empty string."""
        mode, owner, group = self.files.stat(path.rstrip("/").rpartition("/")[0] if making else path)[:3]
        rights = mode >> 6 if not owner else mode >> 3 if group in self.identity.groups else mode
        return "" if rights & 2 else "Permission denied"

    def is_mounted(self, path: str) -> bool:
        """Return whether a path is the mount point of a volume or kubelet-managed file, and so cannot be removed."""
        if self.is_machine or self.root or not (self.mounts or "Kubernetes" in self.files.get("/etc/hosts", "")):
            return False
        return path in OWN_FILES or any(mount.path == path.rstrip("/") for mount in self.mounts)

    def memory_at(self, path: str) -> int | None:
        """Return the free bytes of the tmpfs that holds a path, or None if the path is on a disk."""
        mount = mount_of(self.mounts, path)
        if self.is_machine or (mount is None and not path.startswith(SHARED)) or (mount and mount.kind != "tmpfs"):
            return None
        top, size = (mount.path + "/", mount.size) if mount else (SHARED, 64 << 20)
        return max(0, size - self.held_below(top)) if size else 1 << 62

    def held_below(self, top: str) -> int:
        """Return the total bytes of a directory's large files, which are stored only as a size."""
        return sum(size for path, size in self._large() if path.startswith(top))

    def held_on_disk(self) -> int:
        """Return the total size of the large files on the node's disk."""
        return sum(size for path, size in self._large() if self._sized_mount_of(path) is None)

    def _large(self) -> list[tuple[str, int]]:
        sizes = self.files.attributes.items()
        return [(path, each.size) for path, each in sizes if each.size and dict.get(self.files, path) != HOLE]

    def _sized_mount_of(self, path: str) -> Mount | None:
        """Return the mount that holds a path if it has its own capacity, or None for the node's disk."""
        mount = mount_of(self.mounts, path) or (Mount(SHARED[:-1], "tmpfs") if path.startswith(SHARED) else None)
        return mount if mount is not None and (mount.size or mount.kind == "tmpfs") else None

    def room_at(self, path: str) -> int:
        """Return the free bytes at a path. A node's own commands have no limit, because its kubelet tracks the disk."""
        mount, disk = self._sized_mount_of(path), self.identity.machine.disk
        if self.is_machine:
            return 1 << 62
        if mount is None:
            return max(0, disk - disk // TAKEN - self.held_on_disk())
        room = self.memory_at(path)
        return max(0, mount.size - self.held_below(mount.path + "/")) if room is None else room

    def _set_sysctl(self, path: str, text: str | None) -> None:
        """Change a kernel setting of the node or the Pod. Raise Refused if that is not allowed."""
        if not (self.identity.privileged or self.is_machine):
            raise Refused(path, "Read-only file system")
        if text is None or path not in self.files:
            raise Refused(path, "Operation not permitted" if text is None else "No such file or directory")
        if path == "/proc/sys/kernel/hostname" and not self.is_machine:
            self.change("/etc/hostname", text.strip() + "\n")
        elif self.is_machine:
            self.change(path, text.strip() + "\n")
        else:
            self.ask(queries.Sysctl(path, text.strip() + "\n"))

    def _written(self, path: str, new: bool) -> Attributes:
        """Return the attributes of a file that is written now, or of a new directory."""
        held, now = self.files.stat(path), self.tick_of_files
        if not new and held.mode != WHITEOUT:
            return held._replace(size=0, at=now, capabilities="")
        mount, who = mount_of(self.mounts, path), self.identity
        mode = (0o777 if path.endswith("/") else 0o666) & ~self.umask
        above = self.files.stat(path.rstrip("/").rpartition("/")[0] or "/")
        # in a setgid directory, new entries inherit its group and subdirectories its setgid bit
        if above.mode & 0o2000:
            return Attributes(mode | (0o2000 if path.endswith("/") else 0), who.uid, above.gid, at=now)
        return Attributes(mode, who.uid, (mount.gid if mount is not None else 0) or who.gid, at=now)

    @property
    def tick_of_files(self) -> int:
        """The timestamp for files written now, rounded down to 10 ms as the kernel does."""
        now = self.wall + self.now
        return now - now % (10 * MILLISECOND)

    def describe(self, path: str, attributes: Attributes) -> None:
        """Set a file's attributes, such as its mode, owner and modification time."""
        path = self.files.entry(path)
        if self.files.attributes.get(path) != attributes:
            self.change(path + MARK, str(attributes))

    def change(self, path: str, text: str | None) -> None:
        """Write or remove (None) a file without checking permissions, and record the change."""
        told: Any = text
        new = text or ""
        if text is not None and len(text) >= LENGTH:
            known = self.grown.get(path)
            told = self.grown[path] = known.then(text) if known else Version([text], len(text))
            new = text[len(known) :] if known and known.held is told.held else text
        self.budget.spend(costs.FILE_CHANGE + costs.of_keeping(new) + len(text or "") // 8192 + len(path) // 16)
        # A removal rebuilds the directory tree.
        self.budget.spend(len(self.files) // 4 if text is None and path[-1:] != MARK else 0)
        self.files.put(path, text)
        self.effects.append((self.now, "file", self.root + path, told))
        for alias in aliases(self.mounts, self.root + path) if len(self.mounts) > 1 else ():
            self.effects.append((self.now, "file", alias, told))
            if alias.startswith(self.root + "/"):
                self.files.put(alias.removeprefix(self.root), text)
        if path.startswith("/proc/") and not self.is_machine and (there := foreign(path)):
            self.ask(queries.WriteRootFile(*there, text))
        if self.root and self.is_machine and (mount := mount_of(self.mounts, self.root)) and not mount.read_only:
            self.ask(node_queries.WriteFile(path, text))  # so the kubelet sees it now, not when this container exits

    def content(self, path: str) -> str:
        """Return a file's contents. For a named pipe, wait until it is written."""
        if self.files.stat(path).mode & 0o170000 != FIFO:
            size = self.files.stat(path).size
            text = "\0" * size if 0 < size <= MAX_TEXT else self.files[path]
            self.budget.spend(costs.of_reading(text))
            return text
        while not self.files[path]:
            following = next((at for at, name, text in self.coming[self.seen :] if name == path and text), None)
            if following is None:
                self.block()
            self.sleep(max(0, (following or 0) - self.now))
        text = self.files[path]
        self.change(path, "")
        return text

    def sleep(self, delay: int) -> None:
        """Suspend the process for `delay` microseconds of simulated time."""
        raise NotImplementedError

    def block(self) -> None:
        """Block forever."""
        raise NotImplementedError

    def expect(self, at: int, path: str, text: str | None) -> None:
        """Schedule a future change of a file."""
        insort(self.coming, (at, path, text), lo=self.seen, key=time_of)

    def save(self, path: str, text: str, append: bool) -> None:
        """Write or append to a file, as `>` and `>>` do. Raise Refused if that is not allowed."""
        if path in ("/dev/stdout", "/proc/1/fd/1", "/proc/self/fd/1", "/dev/fd/1"):
            self.write(text)
        elif path in ("/dev/stderr", "/proc/1/fd/2", "/proc/self/fd/2", "/dev/fd/2"):
            self.write(text, 2)
        elif path.startswith("/dev/fd/") and path[8:].isdigit() and int(path[8:]) in self.outputs:
            self.write(text, int(path[8:]))
        elif path not in ("/dev/null", "/dev/tty"):
            (self.append_to if append else self.store)(self.path(path), text)

    def append_to(self, path: str, text: str) -> None:
        """Append to a file, and create it if it is missing. Raise Refused if that is not allowed."""
        content = self.files.get(path, "") + text
        earlier = len(self.effects)
        self.store(path, content)
        if self.appends is None:
            return
        # A write is recorded under the target of a link, and under each path at which its volume is mounted.
        for _, kind, written, _ in self.effects[earlier:]:
            if kind == "file" and written[-1:] != MARK:
                self.appends.setdefault((self.now, written, len(content)), []).append(len(text))

    def join_last_writes(self, is_append: bool) -> None:
        """Record the last two writes, which changed one file at one time, as one. `is_append` describes the last."""
        (at, _, path, before), (_, _, _, after) = self.effects[-2:]
        del self.effects[-2]
        if self.appends is None:
            return
        last = self.appends[at, path, len(after)].pop() if is_append else None
        earlier = self.appends.get((at, path, len(before)))
        first = earlier.pop() if earlier else None
        if first is not None and last is not None:
            self.appends[at, path, len(after)].append(first + last)

    def bounded(self, text: str) -> str:
        """Return `text` unchanged, or raise OutOfMemory if it is too long for a variable or file."""
        self.expect_text(len(text))
        return text

    def expect_text(self, length: int) -> None:
        """Check a string's length before a command builds it. Raise OutOfMemory or OutOfSteps if it is too long."""
        if length > MAX_TEXT:
            raise OutOfMemory
        self.budget.spend(max(length, 0) // 8192)


def time_of(write: tuple[int, str, Any]) -> int:
    """Return the time of a scheduled file write, for use as a sort key."""
    return write[0]
