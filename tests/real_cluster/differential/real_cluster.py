"""A real control plane with stand-ins for kubelets and a provisioner, and a cache of all its objects."""

import contextlib
import json
import queue
import subprocess
import tempfile
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path

from tests.real_cluster.control_plane import PROGRAMS, ControlPlane, eventually
from tests.real_cluster.differential.kubelet import NODES, Kubelets, node
from tests.real_cluster.differential.provisioner import Provisioner, volume_name
from tests.real_cluster.differential.resources import API_PATHS, home_of, path_of, subject_of
from tests.sequences.draft import IMAGE
from tests.sequences.steps import Manifest

#: The kubectl of the lab's own version, which `tests/comparison/install` provides.
KUBECTL = PROGRAMS.parents[2] / "kubectl/2.0.0/kubectl"
#: The node lifecycle controller must run for taints to evict Pods, but no node sends heartbeats.
FLAGS = {"kube-controller-manager": "--controllers=* --node-monitor-grace-period=24h --pvclaimbinder-sync-period=2s"}
STAND_IN_THREADS = 8
#: The resources whose objects cost nothing if they stay after their sequence.
LEFT_BEHIND = ("configmaps", "serviceaccounts", "roles", "rolebindings", "namespaces", "events")

Key = tuple[str, str]


class RealCluster:
    """The cluster. Its objects are cached by the namespace of their sequence, and then by resource and name."""

    def __init__(self, plane: ControlPlane) -> None:
        self._plane = plane
        self._cache: dict[str, dict[Key, Manifest]] = defaultdict(dict)
        self._volume_homes: dict[str, str] = {}
        self._changes: dict[str, float] = defaultdict(float)
        self._work: queue.Queue[tuple[str, Key]] = queue.Queue()
        self._errors: list[Exception] = []
        self._provisioner = Provisioner(plane)
        self._stand_ins = {
            "pods": Kubelets(plane).sync,
            "persistentvolumeclaims": self._provisioner.sync_claim,
            "persistentvolumes": self._provisioner.sync_volume,
        }
        for name in NODES:
            plane.add_node(node(name))
        for plural in API_PATHS:
            self._in_background(self._watch, plural)
        for _ in range(STAND_IN_THREADS):
            self._in_background(self._run_stand_ins)
        # A foreground deletion returns only when the garbage collector runs, which is among the last to start.
        plane.kubectl(f"create deployment web --image={IMAGE}")
        eventually(lambda: plane.items("/api/v1/pods"))
        plane.kubectl("delete deployment web --cascade=foreground")

    def _in_background(self, function: Callable[..., None], *arguments: str) -> None:
        def run() -> None:
            try:
                function(*arguments)
            except Exception as error:  # `settle` raises it. After the last `settle`, it comes from the shutdown.
                self._errors.append(error)

        threading.Thread(target=run, daemon=True).start()

    def _watch(self, plural: str) -> None:
        parameters = {"watch": "1", "resourceVersion": "0", "timeoutSeconds": "86400"}
        with self._plane.http.stream("GET", f"{API_PATHS[plural]}/{plural}", params=parameters, timeout=None) as stream:
            for line in stream.iter_lines():
                event = json.loads(line)
                self._store(plural, event["object"], is_deleted=event["type"] == "DELETED")
        raise ConnectionError(f"the watch of {plural} has ended")

    def _store(self, plural: str, obj: Manifest, is_deleted: bool) -> None:
        home = home_of(obj) or self._volume_homes.get(subject_of(obj).get("name", ""), "")
        if plural == "persistentvolumeclaims":
            self._volume_homes[volume_name(obj)] = home
        objects, key = self._cache[home], (plural, obj["metadata"]["name"])
        is_retry = plural == "events" and (key in objects or obj["reason"] == "FailedCreate")
        if not is_retry:
            self._changes[home] = time.monotonic()
        if is_deleted:
            objects.pop(key, None)
            return
        objects[key] = obj
        if plural in self._stand_ins:
            self._work.put((home, key))
        elif plural == "storageclasses":
            for claim in [each for each in objects.copy() if each[0] == "persistentvolumeclaims"]:
                self._work.put((home, claim))

    def _run_stand_ins(self) -> None:
        while True:
            home, key = self._work.get()
            if obj := self._cache[home].get(key):
                self._stand_ins[key[0]](obj)

    def objects(self, namespace: str) -> list[Manifest]:
        return list(self._cache[namespace].copy().values())

    def objects_as_read(self, namespace: str) -> list[Manifest]:
        """Return the objects as a GET shows them. For Services, the API server changes some fields only on a read."""
        services = self._plane.items(f"/api/v1/namespaces/{namespace}/services")
        others = [obj for obj in self.objects(namespace) if obj["kind"] != "Service"]
        return others + [{"apiVersion": "v1", "kind": "Service", **service} for service in services]

    def seconds_at_rest(self, namespace: str) -> float:
        return time.monotonic() - self._changes[namespace]

    def create_namespace(self, name: str) -> None:
        self._plane.http.post("/api/v1/namespaces", json={"metadata": {"name": name}}).raise_for_status()

    def kubectl(self, words: list[str], stdin: str) -> subprocess.CompletedProcess[str]:
        return self._plane.run(words, stdin, program=KUBECTL)

    def settle(self, quiet: float) -> None:
        """Wait until no object has changed for `quiet` seconds, and no component is waiting for the CPU."""
        start, idle_samples = time.monotonic(), 0
        while time.monotonic() < start + 60:
            time.sleep(0.2)
            if self._errors:
                raise self._errors[0]
            idle_samples = 0 if self._work.qsize() or self._is_computing() else idle_samples + 1
            if idle_samples >= 3 and time.monotonic() > max(start, *self._changes.copy().values()) + quiet:
                return

    def _is_computing(self) -> bool:
        """Return whether Linux shows a runnable thread in the scheduler or the controller manager."""
        for process in self._plane.clients():
            for file in Path(f"/proc/{process.pid}/task").glob("*/stat"):
                with contextlib.suppress(OSError):
                    if file.read_text().rpartition(") ")[2].startswith("R"):
                        return True
        return False

    def remove_sequence(self, namespace: str) -> None:
        """Delete a sequence's objects. It takes several passes, because controllers replace some of them."""
        order = [plural for plural in API_PATHS if plural not in LEFT_BEHIND]
        for _ in range(3):
            cached = self._cache[namespace].copy()
            for key in sorted((key for key in cached if key[0] in order), key=lambda key: order.index(key[0])):
                self._force_delete(path_of(key[0], cached[key]))
            time.sleep(0.2)

    def _force_delete(self, path: str) -> None:
        response = self._plane.http.delete(path, params={"gracePeriodSeconds": 0, "propagationPolicy": "Background"})
        if response.json().get("metadata", {}).get("finalizers"):
            self._plane.patch(path, {"metadata": {"finalizers": None}})

    def restore_shared_objects(self) -> None:
        """Undo what an exclusive sequence has done to the workers and the default StorageClass."""
        self._provisioner.restore_default_class()
        original = {"metadata": {"labels": {"disk": None}}, "spec": {"taints": None, "unschedulable": None}}
        for name in NODES[1:]:
            self._plane.patch(f"/api/v1/nodes/{name}", original).raise_for_status()


@contextlib.contextmanager
def start_cluster() -> Iterator[RealCluster]:
    with tempfile.TemporaryDirectory() as folder, ControlPlane(folder, flags=FLAGS) as plane:
        yield RealCluster(plane)
