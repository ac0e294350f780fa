"""Lookup of a policy binding's parameters (CollectParams in `plugin/policy/generic/policy_dispatcher.go`)."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.api.selector import from_label_selector
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes

NEEDS_NAMESPACE = "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources"
HAS_NO_NAMESPACE = "paramRef.namespace must not be provided for a cluster-scoped `paramKind`"
NONE_FOUND = "no params found for policy binding with `Deny` parameterNotFoundAction"


class UnknownKind(Exception):
    """A policy's `paramKind` is not served."""


class ParamsError(Exception):
    """A binding's parameters cannot be found. The message is the API server's."""


def params_for(attributes: Attributes, kind: Any, ref: Any) -> list[Any]:
    """Return the parameter objects with which to evaluate the policy, or `[None]` if it uses none.

    Raises UnknownKind, ParamsError.
    """
    if kind is None:
        return [None]
    server = attributes.call.server
    try:
        resource = server.scheme.by_kind(kind.apiVersion, kind.kind)
    except NoMatch:
        group, _, version = kind.apiVersion.rpartition("/")
        shown = f"{group}/{version}, Kind={kind.kind}"
        raise UnknownKind(f"failed to find resource referenced by paramKind: '{shown}'") from None
    if ref is None:
        return [None]
    endpoint = server.endpoint(resource.plural, resource.group, resource.version)
    namespace = _namespace(attributes, resource.namespaced, ref.namespace)
    if ref.name:
        kv = server.store.get(endpoint.key(namespace, ref.name))
        found = [] if kv is None else [kv.value]
    else:
        wanted = from_label_selector(ref.selector)
        stored = (kv.value for kv in server.store.range(endpoint.prefix_of(namespace)))
        found = [each for each in stored if wanted.matches(each.metadata.labels or {})]
    if not found and ref.parameterNotFoundAction == "Deny":
        raise ParamsError(NONE_FOUND)
    convert = endpoint.from_storage
    return [to_dict(each if convert is None else convert(each)) for each in found]


def _namespace(attributes: Attributes, namespaced: bool, wanted: str | None) -> str | None:
    if not namespaced:
        if wanted:
            raise ParamsError(HAS_NO_NAMESPACE)
        return None
    own = attributes.namespace if attributes.resource.namespaced else ""
    if not wanted and not own:
        raise ParamsError(NEEDS_NAMESPACE)
    return wanted or own
