"""How to make a what-if's change on a real cluster: the part of the manifest, and a command that was tried."""

from __future__ import annotations

import pickle
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.base.sim.deep_copy import twin
from k8slab.errors import K8sLabError
from k8slab.explain.analysis import commands
from k8slab.explain.what_if.change import Change
from k8slab.explain.what_if.origin import Origin
from k8slab.explain.what_if.override import Override
from k8slab.explain.what_if.paths import Item, Path, located, text_of, value_at, with_value
from k8slab.kube.api.codec import encode_yaml, to_dict
from k8slab.kube.api.request import MERGE_PATCH
from k8slab.programs.kubectl.verbs.patch import difference

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster


def change_of(cluster: Cluster, origin: Origin) -> Change:
    """Return the description of a change to the original cluster. The caller holds its lock."""
    changed = with_value(origin.manifest, origin.path, origin.value)
    path = located(origin.path, origin.manifest if origin.value is None else changed)
    field, key = text_of(path), origin.key
    metadata = {"name": key.name} | ({"namespace": key.namespace} if key.namespace not in ("", "default") else {})
    excerpt = {"apiVersion": origin.resource.api_version, "kind": key.kind, "metadata": metadata}
    part = _excerpt(changed, origin.path) or {}
    yaml = encode_yaml(excerpt | part | {"metadata": metadata | (part.get("metadata") or {})})
    command, is_immutable = _command(cluster, origin)
    if origin.value is None:
        yaml, sentence = "", _("Remove {field} from the manifest of {kind} {name}.")
    else:
        sentence = _("Put this into the manifest of {kind} {name}.")
    sentences = [sentence.format(field=field, kind=key.kind, name=key.name)]
    if is_immutable:
        sentences.append(
            _("An existing {kind} cannot get this value, so delete it and create it again.").format(kind=key.kind)
        )
    elif command:
        sentences.append(_("Or run the command."))
    return Change(origin.name, field, origin.value, " ".join(sentences), yaml, command)


def _excerpt(data: Any, path: Path) -> Any:
    """Return only what leads to a field. An item keeps its name, and one without a name stays whole."""
    if not path or (inner := value_at(data, path[:1])) is None:
        return None if path else data
    if not isinstance(path[0], Item):
        return {path[0]: _excerpt(inner, path[1:])}
    if isinstance(inner, dict) and "name" in inner:
        return [{"name": inner["name"]} | (_excerpt(inner, path[1:]) or {})]
    return [inner]


def _command(cluster: Cluster, origin: Origin) -> tuple[str, bool]:
    """Return a command that works on a copy of the cluster, and whether the API server refuses such an update."""
    stored = Override(cluster, origin, 0).stored()
    if stored is None or origin.path[0] == "status":
        return "", False
    before = to_dict(stored)
    try:
        patch, kind = difference(before, with_value(before, origin.path, origin.value), origin.resource)
        trial = twin(cluster)
    except (K8sLabError, TypeError, AttributeError, pickle.PicklingError):
        # The value has the wrong form, which the replay reports, or a user's controller cannot be copied.
        return "", False
    patch = _without_order(patch)
    if not patch:
        return "", False
    request = Override(trial, origin, 0).patch().replace(body=patch, content_type=kind)
    response = trial.gate.handle(request)
    if not response.is_success:
        return "", response.code == 422
    options = ["--type=merge"] if kind == MERGE_PATCH else []
    key = origin.key._replace(namespace="" if origin.key.namespace == "default" else origin.key.namespace)
    return commands.kubectl("patch", key, *options, "-p", commands.compact(patch)), False


def _without_order(patch: Any) -> Any:
    """Return a strategic merge patch without the order of its lists, which stays as it is."""
    if isinstance(patch, dict):
        return {name: _without_order(one) for name, one in patch.items() if not name.startswith("$setElementOrder/")}
    return [_without_order(one) for one in patch] if isinstance(patch, list) else patch
