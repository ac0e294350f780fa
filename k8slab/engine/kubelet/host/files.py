"""A node's text files by path: system files, the kubelet's files and the contents of hostPath volumes."""

from __future__ import annotations

from collections.abc import Iterator, MutableMapping
from functools import cache
from typing import Any, Protocol

from k8slab.engine.kubelet.config import configuration
from k8slab.engine.kubelet.host import installed_files
from k8slab.engine.kubelet.node import NodeSpec, system_info
from k8slab.engine.kubelet.pod.etc_files import NODE_SERVER
from k8slab.engine.kubelet.volumes.backing_store import Storage
from k8slab.engine.kubelet.volumes.hostpath import HostPaths
from k8slab.programs.machine.cni_config import is_garbled
from k8slab.programs.runtime.distribution import files_of
from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.mounts import is_within
from k8slab.programs.runtime.users import group, passwd

MANIFESTS = configuration.STATIC_PODS + "/"


class Machine(Protocol):
    """The node that owns the files. `Kubelet` implements this protocol."""

    node: NodeSpec
    address: str
    directories: Storage
    host: HostPaths
    authority: str
    running: bool
    disk: Any
    heartbeat: Any
    static: Any

    world: Any
    """The node's view of the network."""

    def manifests_changed(self) -> None:
        """Handle a change in the static Pod directory."""

    def pod_cidr(self) -> str | None:
        """Return the node's Pod CIDR."""

    @property
    def manifests(self) -> MutableMapping[str, str]:
        """`/etc/kubernetes/manifests`: file names to YAML."""


class Files(MutableMapping[str, str]):
    """A node's files as a mapping from path to content. Writes take effect immediately.

    The kubelet watches `/etc/kubernetes/manifests` for changes, but reads its own configuration only at startup.
    """

    __slots__ = ("_changed", "_machine")

    def __init__(self, machine: Machine) -> None:
        self._machine = machine
        self._changed: dict[str, str | None] = {}

    def __getitem__(self, path: str) -> str:
        if _is_manifest(path):
            return self._machine.manifests[path.removeprefix(MANIFESTS)]
        if path.endswith("/") and self._machine.host.kinds.get(path.rstrip("/")) == "directory":
            return ""
        place = self._place(path)
        if place is not None:
            return self._machine.directories.present(place)[path[len(place) :].lstrip("/")]
        found = self._changed[path] if path in self._changed else self._installed()[path]
        if found is None:
            raise KeyError(path)
        return found

    def __setitem__(self, path: str, text: str) -> None:
        if _is_manifest(path):
            self._machine.manifests[path.removeprefix(MANIFESTS)] = text
            return
        if path.endswith("/"):
            self._machine.host.kinds.setdefault(path.rstrip("/"), "directory")
        place = self._place(path)
        if place is not None:
            if path != f"{place}/":  # the directory itself is there already
                self._machine.directories.write(place, path[len(place) :].lstrip("/"), text)
        elif not path.endswith("/"):
            self._changed[path] = text
            self._machine.directories.tell("/", {path[1:]: text})
            self._notify_kubelet(path)

    def __delitem__(self, path: str) -> None:
        place = self._place(path)
        if path.endswith("/"):
            # A directory that a Pod created in its volume is recorded only in `host.kinds`.
            self._machine.host.kinds.pop(path.rstrip("/"), None)
            if path == f"{place}/" and place not in self._machine.directories.users:
                del self._machine.directories.kept[path.rstrip("/")]
                self._machine.directories.spread(path.rstrip("/"), {"/": None})
            elif place is not None:
                self._machine.directories.write(place, path[len(place) :].lstrip("/"), None)
            return
        self[path]  # Raise KeyError if the file does not exist.
        if _is_manifest(path):
            del self._machine.manifests[path.removeprefix(MANIFESTS)]
        elif place is not None:
            self._changed.pop(path, None)  # A copy from before the first mount would reappear.
            self._machine.directories.write(place, path[len(place) :].lstrip("/"), None)
        else:
            self._changed[path] = None
            self._machine.directories.tell("/", {path[1:]: None})
            self._notify_kubelet(path)

    def _notify_kubelet(self, path: str) -> None:
        """Notify the kubelet of a changed file, which may affect disk usage or a custom static Pod directory."""
        machine = self._machine
        if not path.endswith(MARK):
            if path.rpartition("/")[0] == machine.static.folder:
                machine.manifests_changed()
            return
        attributes = self._changed.get(path)
        # Recounting reads the attributes of all files, so it is skipped while no file is large.
        has_large = machine.disk.ballast or (attributes and Attributes.parse(attributes).size)
        if has_large and machine.disk.weigh(self._changed) and machine.disk.needed and machine.running:
            machine.heartbeat.wake()

    def __iter__(self) -> Iterator[str]:
        return iter(sorted(path for path in self.everything() if not path.endswith(("/", MARK))))

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def everything(self) -> dict[str, str]:
        """Return all files by path, including directories (trailing slash) and permission entries (MARK)."""
        machine = self._machine
        found: dict[str, str | None] = {**self._installed(), **self._changed}
        found |= {path + "/": "" for path, kind in machine.host.kinds.items() if kind == "directory" and path != "/"}
        for place in sorted(machine.directories.kept, key=len):
            root = place.rstrip("/") + "/"
            for path in [path for path in found if path.startswith(root) and path != root]:
                del found[path]
            for name, text in machine.directories.present(place).items():
                found[place + name if name in ("", MARK) else root + name] = text
        for path in [path for path in found if path.startswith(MANIFESTS) and _is_manifest(path)]:
            del found[path]
        # A network plugin's file exists while it is valid, also in the directory that its Pod mounts. A corrupted
        # file stays until the plugin rewrites it.
        for path in machine.world.configurations.broken:
            if not is_garbled(found.get(path)):
                found[path] = None
        for path, text in self._of_plugins().items():
            if found.get(path) is None or is_garbled(found[path]):
                found[path] = text
        found |= {MANIFESTS + name: text for name, text in machine.manifests.items()}
        return {path: text for path, text in found.items() if text is not None}

    def hide(self, path: str) -> None:
        """Remove a file that is generated on read, such as a certificate, so that it is no longer generated."""
        self._changed[path] = None

    @property
    def gone(self) -> frozenset[str]:
        """The paths that have been removed since the node was set up."""
        return frozenset(path for path, text in self._changed.items() if text is None)

    @property
    def is_touched(self) -> bool:
        """Whether any file that the kubelet reads at startup may differ from its installed version."""
        return bool(self._changed) or any(map(self._place, (configuration.PATH, "/etc/kubernetes/kubelet.conf")))

    def system(self) -> dict[str, str]:
        """Return the current system files, ignoring the contents of hostPath volumes."""
        return {path: text for path, text in {**self._installed(), **self._changed}.items() if text is not None}

    def put_back(self, changed: dict[str, str | None]) -> None:
        """Restore the changes to system files that `changed` returned. None marks a removed file."""
        self._changed = dict(changed)
        self._notify_kubelet(MARK)

    def changed(self) -> dict[str, str | None]:
        """Return the system files changed since the node was set up. None marks a removed file."""
        return dict(self._changed)

    def written(self, path: str) -> str | None:
        """Return the content that was written to a file after the node was set up, or None."""
        return self._changed.get(path)

    def stored(self, path: str) -> str | None:
        """Return the same as `written`, also for a file in a hostPath. Unlike a read, this runs no Pod's script."""
        place = self._place(path)
        if place is None:
            return self.written(path)
        return self._machine.directories.kept[place].get(path[len(place) :].lstrip("/"))

    def original(self, path: str) -> str:
        """Return a file's content from when the node was set up."""
        return self._installed()[path]

    def _place(self, path: str) -> str | None:
        """Return the most specific hostPath (directory or file) that contains this path, or None."""
        kept = self._machine.directories.kept
        places = [place for place in kept if is_within(path, place.rstrip("/"))]
        return max(places, key=len, default=None)

    def _installed(self) -> dict[str, str]:
        """Return the files that were installed when the node was set up."""
        machine = self._machine
        name, about = machine.node.name, system_info(machine.node)
        trusted = {configuration.AUTHORITY: machine.authority} if machine.authority else {}
        return {
            **trusted,
            "/etc/hostname": f"{name}\n",
            "/etc/hosts": f"127.0.0.1 localhost\n{machine.address} {name}\n",
            "/etc/resolv.conf": f"nameserver {NODE_SERVER}\n",
            "/run/systemd/resolve/resolv.conf": f"nameserver {NODE_SERVER}\n",
            "/var/lib/kubelet/cpu_manager_state": '{"policyName":"none","defaultCpuSet":"","checksum":1353318690}',
            "/var/lib/kubelet/memory_manager_state": '{"policyName":"None","machineState":{},"checksum":4236770233}',
            **_distribution(),
            "/etc/machine-id": f"{about.machineID}\n",
            "/sys/class/dmi/id/product_uuid": f"{about.systemUUID}\n",
            "/etc/shadow": "root:*:20430:0:99999:7:::\n",
            f"/etc/shadow{MARK}": str(Attributes(0o640)),
            configuration.PATH: configuration.text(machine.node),
            **installed_files.files(machine.address, machine.world.first_control_plane or installed_files.SERVER),
            **installed_files.package_files(machine.node.installed_version),
            **installed_files.cni_binaries(*machine.world.configurations.plugins.values()),
            **self._of_plugins(),
        }

    def _of_plugins(self) -> dict[str, str]:
        """Return the valid CNI configurations that network plugins wrote on this node."""
        return self._machine.world.configurations.files(self._machine.pod_cidr() or "10.244.0.0/24")


def _is_manifest(path: str) -> bool:
    name = path.removeprefix(MANIFESTS)
    return name not in (path, "") and "/" not in name and not name.endswith(MARK)


@cache
def _distribution() -> dict[str, str]:
    """Return the files that every node has from its operating system."""
    debian = {"apt-get": True}
    return {**files_of("debian:bookworm", False, False), "/etc/passwd": passwd(debian), "/etc/group": group(debian)}
