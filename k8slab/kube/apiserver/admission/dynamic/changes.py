"""Mutations by policies and webhooks: decoding the mutated object, and reinvocation.

Follows `apiserver/pkg/admission/reinvocation.go` and `plugin/webhook/mutating` (dispatcher.go, reinvocationcontext.go).
"""

from __future__ import annotations

from typing import Any

from k8slab.errors import internal_error
from k8slab.kube.api.codec import DecodeError, convert, from_dict
from k8slab.kube.api.scheme import Resource
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.crd.strategy import pruned, with_defaults
from k8slab.kube.rules.defaults import set_defaults


class Reinvocation:
    """The reinvocation state of a request: which webhooks and policies must run again after a later mutation."""

    __slots__ = ("again", "eligible", "last", "repeating", "wanted")

    def __init__(self) -> None:
        self.repeating = False
        """Whether the second round is running."""
        self.wanted = False
        """Whether a second round is needed."""
        self.eligible: dict[str, list[Any]] = {}
        """For each plugin, the invoked webhooks or policies that allow reinvocation."""
        self.again: dict[str, list[Any]] = {}
        """For each plugin, the webhooks or policies that must be reinvoked."""
        self.last: dict[str, Any] = {}
        """For each plugin, the object after its last run."""

    def begin(self, plugin: str, obj: Any) -> None:
        """Start a plugin's run.

        In the second round, require reinvocation if the object has changed since its last run.
        """
        if self.repeating and plugin in self.last and self.last[plugin] != obj:
            self.require(plugin)

    def require(self, plugin: str) -> None:
        """Mark all of a plugin's eligible webhooks or policies for reinvocation."""
        self.again.setdefault(plugin, []).extend(self.eligible.pop(plugin, []))

    def skips(self, plugin: str, key: Any) -> bool:
        """Return whether a webhook or policy is skipped in the current round."""
        return self.repeating and key not in self.again.get(plugin, [])

    def note(self, plugin: str, key: Any, changed: bool, policy: str | None) -> None:
        """Record that a webhook or policy was invoked, and whether it changed the object."""
        if changed:
            self.require(plugin)
            self.wanted = True
        if policy == "IfNeeded":
            self.eligible.setdefault(plugin, []).append(key)

    def end(self, plugin: str, obj: Any) -> None:
        """Record the object at the end of a plugin's run."""
        self.last[plugin] = obj


def changed(attributes: Attributes, resource: Resource, data: dict[str, Any]) -> Any:
    """Decode mutated data into an object of the request's version, with defaults applied. Raises InternalError."""
    own = attributes.call.endpoint
    other = attributes.endpoint(resource)
    is_other = resource is not own.resource and attributes.obj.kind == own.kind
    try:
        if isinstance(attributes.obj, Unstructured):
            obj = from_dict(data, False, unstructured=True)
            version = other.strategy.version
            obj = with_defaults(pruned(obj, version)[0], version)
        else:
            cls = resource.cls if is_other else type(attributes.obj)
            obj = set_defaults(convert(data, cls, False))
    except DecodeError as error:
        raise internal_error(str(error)) from None
    if is_other:
        obj = obj if other.to_storage is None else other.to_storage(obj)
        obj = obj if own.from_storage is None else own.from_storage(obj)
    return obj
