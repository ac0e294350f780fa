"""The text files of a machine by their paths: those of its system, the kubelet's, and what Pods left in hostPaths."""

from __future__ import annotations

from collections.abc import Iterator, MutableMapping
from functools import cache
from typing import Any, Protocol

from k8slab.kubelet.config import configuration
from k8slab.kubelet.host import installed_files
from k8slab.kubelet.node import NodeSpec, system_info
from k8slab.kubelet.pod.etc_files import NODE_SERVER
from k8slab.kubelet.volumes.backing_store import Storage
from k8slab.kubelet.volumes.hostpath import HostPaths
from k8slab.runtime.distribution import files_of
from k8slab.runtime.filesystem import MARK, Attributes
from k8slab.runtime.users import group, passwd

MANIFESTS = configuration.STATIC_PODS + "/"


class Machine(Protocol):
    """Whose files they are (a `Kubelet` is one)."""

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
    """What it knows of the network."""

    def manifests_changed(self) -> None:
        """A file in the folder of static Pods changed."""

    def pod_cidr(self) -> str | None:
        """The range of its Pods' addresses."""

    @property
    def manifests(self) -> MutableMapping[str, str]:
        """`/etc/kubernetes/manifests`: file names to YAML."""


class Files(MutableMapping[str, str]):
    """A machine's files: path to text. What is written counts at once, as on a disk.

    The kubelet notices changes below `/etc/kubernetes/manifests` itself; its own configuration it reads when it starts.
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
            self._tell(path)

    def __delitem__(self, path: str) -> None:
        place = self._place(path)
        if path.endswith("/"):
            # A directory that a Pod has made in its volume is known only there.
            self._machine.host.kinds.pop(path.rstrip("/"), None)
            if path == f"{place}/" and place not in self._machine.directories.users:
                del self._machine.directories.kept[path.rstrip("/")]
                self._machine.directories.spread(path.rstrip("/"), {"/": None})
            elif place is not None:
                self._machine.directories.write(place, path[len(place) :].lstrip("/"), None)
            return
        self[path]  # raises KeyError for what is not there
        if _is_manifest(path):
            del self._machine.manifests[path.removeprefix(MANIFESTS)]
        elif place is not None:
            self._machine.directories.write(place, path[len(place) :].lstrip("/"), None)
        else:
            self._changed[path] = None
            self._machine.directories.tell("/", {path[1:]: None})
            self._tell(path)

    def _tell(self, path: str) -> None:
        """A file has changed: the kubelet may have to look at its disk, or at a folder of static Pods of its own."""
        machine = self._machine
        if not path.endswith(MARK):
            if path.rpartition("/")[0] == machine.static.folder:
                machine.manifests_changed()
            return
        attributes = self._changed.get(path)
        # Weighing reads the attributes of all files, so it is left out while none of them is large.
        has_large = machine.disk.ballast or (attributes and Attributes.parse(attributes).size)
        if has_large and machine.disk.weigh(self._changed) and machine.disk.needed and machine.running:
            machine.heartbeat.wake()

    def __iter__(self) -> Iterator[str]:
        return iter(sorted(path for path in self.everything() if not path.endswith(("/", MARK))))

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def everything(self) -> dict[str, str]:
        """All files by path, with directories (a slash at their end) and who may do what with them (MARK)."""
        machine = self._machine
        found: dict[str, str | None] = {**self._installed(), **self._changed}
        found |= {path + "/": "" for path, kind in machine.host.kinds.items() if kind == "directory" and path != "/"}
        for place in sorted(machine.directories.kept, key=len):
            root = place.rstrip("/") + "/"
            found = {path: text for path, text in found.items() if not path.startswith(root) or path == root}
            found |= {root + name if name else place: text for name, text in machine.directories.present(place).items()}
        found = {path: text for path, text in found.items() if not _is_manifest(path)}
        # The plugin's file is there as long as it is set up, also in the directory that its Pod has mounted.
        # A garbled one stays until the plugin writes its own again.
        for path, text in self._of_plugin(machine.world.plugin or machine.world.removed).items():
            is_garbled = installed_files.is_garbled(found.get(path))
            if not machine.world.plugin and not is_garbled:
                found[path] = None
            elif machine.world.plugin and (is_garbled or path not in found):
                found[path] = text
        found |= {MANIFESTS + name: text for name, text in machine.manifests.items()}
        return {path: text for path, text in found.items() if text is not None}

    def hide(self, path: str) -> None:
        """Remove a file that is made when somebody reads it, such as a certificate: it is made no more."""
        self._changed[path] = None

    @property
    def gone(self) -> frozenset[str]:
        """What has been removed since the machine was set up."""
        return frozenset(path for path, text in self._changed.items() if text is None)

    @property
    def is_touched(self) -> bool:
        """Whether anything that a kubelet starts from may be other than it was installed."""
        return bool(self._changed) or any(map(self._place, (configuration.PATH, "/etc/kubernetes/kubelet.conf")))

    def system(self) -> dict[str, str]:
        """The installed files as they are now, without a look at what Pods have mounted."""
        return {path: text for path, text in {**self._installed(), **self._changed}.items() if text is not None}

    def put_back(self, changed: dict[str, str | None]) -> None:
        """Have the system's files as somebody changed them (None: removed)."""
        self._changed = dict(changed)
        self._tell(MARK)

    def changed(self) -> dict[str, str | None]:
        """The system's files that somebody changed since the machine was set up (None: removed)."""
        return dict(self._changed)

    def written(self, path: str) -> str | None:
        """What somebody wrote into a file since the machine was set up; None where nobody did."""
        return self._changed.get(path)

    def stored(self, path: str) -> str | None:
        """Return the same as `written`, also for a file in a hostPath. Unlike a read, this runs no Pod's script."""
        place = self._place(path)
        if place is None:
            return self.written(path)
        return self._machine.directories.kept[place].get(path[len(place) :].lstrip("/"))

    def original(self, path: str) -> str:
        """A file as it was when the machine was set up."""
        return self._installed()[path]

    def _place(self, path: str) -> str | None:
        """What Pods know as a hostPath and that has this path, if there is one: a directory, or the file itself."""
        kept = self._machine.directories.kept
        places = [place for place in kept if path == place or path.startswith(place.rstrip("/") + "/")]
        return max(places, key=len, default=None)

    def _installed(self) -> dict[str, str]:
        """What is there since the machine was set up."""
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
            **installed_files.files(machine.address),
            **self._of_plugin(machine.world.plugin),
        }

    def _of_plugin(self, plugin: str | None) -> dict[str, str]:
        """What a network plugin lays down on this machine."""
        return installed_files.network(plugin or "", self._machine.pod_cidr() or "10.244.0.0/24")


def _is_manifest(path: str) -> bool:
    name = path.removeprefix(MANIFESTS)
    return name not in (path, "") and "/" not in name and not name.endswith(MARK)


@cache
def _distribution() -> dict[str, str]:
    """Return the files that every node has from its operating system."""
    debian = {"apt-get": True}
    return {**files_of("debian:bookworm", False, False), "/etc/passwd": passwd(debian), "/etc/group": group(debian)}
