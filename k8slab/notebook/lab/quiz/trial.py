"""One run of an experiment. Its cluster is new, so nothing that the question leaves out can decide the answer."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable
from contextlib import suppress
from copy import deepcopy
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.cluster import enter
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import condition, field
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.explain.analysis.template import is_ready
from k8slab.explain.analysis.workloads import is_recovered, pods_of
from k8slab.explain.chaos.forks import workload_graph
from k8slab.notebook.lab.quiz.experiment import Experiment, Result, Unfair
from k8slab.notebook.lab.quiz.work import LONG_RUNNING, Manifest, Manifests, Work
from k8slab.programs.containers.catalog import facts_of
from k8slab.programs.containers.placeholders import is_placeholder_image, known_image

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.notebook.lab.lab import Lab

WORKERS = ("worker-1", "worker-2", "worker-3")
#: The seconds that Pods get to become ready.
STARTING = 300
#: The image of the Pods that an experiment adds.
TOOLS = "busybox:1.37"
#: Other objects need these, so they are created first.
_FIRST = ("Namespace", "CustomResourceDefinition", "PriorityClass", "StorageClass", "ServiceAccount")


class Clusters:
    """The new clusters for the questions about one lab. They have its version and its images."""

    def __init__(self, lab: Lab) -> None:
        self._class = type(lab)
        self._empty: dict[str, Lab] = {}
        setup = lab.cluster.setup
        self._setup = {name: setup[name] for name in ("kubernetes", "images") if name in setup}
        self._images = [one for one in lab.cluster.journal.entries if one.kind == "image"]

    def new(self, seed: int, addon: str = "") -> Lab:
        """Return a cluster without the user's objects, whose random numbers come from a seed."""
        if addon not in self._empty:
            self._empty[addon] = self._built(addon)
        lab = self._empty[addon].fork()
        lab.cluster.reseed(seed)
        return lab

    def _built(self, addon: str) -> Lab:
        lab = self._class(workers=len(WORKERS), **self._setup)
        add_images(lab, self._images)
        if addon:
            lab.install(addon, echo=False)
        return lab


def add_images(lab: Lab, entries: Iterable[Entry]) -> None:
    """Repeat the inputs of a journal that make images. Every worker gets an image that was loaded onto nodes."""
    for entry in entries:
        data = entry.data | {"nodes": list(WORKERS)} if entry.data.get("verb") == "load" else entry.data
        # An image that was built on a node that this cluster lacks leaves its Pods unready, which is noticed.
        with suppress(K8sLabError, KeyError):
            enter(lab.cluster, entry._replace(time=lab.cluster.clock.now, data=data))


class Trial:
    """A cluster with the manifests of an experiment, and the means to act on it."""

    def __init__(self, lab: Lab, manifests: Manifests, node_labels: dict[str, str | None] | None = None) -> None:
        """Take a cluster. A node label without a value gets another value on each node."""
        self.lab, self._node_labels = lab, node_labels or {}
        self.manifests = deepcopy(manifests)
        #: The lab time in seconds at which the part begins that the question is about.
        self.since = lab.now
        #: The revision before the manifests were applied.
        self.revision = lab.history.revision
        #: What the cases of an experiment share, such as the Pod in which they look.
        self.subject: Any = None

    def start(self, experiment: Experiment, is_packed: bool = False) -> None:
        """Apply the manifests. With `is_packed`, the Pods go onto one node where they can."""
        for key, count in experiment.replicas.items():
            self.manifests[key]["spec"]["replicas"] = count
        for name in dict.fromkeys(key.namespace for key in self.manifests):
            if Key("Namespace", "", name) not in self.manifests:
                self.add_namespace(name)
        workloads = [key for key in self.manifests if key.kind in LONG_RUNNING and key not in experiment.held]
        if not experiment.places_pods:
            self.label_nodes()
        if experiment.prepare:
            experiment.prepare(self)
        cordoned = WORKERS[1:] if is_packed and workloads and not experiment.places_pods else ()
        self._cordon(cordoned, True)
        self.since = self.lab.now
        for key in sorted(self.manifests, key=lambda one: (one.kind not in _FIRST, one.kind in LONG_RUNNING)):
            if key not in experiment.held:
                self.apply(key)
        if cordoned:
            self.advance(2)
            self._cordon(cordoned, False)
        if experiment.waits:
            self.await_ready(workloads)
            self.since = self.lab.now

    def measure(self, experiment: Experiment) -> Result:
        """Run an experiment. Raises Unfair."""
        revision = self.lab.history.revision
        result = experiment.run(self)
        for change in () if experiment.places_pods else self.lab.history.changes(revision):
            refusal = condition(change.after, "PodScheduled", "False")
            if refusal and "PersistentVolumeClaim" not in (refusal.message or ""):
                raise Unfair("a Pod lacks room, and the question does not describe the nodes")
        return result

    def label_nodes(self) -> None:
        """Give every worker the labels that the user's manifests need, so that their Pods find room."""
        for node in WORKERS if self._node_labels else ():
            labels = {name: node if value is None else value for name, value in self._node_labels.items()}
            self.lab.client.patch("nodes", node, {"metadata": {"labels": labels}})

    def _cordon(self, nodes: Iterable[str], is_cordoned: bool) -> None:
        for node in nodes:
            self.lab.client.patch("nodes", node, {"spec": {"unschedulable": is_cordoned}})

    def add_namespace(self, name: str, labels: dict[str, str] | None = None) -> None:
        """Create a namespace, unless it exists."""
        if name and all(one.metadata.name != name for one in self.lab.list("namespaces")):
            self.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels or {}}})
            # A Pod needs the namespace's ServiceAccount.
            self.advance(1)

    def replace_programs(self, key: Key, script: str) -> None:
        """Let a manifest's Pods run a script in place of their own programs."""
        spec = field(self.manifests[key], POD_SPECS[key.kind])
        spec["containers"] = [{"name": spec["containers"][0]["name"], "image": TOOLS, "command": ["sh", "-c", script]}]
        spec.pop("initContainers", None)

    def create(self, manifest: Manifest) -> Any:
        """Create an object."""
        return self.lab.client.create(manifest)

    def apply(self, key: Key) -> None:
        """Create one of the manifests."""
        if key == ("Namespace", "", "default") or (key.kind, key.name) == ("ServiceAccount", "default"):
            self.lab.client.patch(key.kind, key.name, self.manifests[key], key.namespace or None)
        elif (key.kind, key.name) != ("StorageClass", "standard"):
            self.create(self.manifests[key])
        if key.kind in _FIRST[:2]:
            self.advance(1)

    def get(self, key: Key) -> Any:
        """Return an object as the API server stores it."""
        return self.lab.cluster.reader.get(key.kind, key.name, key.namespace or None)

    def attempt(self, *words: str) -> Any:
        """Run a kubectl command. Its words come from manifests, so it must not reach real files."""
        return self.lab._kubectl_without_files(shlex.join(words))

    def kubectl(self, namespace: str, *words: str) -> str:
        """Run a kubectl command that must succeed, and return its output."""
        output = self.attempt(*(("-n", namespace) if namespace not in ("", "default") else ()), *words)
        if output.exit_code:
            raise Unfair(f"kubectl fails: {output.stderr}")
        return str(output.stdout)

    def advance(self, seconds: float) -> None:
        """Let lab time pass."""
        self.lab.cluster.advance(round(seconds * SECOND))

    def wait(self, is_done: Callable[[], object], seconds: float = STARTING) -> bool:
        """Let lab time pass until a condition is true, and return whether it is."""
        end, step = self.lab.now + seconds, 4.0
        while not is_done():
            if self.lab.now >= end:
                return False
            self.advance(step)
            step = min(step * 1.5, 30)
        return True

    def await_ready(self, keys: Iterable[Key]) -> None:
        """Wait until some workloads have all their Pods ready. Raises Unfair if that does not happen."""
        wanted = list(keys)

        def are_ready() -> bool:
            graph = workload_graph(self.lab)
            return all(is_recovered(graph, key) for key in wanted)

        if not self.wait(are_ready):
            raise Unfair("the Pods do not become ready")
        # A container that crashes soon after its start is ready for a moment.
        self.advance(15 if wanted else 0)
        is_steady = are_ready() and not any(map(self._restarts, wanted))
        if not is_steady and (self._keeps_restarting(wanted) or not are_ready()):
            raise Unfair("the Pods do not stay ready")

    def _restarts(self, key: Key) -> int:
        return sum(
            one.restartCount or 0 for pod in self.pods(key) for one in field(pod, "status.containerStatuses", ())
        )

    def _keeps_restarting(self, keys: list[Key]) -> bool:
        before = sum(map(self._restarts, keys))
        self.advance(STARTING)
        return sum(map(self._restarts, keys)) > before

    def require_known_programs(self, key: Key) -> None:
        """Raise Unfair unless a workload runs its own script or the simulated program of a public image."""
        for container in self.pods(key)[0].spec.containers:
            image = known_image(self.lab.cluster.images, container.image)
            if image is None or is_placeholder_image(image) or not (container.command or facts_of(container.image)):
                raise Unfair("the manifest does not show what the program does")

    def pods(self, key: Key) -> list[Any]:
        """List a workload's Pods that neither terminate nor have ended, by name."""
        pods = (one for one in pods_of(workload_graph(self.lab), key) if not one.metadata.deletionTimestamp)
        return sorted(pods, key=lambda one: str(one.metadata.name))

    def ready(self, key: Key) -> list[Any]:
        """List a workload's ready Pods."""
        return [one for one in self.pods(key) if is_ready(one)]

    def course(self, key: Key, before: list[Any], revision: int) -> tuple[tuple[float, int], ...]:
        """Return the number of a workload's ready Pods since a revision, at which it had the ready Pods `before`."""
        labels = field(self.get(key), "spec.template.metadata.labels", {}).items()
        ready = {one.metadata.uid for one in before}
        points = [(0.0, len(ready))]
        for change in self.lab.history.changes(revision):
            pod = change.object
            if getattr(pod, "kind", "") != "Pod" or not labels <= (pod.metadata.labels or {}).items():
                continue
            if change.after is not None and is_ready(pod):
                ready.add(pod.metadata.uid)
            else:
                ready.discard(pod.metadata.uid)
            if len(ready) != points[-1][1]:
                points.append((round(change.write.time / SECOND - self.since, 1), len(ready)))
        # A peak that lasts no visible time is left out. A low point stays, because it may be the answer.
        peaks = {at for at in range(1, len(points) - 1) if points[at] > points[at + 1]}
        return tuple(point for at, point in enumerate(points) if at not in peaks)


def tool_pod(name: str, namespace: str, labels: dict[str, str] | None = None, **spec: Any) -> Manifest:
    """Return the manifest of a Pod that only waits."""
    container = {"name": "tools", "image": TOOLS, "command": ["sleep", "infinity"]}
    metadata = {"name": name, "namespace": namespace, "labels": labels or {}}
    body = {"containers": [container], "terminationGracePeriodSeconds": 1} | spec
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": body}


def manifests_for(work: Work, experiment: Experiment) -> Manifests:
    """Return the manifests of an experiment's listing, and those that its workloads need."""
    return {key: work[key] for key in (*work.needed(experiment.shown), *experiment.shown)}
