"""The dump that a twin keeps: the objects as the real cluster reported them, without any placeholder.

The diagnosis reads it as a lab in which nothing runs and no time passes, so it cannot quote what the twin simulates.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any, NoReturn

from k8slab.base.i18n import _
from k8slab.base.kubernetes_version import GIT_VERSION
from k8slab.base.pki.x509 import Authority, cluster_authority
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.cluster import Cluster
from k8slab.errors import ApiError, K8sLabError
from k8slab.kube.api.readonly import fix
from k8slab.kube.api.request import Request, Response
from k8slab.kube.api.scheme import SCHEME
from k8slab.kube.apiserver.meta import stamp
from k8slab.kube.etcd.store import Store
from k8slab.notebook.lab.objects import Objects
from k8slab.notebook.lab.real_cluster.inventory import Inventory
from k8slab.notebook.lab.real_cluster.twin import key_of, simulated, start_time
from k8slab.programs.kubectl.output import Output

#: Microseconds after which an unchanged twin shows all the symptoms that it reproduces.
_SETTLED = 180 * SECOND


class EmptyPast:
    """The initial state of a cluster that starts with an empty store, and in which no component ever runs."""

    version = GIT_VERSION

    def enter(self, cluster: Cluster) -> Store:
        """Reset the cluster's clock, and return an empty store."""
        cluster.clock.now, self._cluster = 0, cluster
        return Store()

    def authority(self) -> Authority:
        """Return a new cluster CA."""
        return cluster_authority(self._cluster.streams.secret("ca"), self._cluster.clock.epoch // SECOND)

    def resume(self, cluster: Cluster) -> None:
        """Open the gate for requests."""
        cluster.gate.start()


class DumpedCluster(Cluster):
    """A cluster that has only the objects of a dump.

    Attributes:
        is_dated: Whether the clock shows when the cluster was read. For a file, it shows only the newest timestamp.
        namespaces: The namespaces that were read, or None for all.
    """

    def __init__(self, inventory: Inventory) -> None:
        super().__init__(workers=0, control_planes=0, components=(), past=EmptyPast())
        self.clock.epoch, self.is_dated = start_time(inventory) * SECOND, bool(inventory.date)
        self.namespaces = inventory.namespaces()
        self._listed = {one.plural for one in SCHEME.all_resources() if one.kind in inventory.listed}
        self.gate.way = self
        with self.gate.lock, self.trace.acting("import"):
            for obj in _oldest_first(inventory):
                written = self.store.put(key_of(obj), fix(_without_values(obj)), stamp=stamp)
                self.trace.record(written.mod_revision, key_of(obj), "create")

    def has(self, plural: str) -> bool:
        """Check whether the dump lists a resource."""
        return plural in self._listed

    def handle(self, request: Request) -> Response:
        """Answer a request from the store. Refuse one for a missing kind, which an empty list would misreport."""
        if request.resource and not self.has(request.resource):
            return Response(403, ApiError(403, "Forbidden", f"the dump has no {request.resource}").status())
        return self.server.handle(request)

    def advance(self, delay: int = 0, moments: Any = None) -> None:
        """Keep the time of the dump."""


def _without_values(obj: Any) -> Any:
    """Return an object in which a Secret's values are empty, so that no rule takes the placeholder for a setting."""
    return obj.replace(data=dict.fromkeys(obj.data, "")) if obj.kind == "Secret" and obj.data else obj


def _oldest_first(inventory: Inventory) -> list[Any]:
    """Return all objects, with the Events in the order of their last occurrence, on which the rules rely."""
    events = sorted(inventory.of("Event"), key=lambda one: (one.lastTimestamp or one.eventTime or "", _revision(one)))
    return [*inventory.of(*(kind for kind in inventory.objects if kind != "Event")), *events]


def _revision(obj: Any) -> tuple[int, str]:
    """Return a sort key for an object's resource version, which is a number as a string."""
    version = obj.metadata.resourceVersion or ""
    return len(version), version


class DumpedLab(Objects):
    """A lab for reading a dump."""

    def fork(self) -> NoReturn:
        """Refuse, because a copy would run the objects."""
        raise K8sLabError(_("A dump cannot be run."))

    def _kubectl_without_files(self, command: str) -> Output:
        output = super()._kubectl_without_files(command)
        # The sizes of a Secret's values are not known.
        output.stdout = re.sub(r"(?m)^(\S+): +0 bytes$", r"\1", output.stdout)
        return output


@lru_cache(maxsize=2)
def dumped_cluster(packed: str) -> DumpedCluster:
    """Return the cluster for reading a packed inventory. It is cached, because views diagnose at each redraw."""
    return DumpedCluster(Inventory.unpacked(packed))


@lru_cache(maxsize=1)
def unchanged_twin(packed: str, seed: int) -> Cluster:
    """Return the twin of a packed inventory as it settles if nobody changes it."""
    cluster = simulated(Inventory.unpacked(packed), seed)
    cluster.advance(_SETTLED)
    return cluster
