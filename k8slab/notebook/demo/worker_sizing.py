"""Sizing of the demo's worker nodes, so that an application's Pods can be scheduled.

A model server may request a GPU and 24 GiB, and a database may need nodes with `disktype: ssd`. A real cluster's
administrator would provide such nodes.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Any

from k8slab.engine.cluster.topology import NodeShape
from k8slab.kube.api.documents import map_at
from k8slab.kube.api.quantity import QuantityError, from_milli, milli

CPU, MEMORY, DISK = "cpu", "memory", "ephemeral-storage"
USUAL = {CPU: milli("8"), MEMORY: milli("16Gi"), DISK: milli("100Gi")}
LARGEST = {CPU: milli("192"), MEMORY: milli("2Ti"), DISK: milli("16Ti")}
"""The largest node. A larger request is probably a typo, so the Pod stays Pending as on a real cluster."""
MOST_DEVICES, MOST_PODS, MOST_WORKERS = 8, 110, 50
SPARE = 1.3
"""Capacity factor for headroom, because Pods do not pack perfectly and one worker will fail."""
GIBI = milli("1Gi")
GIVEN = {
    "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux",
    "beta.kubernetes.io/arch": "amd64", "node-role.kubernetes.io/control-plane": "",
    "kubernetes.io/hostname": "control-plane-1",
}  # fmt: skip
"""Labels that every node has by default."""
HOSTNAME = "kubernetes.io/hostname"
OF_CLOUDS = ("topology.kubernetes.io/zone", "topology.kubernetes.io/region")
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"

Amounts = dict[str, int]
Labels = dict[str, str]


def fitting(objects: list[dict[str, Any]], workers: int, cloud: bool = False) -> list[NodeShape]:
    """Return the worker shapes that fit these objects' Pods. An empty shape means a default worker.

    There are more than `workers` shapes if there are many Pods, or if replicas cannot share a node. With `cloud`,
    default workers get their zones from the cloud provider.
    """
    pods = [pod for each in objects for pod in _pods(each, workers)]
    others = [each.get("spec") if each.get("kind") == "PersistentVolume" else each for each in objects]
    specs = [*(spec for spec, _ in pods), *map(map_at, others)]
    kinds = _merge_label_sets([labels for spec in specs for labels in _labels(spec)])
    workers = max(workers, _needed(pods), sum(HOSTNAME in kind for kind in kinds))
    size = _size([(_requests(spec), copies) for spec, copies in pods], workers)
    further = [{key: label for key, label in kind.items() if key != HOSTNAME} for kind in kinds]
    chosen = [*kinds, *further * workers, *[{}] * workers][:workers]
    domains = dict.fromkeys(key for spec, _ in pods for key in _domains(spec) if key not in GIVEN)
    if cloud and not any(_shape(size, labels) for labels in chosen) and set(domains) <= set(OF_CLOUDS):
        domains = {}
    return [
        _shape(size, {key: f"{key.rpartition('/')[2]}-{number}" for key in domains} | labels)
        for number, labels in enumerate(_order_by_hostname(chosen), 1)
    ]


def lab_setup(shapes: list[NodeShape], workers: int, cloud: bool) -> dict[str, Any]:
    """Return the arguments of `Lab` for the result of `fitting`. A cloud provider defines its own node shapes."""
    return {"workers": shapes if any(shapes) else len(shapes) or workers, "cloud": cloud and not any(shapes)}


def _order_by_hostname(workers: list[Labels]) -> list[Labels]:
    """Reorder the workers so that `worker-N` is at position N, because the others are named by position."""
    for place in range(len(workers)):
        own = next((at for at, each in enumerate(workers) if each.get(HOSTNAME) == f"worker-{place + 1}"), place)
        workers[place], workers[own] = workers[own], workers[place]
    return workers


def _needed(pods: list[tuple[dict[str, Any], int]]) -> int:
    """Return the minimum number of workers for the Pods, capped so that a typo does not create thousands."""
    crowd = math.ceil(sum(copies for _, copies in pods) * SPARE / MOST_PODS)
    least = max([crowd + 1 if crowd > 1 else 0, *(copies for spec, copies in pods if _needs_own_node(spec))])
    return min(least, MOST_WORKERS)


def told(shapes: list[NodeShape]) -> str:
    """Return a line that describes the non-default workers, or an empty string if all are default."""
    sizes = {name: shape[name] for shape in shapes[:1] for name in (CPU, MEMORY, "ephemeral_storage") if name in shape}
    sizes |= shapes[0].get("resources", {}) if shapes else {}
    parts = [f"{name}: {amount}" for name, amount in sizes.items()]
    parts += sorted({f"{key}={value}" for shape in shapes for key, value in shape.get("labels", {}).items()})
    return f"The workers are set up as the application requires: {', '.join(parts)}" if parts else ""


def _size(pods: list[tuple[Amounts, int]], workers: int) -> Amounts:
    """Return the resources that each worker needs."""
    names = dict.fromkeys(name for requests, _ in pods for name in requests)
    size = {}
    for name in names:
        wanted = [(requests.get(name, 0), copies) for requests, copies in pods]
        largest, total = max(amount for amount, _ in wanted), sum(amount * copies for amount, copies in wanted)
        most = LARGEST.get(name, MOST_DEVICES * 1000)
        if largest <= most:
            size[name] = min(most, max(largest, int(total * SPARE) // max(1, workers - 1)))
    return size


def _shape(size: Amounts, labels: Labels) -> NodeShape:
    shape: dict[str, Any] = {}
    if size.get(CPU, 0) * SPARE > USUAL[CPU]:
        shape[CPU] = str(math.ceil(size[CPU] * SPARE / 1000))
    if size.get(MEMORY, 0) * SPARE > USUAL[MEMORY]:
        shape[MEMORY] = f"{math.ceil(size[MEMORY] * SPARE / GIBI)}Gi"
    if size.get(DISK, 0) * SPARE > USUAL[DISK]:
        shape["ephemeral_storage"] = f"{math.ceil(size[DISK] * SPARE / GIBI)}Gi"
    devices = {name: from_milli(math.ceil(amount / 1000) * 1000) for name, amount in size.items() if "/" in name}
    if devices := {name: amount for name, amount in devices.items() if amount != "0"}:
        shape["resources"] = devices
    own = dict(labels)
    if name := own.pop(HOSTNAME, ""):
        shape["name"] = name
    return {**shape, **({"labels": own} if own else {})}


def _pods(obj: dict[str, Any], workers: int) -> Iterator[tuple[dict[str, Any], int]]:
    """Yield each Pod spec of an object with its number of replicas."""
    spec = obj.get("spec")
    if not isinstance(spec, dict):
        return
    if obj.get("kind") == "CronJob":
        spec = map_at(spec, "jobTemplate", "spec")
    template = spec.get("template")
    inner = template.get("spec") if isinstance(template, dict) else spec
    if isinstance(inner, dict) and isinstance(inner.get("containers"), list):
        copies = workers if obj.get("kind") == "DaemonSet" else spec.get("replicas", 1)
        yield inner, copies if isinstance(copies, int) else 1


def _requests(spec: dict[str, Any]) -> Amounts:
    """Return a Pod's resource requests in milli-units."""
    together: Amounts = {}
    for container in spec["containers"]:
        for name, amount in _of(container).items():
            together[name] = together.get(name, 0) + amount
    for container in _items(spec.get("initContainers")):
        for name, amount in _of(container).items():
            together[name] = max(together.get(name, 0), amount)
    return together


def _of(container: Any) -> Amounts:
    asked = {**map_at(container, "resources", "limits"), **map_at(container, "resources", "requests")}
    found = {}
    for name, amount in asked.items():
        if name in USUAL or "/" in name:
            try:
                found[name] = milli(str(amount))
            except QuantityError:
                continue  # kubectl reports the invalid quantity later
    return found


def _labels(spec: dict[str, Any]) -> Iterator[Labels]:
    """Yield the node labels that a Pod, PersistentVolume or StorageClass requires."""
    if isinstance(name := spec.get("nodeName"), str) and name:
        yield {HOSTNAME: name}
    for term in _items(spec.get("allowedTopologies"))[:1]:
        rules = map(map_at, _items(map_at(term).get("matchLabelExpressions")))
        yield {str(rule.get("key")): str((_items(rule.get("values")) or [""])[0]) for rule in rules}
    if isinstance(chosen := spec.get("nodeSelector"), dict):
        yield {str(key): str(label) for key, label in chosen.items()}
    affinity = map_at(spec, "nodeAffinity") or map_at(spec, "affinity", "nodeAffinity")
    required = affinity.get(REQUIRED) or affinity.get("required")
    # The terms are ORed, so satisfying the first is enough.
    for term in _items(map_at(required).get("nodeSelectorTerms"))[:1]:
        rules = map(map_at, _items(map_at(term).get("matchExpressions")))
        yield {
            str(rule.get("key")): str((_items(rule.get("values")) or [""])[0])
            for rule in rules
            if rule.get("operator") in ("In", "Exists")
        }


def _needs_own_node(spec: dict[str, Any]) -> bool:
    """Return whether a Pod needs its own node, because of required anti-affinity or a host port."""
    ports = [map_at(port) for each in spec["containers"] for port in _items(map_at(each).get("ports"))]
    has_port = any(port.get("hostPort") or spec.get("hostNetwork") for port in ports)
    return has_port or bool(_items(map_at(spec, "affinity", "podAntiAffinity").get(REQUIRED)))


def _domains(spec: dict[str, Any]) -> list[str]:
    """Return the topology keys of a Pod's required Pod affinity and topology spread constraints."""
    spread = map(map_at, _items(spec.get("topologySpreadConstraints")))
    terms = [each for each in spread if each.get("whenUnsatisfiable") == "DoNotSchedule"]
    terms += map(map_at, _items(map_at(spec, "affinity", "podAffinity").get(REQUIRED)))
    return [key for term in terms if isinstance(key := term.get("topologyKey"), str) and key]


def _items(value: Any) -> list[Any]:
    """Return the value if it is a list, and otherwise an empty list."""
    return value if isinstance(value, list) else []


def _merge_label_sets(wanted: list[Labels]) -> list[Labels]:
    """Merge the label sets into few sets, so that no set needs two values for one label."""
    kinds: list[Labels] = []
    for labels in wanted:
        own = {key: label for key, label in labels.items() if GIVEN.get(key) != label}
        place = next((kind for kind in kinds if all(kind.get(key, label) == label for key, label in own.items())), None)
        if place is not None:
            place.update(own)
        elif own:
            kinds.append(own)
    return kinds
