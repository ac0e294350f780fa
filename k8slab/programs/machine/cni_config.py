"""The CNI configuration files that network plugins write to `/etc/cni/net.d`.

The container runtime needs one to create a Pod's sandbox. Interfaces and routes that exist do not depend on it.
"""

from __future__ import annotations

import json
from functools import lru_cache
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import Pod

DIRECTORY = "/etc/cni/net.d"
BINARIES = {
    "kindnet": ("ptp", "host-local", "portmap"),
    "flannel": ("flannel", "host-local", "portmap"),
    "calico": ("calico", "calico-ipam", "portmap"),
    "cilium": ("cilium-cni",),
}
"""The programs in `/opt/cni/bin` that each plugin's configuration calls."""


class Configurations:
    """The CNI configuration files of one node.

    Attributes:
        plugins: the name of the plugin that wrote each path. The newest is last.
        broken: the paths that have since been removed or corrupted.
    """

    def __init__(self, plugin: str = "") -> None:
        self.plugins: dict[str, str] = {}
        self.broken: set[str] = set()
        if plugin:
            self.install(plugin)

    @property
    def active(self) -> str:
        """The plugin of the first valid file in alphabetical order, or "" if there is none."""
        return self.plugins.get(min(self.plugins.keys() - self.broken, default=""), "")

    def install(self, plugin: str, pod: Pod | None = None) -> None:
        """Record that a plugin's Pod wrote its file. Calico's init container takes the name from CNI_CONF_NAME."""
        env = {}
        if plugin == "calico" and pod and pod.spec:
            installers = pod.spec.initContainers or ()
            env = {variable.name: variable.value for installer in installers for variable in installer.env or ()}
        usual = "05-cilium.conflist" if plugin == "cilium" else f"10-{plugin}.conflist"
        path = f"{DIRECTORY}/{env.get('CNI_CONF_NAME') or usual}"
        self.plugins.pop(path, None)
        self.plugins[path] = plugin
        self.broken.discard(path)

    def files(self, pods: str) -> dict[str, str]:
        """Return the valid files by path, for a node with this Pod CIDR."""
        return {path: _text(plugin, pods) for path, plugin in self.plugins.items() if path not in self.broken}


def is_garbled(text: str | None) -> bool:
    """Return whether a CNI configuration is not a JSON object, so that containerd cannot read it."""
    try:
        return bool(text) and not isinstance(json.loads(text or ""), dict)
    except (ValueError, RecursionError):
        return True


@lru_cache(maxsize=64)
def _text(plugin: str, pods: str) -> str:
    """Build a plugin's file with its main fields. It is cached because every file access on a node needs it."""
    ipam = {"type": "host-local", "dataDir": "/run/cni-ipam-state", "routes": [{"dst": "0.0.0.0/0"}]}
    kindnet = {"ipMasq": False, "ipam": {**ipam, "ranges": [[{"subnet": pods}]]}, "mtu": 1500}
    calico = {"datastore_type": "kubernetes", "ipam": {"type": "calico-ipam"}, "policy": {"type": "k8s"}}
    portmap = {"type": "portmap", "capabilities": {"portMappings": True}}
    name, *chain = {
        "kindnet": ["kindnet", {"type": "ptp", **kindnet}, portmap],
        "flannel": ["cbr0", {"type": "flannel", "delegate": {"hairpinMode": True, "isDefaultGateway": True}}, portmap],
        "calico": ["k8s-pod-network", {"type": "calico", **calico}, portmap],
        "cilium": ["cilium", {"type": "cilium-cni"}],
    }[plugin]
    return json.dumps({"cniVersion": "0.3.1", "name": name, "plugins": chain}, indent=2) + "\n"
