"""The registry strategy of custom objects: defaulting, pruning and validation according to their CRD.

Follows `apiextensions-apiserver/pkg/registry/customresource` (strategy.go, status_strategy.go, validator.go).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.errors import FieldError, forbidden
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.apiserver.crd.correlation import MISSING
from k8slab.kube.apiserver.crd.embedded import object_errors
from k8slab.kube.apiserver.crd.lists import duplicates
from k8slab.kube.apiserver.crd.paths import number_at
from k8slab.kube.apiserver.crd.structural import default, prune
from k8slab.kube.apiserver.crd.values import validate
from k8slab.kube.apiserver.crd.version import Version
from k8slab.kube.apiserver.registry.strategy import Strategy
from k8slab.kube.rules.validation import metadata, names

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

BLOCKING = frozenset({"Unsupported value", "Required value", "Too long", "Too many"})
UNCHECKED = (
    "some validation rules were not checked because the object was invalid; "
    "correct the existing errors to complete validation"
)
MAX_REPLICAS = 2**31 - 1


Converter = Callable[[Any, str], Any]
"""A function that converts an object to another apiVersion."""


def relabelled(obj: Any, api_version: str) -> Any:
    """Return the object with only its apiVersion changed (conversion strategy None)."""
    return obj.replace(apiVersion=api_version)


class Reader:
    """A converter from stored objects to a served version, with that version's schema defaults."""

    __slots__ = ("convert", "version")

    def __init__(self, version: Version, convert: Converter = relabelled) -> None:
        self.version = version
        self.convert = convert

    def __call__(self, obj: Any) -> Any:
        """Return the object in the served version. Raises ApiError if conversion fails."""
        version = self.version
        if obj.apiVersion != version.api_version:
            obj = self.convert(obj, version.api_version)
        return with_defaults(obj, version) if version.has_defaults else obj


class Writer:
    """A converter from any served version to the storage version."""

    __slots__ = ("api_version", "convert")

    def __init__(self, api_version: str, convert: Converter = relabelled) -> None:
        self.api_version = api_version
        self.convert = convert

    def __call__(self, obj: Any) -> Any:
        """Return the object in the storage version. Raises ApiError if conversion fails."""
        return obj if obj.apiVersion == self.api_version else self.convert(obj, self.api_version)


def with_defaults(obj: Any, version: Version) -> Any:
    """Return the object with the schema's defaults applied."""
    content = default(obj.content, version.schema)
    return obj if content == obj.content else obj.replace(content=content)


def pruned(obj: Any, version: Version) -> tuple[Any, list[str]]:
    """Return the object without unknown fields, and an `unknown field "x"` message for each."""
    content, unknown = prune(obj.content, version.schema, is_resource=True)
    problems = [f'unknown field "{path}"' for path in unknown]
    return (obj.replace(content=content) if unknown else obj), problems


class CustomStrategy(Strategy):
    """The registry strategy for one version of a custom resource."""

    counts_generations = True
    unconditional_update = False

    def __init__(self, version: Version, namespaced: bool) -> None:
        self.version = version
        self.namespaced = namespaced

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Drop the status if it has a subresource. Raises ApiError if the CRD is being deleted."""
        if self.version.terminating:
            why = "create not allowed while custom resource definition is terminating"
            raise forbidden(call.endpoint.group_resource, obj.metadata.name or "", why)
        return _without_status(obj) if self.version.has_status else obj

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the stored status if it has a subresource."""
        return _with_status(obj, old.content.get("status", MISSING)) if self.version.has_status else obj

    def prepare_status(self, obj: Any, old: Any, call: Context) -> Any:
        """Take only the status from the update, and keep the rest of the stored object."""
        kept = old.metadata.replace(managedFields=obj.metadata.managedFields)
        kept = old.replace(metadata=kept if kept != old.metadata else old.metadata)
        return _with_status(kept, obj.content.get("status", MISSING))

    def wanted_changed(self, obj: Any, old: Any) -> bool:
        """Return whether the desired state changed, ignoring metadata and any status that has a subresource."""
        if self.version.has_status:
            obj, old = _without_status(obj), _without_status(old)
        return obj.content != old.content

    def validate_create(self, obj: Any, call: Context) -> list[FieldError]:
        """Validate a new object's metadata, schema, list types and CEL rules."""
        errors: list[FieldError] = []
        metadata.object_meta_general(obj.metadata, self.namespaced, names.subdomain_name, errors)
        return errors + self._content_errors(obj, None, call)

    def validate_update(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Validate an update like a new object, but skip unchanged values."""
        errors: list[FieldError] = []
        metadata.object_meta_general(obj.metadata, self.namespaced, names.subdomain_name, errors)
        metadata.object_meta_update_general(obj.metadata, old.metadata, errors)
        return errors + self._content_errors(obj, old, call)

    def validate_status(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Check a changed status as any other update: against the whole schema."""
        return self.validate_update(obj, old, call)

    def _content_errors(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        schema = self.version.schema
        data = to_dict(obj)
        before = MISSING if old is None else to_dict(old)
        errors = validate(data, schema, before)
        errors += self._scale_errors(data)
        errors += object_errors(data, schema)
        errors += duplicates(data, schema)
        if not self.version.has_rules:
            return errors
        if any(each.type in BLOCKING or each.reason == "FieldValueTypeInvalid" for each in errors):
            return [*errors, FieldError.invalid("<nil>", None, UNCHECKED)]
        from k8slab.kube.apiserver.crd.rules import violations

        broken, tolerated = violations(data, schema, before)
        call.warn(*(str(each) for each in tolerated))
        return errors + broken

    def _scale_errors(self, data: dict[str, Any]) -> list[FieldError]:
        scale, errors = self.version.scale, []
        if scale is None:
            return []
        for path in (scale.specReplicasPath, scale.statusReplicasPath):
            found = number_at(data, path)
            if isinstance(found, str):
                errors.append(FieldError.invalid(path, 0, found))
            elif found is not None and found < 0:
                errors.append(FieldError.invalid(path, found, "should be a non-negative integer"))
            elif found is not None and found > MAX_REPLICAS:
                errors.append(FieldError.invalid(path, found, f"should be less than or equal to {MAX_REPLICAS}"))
        return errors

    def warnings(self, obj: Any, old: Any, call: Context) -> tuple[str, ...]:
        """Return no warnings. Those of custom resources come from their version and its rules."""
        return ()


def _without_status(obj: Any) -> Any:
    if "status" not in obj.content:
        return obj
    return obj.replace(content={name: value for name, value in obj.content.items() if name != "status"})


def _with_status(obj: Unstructured, status: Any) -> Any:
    if obj.content.get("status", MISSING) == status:
        return obj
    obj = _without_status(obj)
    return obj if status is MISSING else obj.replace(content=obj.content | {"status": status})
