"""The disks on which kubectl and helm find a node's files, and the real files that the user typed."""

from __future__ import annotations

import errno
import os
import posixpath
from functools import cached_property
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.engine.cluster.machine import MachineHandle
from k8slab.notebook.terminal.host_disk import HOME, KUSTOMIZATIONS, HostDisk
from k8slab.notebook.terminal.node_access import NodeAccess
from k8slab.programs.kubectl.disk import Disk, InShell
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.manifests import files_of
from k8slab.programs.runtime.filesystem import NODE_SETTINGS, FileSystem
from k8slab.programs.runtime.image_queries import is_omitted

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab

_NOT_COPIED = "k8slab: this file is over the size limit, so its contents were not copied. Drop it onto the terminal"


class NodeDisk(InShell):
    """A node's disk. The home directory is the user's project, so its listing leaves out the node's settings."""

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        hidden = NODE_SETTINGS if self.resolve(path) == HOME else ()
        return [name for name in super().names(path) if name not in hidden]

    def read(self, path: str) -> str:
        """Return the text of a file. Raises OSError."""
        if is_omitted(text := super().read(path)):
            raise OSError(errno.EFBIG, not_simulated(_NOT_COPIED), path)
        return text


class _Home:
    """The part of a shell that `InShell` needs, for a command that runs without a shell."""

    cwd = HOME
    exported: frozenset[str] = frozenset()

    def __init__(self, lab: Lab) -> None:
        self._node = NodeAccess(MachineHandle(lab.cluster, next(iter(lab.cluster.kubelets))), lab)

    @cached_property
    def files(self) -> FileSystem:
        return FileSystem(self._node.read_disk())

    def path(self, path: str) -> str:
        path = HOME + path[1:] if path == "~" or path.startswith("~/") else path
        return posixpath.normpath(posixpath.join(HOME, path))

    def store(self, path: str, text: str) -> None:
        if not path.endswith("/"):
            path = self.files.real(path)
            if self.files.is_directory(path):
                raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR), path)
            if not self.files.is_directory(posixpath.dirname(path)):
                raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        self._node.write(path, text)
        self.files.put(path, text)


def disk_with_copy(lab: Lab, host: HostDisk) -> Disk:
    """Return the disk of a cell's command in a lab that has a copy of a folder. It writes only to the node."""
    return _NodeAndHost(_Home(lab), host)


def disk_of_shell(shell: Any, host: HostDisk | None) -> Disk:
    """Return the disk of a command in a node's shell."""
    return NodeDisk(shell) if host is None else _NodeAndHost(shell, host)


def _has_manifests(disk: Disk, path: str, is_recursive: bool) -> bool:
    try:
        return bool(files_of(path, disk, is_recursive))
    except CommandError:
        return False


class _NodeAndHost(InShell):
    """A node's disk. A path that the node lacks is read from the real disk if the user typed it."""

    def __init__(self, shell: Any, host: HostDisk) -> None:
        super().__init__(shell)
        self._node, self._host = NodeDisk(shell), host

    def owner(self, path: str) -> Disk:
        # The node is asked first, because looking for a real file can stop an untrusted scenario.
        if self._node.exists(path):
            return self._node
        folder = posixpath.dirname(path)
        is_real = self._host.exists(path) or (not self._node.exists(folder) and self._host.is_directory(folder))
        return self._host if is_real else self._node

    def refusal(self, path: str) -> str:
        return self.owner(path).refusal(path)

    def _is_real_directory(self, path: str) -> bool:
        """Return whether a directory that the node has too, such as `.`, may mean the real one."""
        return bool(self._shell.cwd == HOME) and not posixpath.isabs(path) and self._host.is_directory(path)

    def with_manifests(self, path: str, is_recursive: bool) -> Disk:
        if self._is_real_directory(path) and not _has_manifests(self._node, path, is_recursive):
            return self._host
        return self

    def with_bases(self, path: str, is_confined: bool = True) -> Disk:
        files = [posixpath.join(path, name) for name in KUSTOMIZATIONS]
        if (
            self._is_real_directory(path)
            and any(map(self._host.exists, files))
            and not any(map(self._node.exists, files))
        ):
            return self._host.with_bases(path, is_confined)
        return self.owner(path).with_bases(path, is_confined)

    def resolve(self, path: str) -> str:
        return self.owner(path).resolve(path)

    def basename(self, path: str) -> str:
        return self.owner(path).basename(path)

    def is_directory(self, path: str) -> bool:
        return self.owner(path).is_directory(path)

    def exists(self, path: str) -> bool:
        return self.owner(path).exists(path)

    def names(self, path: str) -> list[str]:
        return self.owner(path).names(path)

    def siblings(self, path: str) -> list[str]:
        return [*self._node.siblings(path), *self._host.siblings(path)]

    def mode(self, path: str) -> int:
        return self.owner(path).mode(path)

    def read(self, path: str) -> str:
        return self.owner(path).read(path)

    def read_bytes(self, path: str) -> bytes:
        return self.owner(path).read_bytes(path)

    def make_folder(self, path: str) -> None:
        self._node.make_folder(path)
