"""The objects of a release in the cluster: applying and deleting them, checking their owner, and waiting for them."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from k8slab.errors import ApiError
from k8slab.kube.api import documents
from k8slab.kube.api.request import APPLY_PATCH, MERGE_PATCH
from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.kube.rules.patch.diff import three_way
from k8slab.kube.rules.patch.merge import merge_three_way
from k8slab.programs.helm import readiness
from k8slab.programs.helm.errors import HelmError
from k8slab.programs.kubectl.access import Access
from k8slab.programs.kubectl.failure import is_lost
from k8slab.programs.kubectl.waiting import Steps, Until

_JSON_TYPES = {str: "string", bool: "bool", list: "array", dict: "object"}


class Target(NamedTuple):
    """An object of a release's manifest. `namespace` is empty for a cluster-scoped one."""

    resource: Resource
    namespace: str
    name: str
    body: dict[str, Any]

    @property
    def key(self) -> tuple[str, str, str]:
        """The object's identity, independent of its API version."""
        return self.resource.group_resource, self.namespace, self.name

    @property
    def is_kept(self) -> bool:
        """True if `helm.sh/resource-policy` protects the object from deletion."""
        return documents.map_at(self.body, "metadata", "annotations").get("helm.sh/resource-policy") == "keep"


def _items(body: Any) -> list[Any]:
    """Return the objects of a document, which may be a List."""
    items = documents.map_at(body).get("items")
    return items if isinstance(items, list) and str(body.get("kind")).endswith("List") else [body]


def _check_types(metadata: dict[str, Any], context: str) -> None:
    """Raise HelmError for metadata such as an unquoted number in a label, before any object is applied."""
    for field in ("name", "namespace", "labels", "annotations"):
        value, is_map = metadata.get(field), field in ("labels", "annotations")
        wanted = "map[string]string" if is_map and not isinstance(value, dict) else "string"
        for each in value.values() if is_map and wanted == "string" else (value,):
            if each is not None and (wanted != "string" or not isinstance(each, str)):
                found = _JSON_TYPES.get(type(each), "number")
                raise HelmError(
                    f'{context}unable to decode "": json: cannot unmarshal {found} into Go struct field '
                    f"ObjectMeta.metadata.{field} of type {wanted}"
                )


class Objects:
    """The objects of one release. Methods raise HelmError and ApiError."""

    def __init__(self, access: Access, name: str, namespace: str) -> None:
        self._access, self._namespace = access, namespace
        self._owner = {
            "labels": {"app.kubernetes.io/managed-by": "Helm"},
            "annotations": {"meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": namespace},
        }

    def targets(self, manifest: str, purpose: str, is_owned: bool = True) -> list[Target]:
        """Return the objects of a manifest. `purpose` is part of an error's message. Hooks and CRDs are not owned."""
        context = f"unable to build kubernetes objects {purpose}: " if purpose else ""
        return [self._target(each, context, is_owned) for body in documents.load_all(manifest) for each in _items(body)]

    def _target(self, body: Any, context: str, is_owned: bool) -> Target:
        metadata = documents.map_at(body, "metadata")
        for key in ("apiVersion", "kind"):
            if not isinstance(documents.map_at(body).get(key), str):
                raise HelmError(f'{context}error validating "": error validating data: {key} not set')
        _check_types(metadata, context)
        name, namespace = metadata.get("name") or "", metadata.get("namespace") or ""
        if not name:
            raise HelmError(f"{context}resource name may not be empty")
        try:
            resource = self._access.scheme.by_kind(body["apiVersion"], body["kind"])
        except NoMatch as error:
            raise HelmError(
                f'{context}resource mapping not found for name: "{name}" namespace: "{namespace}" from "": {error}\n'
                "ensure CRDs are installed first"
            ) from None
        owned = {part: documents.map_at(metadata, part) | marks for part, marks in self._owner.items() if is_owned}
        namespace = (namespace or self._namespace) if resource.namespaced else ""
        placed = {"namespace": namespace} if namespace else {}
        return Target(resource, namespace, name, body | {"metadata": metadata | owned | placed})

    def apply(self, target: Target, forces: bool = False) -> None:
        """Apply an object server-side. With `forces`, take over the fields that other managers own."""
        resource, namespace, name, body = target
        options: dict[str, Any] = {"field_manager": "helm", "field_validation": "Strict", "force": forces}
        try:
            self._access.patch(resource, name, namespace, body, APPLY_PATCH, **options)
        except ApiError as error:
            where = f"{namespace}/{name} {resource.group}/{resource.version}, Kind={resource.kind}"
            if error.reason == "Conflict":
                raise HelmError(f"conflict occurred while applying object {where}: {error.message}") from None
            raise HelmError(f"server-side apply failed for object {where}: {error.message}") from None

    def patch(self, target: Target, original: dict[str, Any]) -> None:
        """Apply an object client-side, as Helm 3 does. `original` is its form in the previous revision."""
        resource, namespace, name, body = target
        live = self._live(target)
        try:
            if live is None:
                self._access.create(resource, body, namespace, field_manager="helm")
            elif resource.untyped:
                patch = merge_three_way(original, body, original)
                self._access.patch(resource, name, namespace, patch, MERGE_PATCH, field_manager="helm")
            elif patch := three_way(original, body, live, resource.cls):
                self._access.patch(resource, name, namespace, patch, field_manager="helm")
        except ApiError as error:
            raise HelmError(f'cannot patch "{name}" with kind {resource.kind}: {error.message}') from None

    def wait(self, targets: list[Target], status_of: Callable[[Any], readiness.Status], timeout_us: int) -> Steps[None]:
        """Wait until each object is ready or has failed. Raises HelmError unless all are ready."""
        pending = list(targets)

        def is_unsettled(target: Target) -> bool:
            return status_of(self._live(target))[0] not in (readiness.CURRENT, readiness.FAILED)

        def are_settled() -> bool:
            # This runs after each event, so it reads one object until that one is settled.
            try:
                while pending and not is_unsettled(pending[-1]):
                    pending.pop()
                pending.extend([] if pending else filter(is_unsettled, targets))
            except ApiError as error:
                if not is_lost(error):
                    raise
                return False
            return not pending

        is_in_time = are_settled() or (yield Until(are_settled, timeout_us))
        problems = [
            f"resource {each.resource.kind}/{each.namespace}/{each.name} "
            f"{'still exists' if status_of is _is_gone else 'not ready'}. status: {status}, message: {message}"
            for each in targets
            for status, message in [status_of(self._live(each))]
            if status != readiness.CURRENT
        ]
        if problems:
            raise HelmError("\n".join(problems if is_in_time else [*problems, "context deadline exceeded"]))

    def wait_until_gone(self, targets: list[Target], timeout_us: int) -> Steps[None]:
        """Wait until deleted objects no longer exist."""
        return self.wait(targets, _is_gone, timeout_us)

    def _live(self, target: Target) -> dict[str, Any] | None:
        try:
            found: dict[str, Any] = self._access.get(target.resource, target.name, target.namespace)
        except ApiError as error:
            if error.reason != "NotFound":
                raise
            return None
        return found

    def delete(self, targets: list[Target]) -> None:
        """Delete those objects that exist."""
        for target in targets:
            if self._live(target):
                self._access.delete(target.resource, target.name, target.namespace, propagation_policy="Background")

    def check_owner(self, targets: list[Target], context: str) -> None:
        """Raise HelmError if one of the objects exists and does not belong to this release."""
        for target in targets:
            if (live := self._live(target)) and (problems := self._foreign(live["metadata"])):
                raise HelmError(
                    f'{context}: {target.resource.kind} "{target.name}" in namespace "{target.namespace}" exists and '
                    f"cannot be imported into the current release: invalid ownership metadata; {'; '.join(problems)}"
                )

    def _foreign(self, metadata: dict[str, Any]) -> list[str]:
        problems = []
        for part, marks in self._owner.items():
            for key, wanted in marks.items():
                found = (metadata.get(part) or {}).get(key)
                missing = f'missing key "{key}": must be set to "{wanted}"'
                wrong = f'key "{key}" must equal "{wanted}": current value is "{found}"'
                if found != wanted:
                    problems.append(f"{part[:-1]} validation error: {missing if found is None else wrong}")
        return problems


def _is_gone(live: dict[str, Any] | None) -> readiness.Status:
    return ("Terminating", "Resource scheduled for deletion") if live else (readiness.CURRENT, "")
