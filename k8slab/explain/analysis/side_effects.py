"""The side effects of a fix: what is worse or more open on the fixed fork than on the unchanged one."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.behaviour import table
from k8slab.explain.analysis.behaviour.differences import one_line
from k8slab.explain.analysis.behaviour.protections import changed_protections
from k8slab.explain.analysis.behaviour.table import Row, Table
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.findings import Finding, Fix, problems
from k8slab.explain.analysis.graph import Graph, Key, key_of
from k8slab.explain.analysis.near_misses import is_mistyped, listed
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.differences import changed_fields
from k8slab.kube.apiserver.authorization import Attributes

#: Controllers write all objects of these kinds, whatever their owner references say.
_GENERATED_KINDS = ("Lease", "Endpoints", "EndpointSlice", "CSINode", "VolumeAttachment", "IPAddress")
#: The paths and values that Kubernetes itself writes into a user's object.
_GENERATED = re.compile(
    r"kube-api-access|node\.kubernetes\.io/|controller-uid|job-name|restartedAt|\.(?:serviceAccount|finalizers)\b"
    r"|^spec\.(?:nodeName|claimRef\.(?:uid|resourceVersion)|externalTrafficPolicy|allocateLoadBalancerNodePorts)"
    r"|rollingUpdate"
)
_PROBE_TARGET = re.compile(r"(?P<probe>(?P<container>.*)\.\w+Probe)\.\w+\.(?:path|port|command)")
_COMMAND = re.compile(r"\.(?:command|args)$")


def side_effects(unchanged: Table, fixed: Table, finding: Finding, fix: Fix) -> list[str]:
    """Return a sentence for each thing that a fix breaks, opens beyond the finding's needs, or removes."""
    old, new = unchanged.view.graph, fixed.view.graph
    found = [
        *_worse_rows(unchanged, fixed),
        *_connections(unchanged, fixed, finding),
        *_permissions(unchanged, fixed, finding),
        *(one for key in changed_objects(old, new) for one in _removals(unchanged, new, key, finding, fix)),
    ]
    return list(dict.fromkeys(found))


def lost_data(unchanged: Table, fixed: Table) -> list[str]:
    """Return a sentence for each workload whose Pods a fix replaces, although they hold data."""
    text = _("`{name}` loses the data in {paths}, because its Pods are replaced and no persistent volume holds it.")
    losses = ((key, unchanged.lost_data(key, fixed)) for key in unchanged.workloads if key.namespace != "kube-system")
    return [text.format(name=key.name, paths=listed(paths)) for key, paths in losses if paths]


def failures_after_restart(unchanged: Table, fixed: Table, users: list[Key], finding: Finding) -> Iterator[str]:
    """Yield a sentence for each restarted workload that fails only with the fix, or has the same problem again."""
    for key in users:
        old, new = (
            problems(each.view.examine(each.view.graph.objects[key])) if key in each.workloads else []
            for each in (unchanged, fixed)
        )
        if new and (not old or new[0].identity == finding.identity):
            yield _("`{name}` fails once it restarts, because {cause}.").format(name=key, cause=new[0].chain[-1])


def changed_objects(old: Graph, new: Graph) -> list[Key]:
    """Return the objects without an owner that are gone or changed in another graph. Their status does not count."""
    return [
        key
        for key, obj in old.objects.items()
        if key.kind not in _GENERATED_KINDS
        and not obj.metadata.ownerReferences
        and not obj.metadata.deletionTimestamp
        and (other := new.objects.get(key)) is not obj
        and (other is None or (other != obj and _written(other) != _written(obj)))
    ]


def _written(obj: Any) -> dict[str, Any]:
    data = {name: value for name, value in to_dict(obj).items() if name != "status"}
    return data | {"metadata": {"labels": dict(obj.metadata.labels or {})}}


def _worse_rows(unchanged: Table, fixed: Table) -> Iterator[str]:
    for row, old in unchanged.rows.items():
        new = fixed.rows.get(row)
        if old.works and new is not None and not new.works:
            yield _failure(row)
        elif row.kind == table.SERVICE and old.works and new is not None and old.servers and new.servers - old.servers:
            text = _("The Service `{name}` now sends requests to {servers}.")
            yield text.format(name=row.key.name, servers=listed(sorted(one.name for one in new.servers - old.servers)))


def _failure(row: Row) -> str:
    text = {
        table.READY: _("`{name}` is no longer ready."),
        table.CALL: _("`{name}` no longer reaches `{detail}`."),
        table.ROUTE: _("`{name}` no longer answers requests for `{detail}`."),
    }.get(row.kind, _("`{name}` no longer answers on the port {detail}."))
    return text.format(name=row.key, detail=row.detail)


def _connections(unchanged: Table, fixed: Table, finding: Finding) -> Iterator[str]:
    if not (affected := _under_other_policies(unchanged, fixed)):
        return
    old, new = unchanged.connections(affected), fixed.connections(affected)
    changes: dict[tuple[bool, Key, str], list[str]] = {}
    for (client, server, port), is_allowed in new.items():
        if old.get((client, server, port), is_allowed) != is_allowed and (client, server) not in finding.needs:
            changes.setdefault((is_allowed, server, port), []).append(client.name)
    for (is_allowed, server, port), clients in changes.items():
        text = (
            _("{clients} can now reach `{server}`.") if is_allowed else _("{clients} can no longer reach `{server}`.")
        )
        yield text.format(clients=listed(clients), server=f"{server.name}:{port}".rstrip(":"))


def _under_other_policies(unchanged: Table, fixed: Table) -> set[Key]:
    """Return the workloads to which NetworkPolicies may apply differently: a policy or their labels have changed."""
    graphs = old, new = unchanged.view.graph, fixed.view.graph
    if not unchanged.view.is_live or not (old.all("NetworkPolicy") or new.all("NetworkPolicy")):
        return set()
    found, changed = set(), {*changed_objects(old, new), *(new.objects.keys() - old.objects.keys())}
    for graph in graphs:
        for policy in (one for one in graph.all("NetworkPolicy") if key_of(one) in changed):
            found |= {key_of(graph.workload(pod)) for pod in graph.pods(policy)}
    return found | {key for key in fixed.workloads if key in changed or Key("Namespace", "", key.namespace) in changed}


def _permissions(unchanged: Table, fixed: Table, finding: Finding) -> Iterator[str]:
    for key in unchanged.bindings | fixed.bindings:
        if [*unchanged.permissions(key)] == [*fixed.permissions(key)] or _is_replaced(key, unchanged, fixed):
            continue
        needed = [one for owner, one in finding.needs if owner == key and isinstance(one, Attributes)]
        gained = [one for one in fixed.permissions(key) if not unchanged.may(key, one)]
        if gained := [one for one in gained if not any(_is_same_request(one, each) for each in needed)]:
            yield _("`{name}` may now also {requests}.").format(name=key, requests=_requests(gained))
        served = {"*", *(f"{one.group}/{one.plural}" for one in unchanged.view.resources)}
        every = unchanged.permissions(key)
        usable = (one for one in every if served & {one.group, one.resource, f"{one.group}/{one.resource}"})
        if lost := [one for one in usable if not fixed.may(key, one)]:
            yield _("`{name}` may no longer {requests}.").format(name=key, requests=_requests(lost))


def _is_replaced(key: Key, unchanged: Table, fixed: Table) -> bool:
    """Return whether a key is a workload that only one table has, or an account that is missing or that Pods use."""
    if key.kind == "ServiceAccount":
        users = (pod for one in (unchanged, fixed) for pod in one.view.graph.all("Pod", key.namespace))
        return key not in fixed.view.graph.objects or any(pod.spec.serviceAccountName == key.name for pod in users)
    return (key in unchanged.workloads) != (key in fixed.workloads)


def _is_same_request(granted: Attributes, needed: Attributes) -> bool:
    names = ("verb", "group", "resource", "subresource", "namespace")
    return all(getattr(granted, name) == getattr(needed, name) for name in names)


def _requests(requests: list[Attributes]) -> str:
    verbs: dict[str, dict[str, None]] = {}
    for one in requests:
        target = "/".join(filter(None, (one.path, one.resource, one.subresource, one.name)))
        verbs.setdefault(f"{target} -n {one.namespace}" if one.namespace else f"{target} -A", {})[one.verb] = None
    # Secrets come first, so that a long list that is cut still shows them.
    targets = sorted(verbs, key=lambda target: not target.startswith(("*", "secrets")))
    return listed(f"{','.join(verbs[target])} {target}" for target in targets)


def _removals(unchanged: Table, new: Graph, key: Key, finding: Finding, fix: Fix) -> Iterator[str]:
    """Yield what a fix takes from an object. The correction of the mistaken field itself is no removal."""
    if key not in new.objects:
        yield _("It deletes `{name}`.").format(name=key)
        return
    versions = _written(unchanged.view.graph.objects[key]), _written(new.objects[key])
    protections = {path: line for path, line in changed_protections(key.kind, *versions) if key.kind != "Secret"}
    for line in protections.values():
        yield _("It changes a security or availability setting of `{name}`: `{change}`.").format(name=key, change=line)
    yield from _weakened_probes(unchanged, key, *versions)
    changes = [one for one in changed_fields(*versions) if one[0] not in protections]
    added = {word for _path, _old, value in changes for word in _words(value)}
    for path, old, value in changes:
        is_inside = key == finding.key and bool(finding.field) and path.startswith(finding.field)
        if _COMMAND.search(path):
            is_inside = is_inside or (key == finding.key and finding.field.startswith(path))
            # One word that gives way to another is a corrected spelling.
            gone = set(_words(old)) - added
            is_removed = len(gone) > bool(is_inside and set(_words(value)) - set(_words(old)))
        elif path.startswith("spec.selector.") and not added:
            is_removed = True
        elif value is None:
            # A switch such as `paused` disappears when it is turned off.
            is_deleted = not is_inside or (path == finding.field and old is not True)
            is_removed = is_deleted and not set(_words(old)) <= added
        else:
            is_removed = fix.is_rollback and not is_inside and old is not None
        if is_removed and not _GENERATED.search(f"{path} {old}"):
            place = path.removeprefix("spec.template.spec.")
            shown = path if key.kind == "Secret" else f"{place}: {unchanged.view.mask.log(one_line(old))}"
            yield _("It removes `{field}` from `{name}`.").format(field=shown, name=key)


def _weakened_probes(table: Table, key: Key, old: object, new: object) -> Iterator[str]:
    """Yield a sentence for each probe that tests something else, unless a spelling or a declared port shows a typo."""
    for path, before, after in changed_fields(old, new, split=True):
        if not (found := _PROBE_TARGET.fullmatch(path)) or before is None or not field(new, found["probe"]):
            continue
        own = field(old, f"{found['container']}.ports", ())
        services = (one for pod in table.workloads.get(key, ())[:1] for one in table.view.services_of(pod))
        declared = {port.targetPort for one in services for port in one.spec.ports or ()}
        declared |= {value for one in own for value in (one.get("name", ""), one["containerPort"])}
        is_declared = path.endswith("port") and after in declared and before not in declared
        if after is None or not (is_declared or is_mistyped(before, after)):
            text = _("It changes what the `{probe}` of `{name}` tests, so that probe may no longer notice a failure.")
            yield text.format(probe=found["probe"].rpartition(".")[2], name=key)


def _words(value: Any) -> list[str]:
    if isinstance(value, dict | list):
        return [word for one in (value.values() if isinstance(value, dict) else value) for word in _words(one)]
    return [] if value is None else [word for word in re.split(r"[\s;&]+", str(value)) if word]
