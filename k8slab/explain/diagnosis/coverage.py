"""The sentences with which a diagnosis without findings says what it has tested, and what it could not test."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.assumptions import is_on_command_line
from k8slab.explain.analysis.behaviour.table import CALL, HOST_PORT, READY, ROUTE, SERVICE, Table
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.graph import POD_SPECS, Key, key_of
from k8slab.explain.analysis.near_misses import listed
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.template import declared_ports, is_ready
from k8slab.explain.analysis.unsimulated import Unsimulated
from k8slab.explain.analysis.volumes import mounts_of
from k8slab.explain.diagnosis.not_simulated import not_simulated
from k8slab.programs.containers.images.existence import is_own
from k8slab.programs.containers.images.reference import parse_reference
from k8slab.programs.containers.images.state import state_of

_API = Key("Service", "default", "kubernetes")


def coverage(table: Table, namespace: str | None) -> tuple[str, ...]:
    """Count the passed tests of the target, the namespace or the cluster, and name what no test reaches."""
    view, keys = table.view, _examined(table, namespace)
    rows = [(row, result) for key in keys for row, result in table.rows_of(key)]
    counts = Counter(row.kind for row, result in rows if result.works)
    names = {
        READY: _("ready workloads: {count}"),
        SERVICE: _("Service ports that answer: {count}"),
        ROUTE: _("routes that answer: {count}"),
        HOST_PORT: _("host ports that answer: {count}"),
        CALL: _("configured addresses that can be reached: {count}"),
    }
    passed = _("; ").join(text.format(count=counts[kind]) for kind, text in names.items() if counts[kind])
    found = [_("Tested: {tests}.").format(tests=passed) if passed else _("Tested: only the objects and their status.")]
    if not view.is_live:
        return (*found, _("Not tested: requests, logs and open ports, because the real programs do not run here."))
    # The diagnosis lists the placeholders itself, so only the images that the user has described are left.
    placeholders = {one.name for one in not_simulated(view, keys) if one.kind == "program"}
    if images := [one for one in table.placeholders(keys) if one not in placeholders]:
        text = _("Not tested: the programs of {images}, which give fixed answers here and call nothing.")
        found.append(text.format(images=listed(images)))
    text = _("Not tested: other paths of `{name}`, which answers `/` with the status {status}.")
    refusing = {row.key: result.status for row, result in rows if result.status in (401, 403, 404)}
    proxies = {key_of(one) for one in view.proxies}
    found += [text.format(name=key, status=status) for key, status in refusing.items() if key not in proxies][:3]
    tested = {row.key for row, _result in rows}
    if others := [
        key for key in keys if key.kind in ("Service", "Ingress", "HTTPRoute", "GRPCRoute") and key not in tested
    ]:
        found.append(_("Not tested: requests to {objects}.").format(objects=listed(others)))
    pods = [pod for key in keys for pod in table.workloads.get(key, ())[:1]]
    if unexposed := [view.graph.workload(one).metadata.name for one in pods if _lacks_service(view, one)]:
        found.append(_("Not tested: requests to {names}, which no Service selects.").format(names=listed(unexposed)))
    if forgetful := [view.graph.workload(one).metadata.name for one in pods if _keeps_no_data(view, one)]:
        text = _("No persistent volume holds the data of {names}, so it is lost when a Pod is replaced.")
        found.append(text.format(names=listed(forgetful)))
    return (*found, *local_images(view, pods), _how_to_ask(view))


def unsimulated_parts(table: Table, namespace: str | None) -> list[Unsimulated]:
    """Return what the lab does not simulate in the target, the namespace or the cluster."""
    view, keys = table.view, _examined(table, namespace)
    if not view.is_live:
        return [Unsimulated(Key("", "", ""), "cluster")]
    if view.target is not None and view.target.kind != "Namespace":
        own = not_simulated(view, [view.target])
        # For an object without a rule, all workloads are examined, but they do not matter if nothing acts on it.
        return own if any(one.kind == "object" for one in own) else not_simulated(view, keys)
    namespace = view.target.name if view.target else namespace
    # No rule examines some kinds, such as a StorageClass or a FlowSchema.
    others = [key for key in view.graph.objects if namespace in (None, key.namespace) and key.kind not in POD_SPECS]
    found = not_simulated(view, (*keys, *others))
    # The cluster's own workloads report a limit only if the user has changed a flag or a file, such as the Corefile.
    system = [key for key in table.workloads if key.namespace == "kube-system" and namespace is None]
    return found + [one for one in not_simulated(view, system) if one.kind == "notice" and one not in found]


def _keeps_no_data(view: Observer, pod: Any) -> bool:
    """Return whether a Pod runs a database without a persistent volume. Redis is often only a cache."""
    servers = [one for one in pod.spec.containers if is_ready(pod) and state_of(one.image, None) == "database"]
    is_database = any("redis" not in one.image for one in servers) and bool(view.listeners(pod))
    return is_database and not any(one.keeps_data for one in mounts_of(view.graph, pod))


def _lacks_service(view: Observer, pod: Any) -> bool:
    is_server = view.listeners(pod) or declared_ports(pod.spec)
    return bool(is_server) and not view.services_of(pod) and not any(one.hostPort for one in declared_ports(pod.spec))


def local_images(view: Observer, pods: Iterable[Any]) -> list[str]:
    """Return a sentence on the images that the lab takes for the user's own builds, or nothing."""
    references = {one.image: parse_reference(one.image) for pod in pods if is_ready(pod) for one in pod.spec.containers}
    known = view.cluster.images
    unknown = {name: one for name, one in references.items() if one.repository not in known.repositories}
    own = [name for name, one in unknown.items() if is_own(one) and one.canonical not in known.own]
    text = _(
        "Not tested: whether the nodes have {images}. A real node looks for such a name on Docker Hub, and fails "
        "with `ErrImagePull`. Load the image onto the nodes and do not always pull it, or push it to a registry."
    )
    return [text.format(images=listed(own))] if own else []


def _how_to_ask(view: Observer) -> str:
    if is_on_command_line():
        return _("If a request fails, add its URL to this command, with `--from KIND/NAME` if a Pod sends it.")
    command = 'lab.diagnose("http://HOST/PATH")' if view.has_cells else "diagnose http://HOST/PATH"
    return _("If a request fails, ask about it with `{command}`.").format(command=command)


def failed_tests(table: Table, namespace: str | None) -> list[Finding]:
    """Return a note for each object that fails a test, so that an all-clear never rests on the rules alone."""
    view, found = table.view, list[Finding]()
    for key in _examined(table, namespace):
        if failed := [row.detail or "Ready" for row, result in table.rows_of(key) if not result.works]:
            text = _("`{name}` fails the test for {tests}, and no rule explains why").format(
                name=key, tests=listed(failed)
            )
            own = [one for one in view.examine(view.graph.objects[key]) if one.is_failure]
            found += [one.note() for one in own or [Finding(key, "", (text,))]]
    return found


def _examined(table: Table, namespace: str | None) -> list[Key]:
    """Return the objects that the rules have looked at, except the cluster's own."""
    view, graph = table.view, table.view.graph
    objects: list[Any] = [graph.objects[key] for key in view.examined if key in graph.objects]
    keys = dict.fromkeys(key_of(graph.workload(one) if one.kind in POD_SPECS else one) for one in objects)
    is_system = "kube-system" in (namespace, view.target and view.target.namespace)
    return [key for key in keys if (is_system or key.namespace != "kube-system") and key != _API]
