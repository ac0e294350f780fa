"""Comparison of a candidate's cluster with the prepared one, for requirements such as "change nothing else"."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.kube.api.codec import to_dict

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: The kinds that cluster components write automatically.
_MAINTAINED = ("Event", "Lease", "Endpoints", "EndpointSlice", "IPAddress", "CertificateSigningRequest")
#: `kubectl rollout restart`, `kubectl debug` and the binding of a volume set these fields, which configure nothing.
_INCIDENTAL = ("kubectl.kubernetes.io/restartedAt", "ephemeralContainers", "claimRef")


class Key(NamedTuple):
    """The identity of an object. The namespace of a cluster-scoped object is ""."""

    kind: str
    namespace: str
    name: str


def changes(before: Lab, after: Lab) -> Iterator[tuple[Key, bool, bool]]:
    """Yield each object whose desired state differs, and whether it exists before and after.

    Objects that a controller manages are left out, and so are new Pods, which a candidate needs for testing.
    """
    old, new = _desired_states(before), _desired_states(after)
    for key in sorted(old.keys() | new.keys()):
        if old.get(key) != new.get(key) and (key in old or key.kind != "Pod"):
            yield key, key in old, key in new


def _desired_states(lab: Lab) -> dict[Key, Any]:
    snapshot, found = lab.cluster.snapshot(), {}
    for resource in lab.client.scheme.all_resources():
        if "watch" not in resource.verbs or resource.kind in _MAINTAINED:
            continue
        for one in map(to_dict, snapshot.list(f"{resource.plural}.{resource.group}".rstrip("."))):
            metadata = one["metadata"]
            if not metadata.get("ownerReferences") and not metadata.get("deletionTimestamp"):
                key = Key(resource.kind, metadata.get("namespace", ""), metadata["name"])
                found[key] = _without_incidental(one | {"metadata": metadata.get("labels"), "status": None})
    return found


def _without_incidental(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    kept = {name: _without_incidental(one) for name, one in value.items() if name not in _INCIDENTAL}
    # A restart leaves an empty map of annotations where there was none.
    return {name: one for name, one in kept.items() if one or name != "annotations"}
