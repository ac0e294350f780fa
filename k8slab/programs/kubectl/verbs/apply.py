"""kubectl apply: update objects to match their manifests, keeping the fields that others set."""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.errors import ApiError
from k8slab.kube.api.jsonpath import compact
from k8slab.kube.api.request import APPLY_PATCH, JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8slab.kube.rules import patch as patches
from k8slab.programs.kubectl import builder, goyaml
from k8slab.programs.kubectl.access import without_managed_fields
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.csaupgrade import annotation_to_keep, upgraded
from k8slab.programs.kubectl.deadline import Deadline
from k8slab.programs.kubectl.failure import CommandError, raise_all, with_source
from k8slab.programs.kubectl.flags import (
    DRY_RUN,
    FILES,
    PRINT,
    RECORD,
    SELECTOR,
    VALIDATE,
    boolean,
    integer,
    manager,
    period,
    several,
    text,
)
from k8slab.programs.kubectl.lastapplied import ANNOTATION, last_applied, with_annotation
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.printers import Printer
from k8slab.programs.kubectl.pruning import Pruning
from k8slab.programs.kubectl.verbs import edit
from k8slab.programs.kubectl.verbs.delete import check_cascade, erase, not_gone, remove, wait_gone
from k8slab.programs.kubectl.waiting import Steps

_MISSING = (
    "resource {name} is missing the {annotation} annotation which is required by kubectl apply. "
    "kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or "
    "kubectl apply. The missing annotation will be patched automatically."
)
_CONFLICT = """{message}
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts"""
_EVERYTHING = (
    "all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. "
    "If you did not mean to prune all resources, specify a label selector"
)
_DUMP = (
    "k8slab: this is a dump of another cluster. Applying it gives its objects new UIDs and its Nodes no machines. "
    "To make a lab from it, see Real clusters in the manual."
)
_NOT_FATAL = "{failure}. This is non-fatal and will be retried next time you apply. Error: {message}"
_RETRIES = 5
_BETWEEN_APPLIES = 20 * MILLISECOND
"""The duration of a migration's requests. Controllers act on the first apply meanwhile, as on a real cluster."""
_DEFAULT_MANAGER = "kubectl"
_ANNOTATION_MANAGER = "kubectl-last-applied"


def run(inv: Any) -> Steps[None]:
    """Apply each document of `-f`. A failure does not stop the remaining documents."""
    if inv.args:
        raise inv.usage_error(f"Unexpected args: [{' '.join(inv.args)}]")
    if not builder.has_files(inv):
        raise CommandError("must specify one of -f and -k")
    pruning = Pruning(inv) if inv.flags["prune"] else None
    _check(inv)
    infos, errors = builder.local(inv, validate=True)
    if not infos and not errors:
        raise CommandError("no objects passed to apply")
    applier = _Applier(inv)
    is_dump = applier.is_dump(infos)
    for info in infos:
        try:
            yield from applier.apply(info)
        except (ApiError, CommandError) as error:
            errors.append(error)
    if is_dump and errors:
        errors.append(CommandError(_DUMP))
    elif is_dump:
        inv.warn(_DUMP)
    raise_all(errors)
    applier.finish()
    if pruning:
        _prune(inv, pruning.left_over(applier.applied))


def _check(inv: Any) -> None:
    check_cascade(inv)
    if inv.flags["force-conflicts"] and not inv.flags["server-side"]:
        raise CommandError("--force-conflicts only works with --server-side")
    if inv.flags["server-side"] and inv.dry_run == "client":
        raise CommandError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
    if inv.flags["applyset"]:
        raise CommandError(
            not_simulated("k8slab: --applyset is not simulated: use --prune with -l and --prune-allowlist")
        )
    if inv.flags["selector"] and inv.flags["all"]:
        raise CommandError("cannot set --all and --selector at the same time")
    if inv.flags["prune"] and not inv.flags["selector"] and not inv.flags["all"]:
        raise CommandError(_EVERYTHING)
    if inv.flags["prune"] and inv.flags["server-side"]:
        raise CommandError("--prune is in alpha and doesn't currently work on objects created by server-side apply")


def _prune(inv: Any, infos: Iterable[Info]) -> None:
    """Delete the objects that are no longer in the manifests."""
    for info in infos:
        if inv.dry_run != "client":
            erase(inv, info)
        Printer(inv, "pruned").show(info.object)


class _Applier:
    def __init__(self, inv: Any) -> None:
        self.inv = inv
        self.printer = Printer(inv)
        self.validation = inv.validation
        self.deadline = Deadline(inv)
        self.structured: list[dict[str, Any]] = []
        self.applied: list[Info] = []
        """The applied objects, in their current state."""

    def is_dump(self, infos: list[Info]) -> bool:
        """Check whether the manifests are a listing with Nodes or owned objects that this cluster does not have."""
        for info in infos if len(infos) > 1 else ():
            metadata = info.object["metadata"]
            if metadata.get("uid") and (info.resource.kind == "Node" or metadata.get("ownerReferences")):
                with suppress(ApiError, CommandError):
                    live = self._current(info)
                    return live is None or live["metadata"].get("uid") != metadata["uid"]
        return False

    def apply(self, info: Info) -> Steps[None]:
        if info.object["metadata"].get("generateName") and not info.name:
            prefix = info.object["metadata"]["generateName"]
            raise CommandError(f"from {prefix}: cannot use generate name with apply")
        info.object = self.inv.recorded(info.object)
        if self.inv.flags["server-side"]:
            yield from self._server_side(info)
        else:
            yield from self._three_way(info)

    def finish(self) -> None:
        """Print the structured output at the end, as a List if there is more than one object."""
        if len(self.structured) == 1:
            self.printer.show(self.structured[0])
        elif self.structured:
            shown = self.structured
            if not self.inv.access.managed_fields:
                shown = [without_managed_fields(each) for each in shown]
            items = [_sorted(each) for each in shown]
            self.printer.show({"kind": "List", "apiVersion": "v1", "metadata": {}, "items": items}, typed=True)

    def _done(self, info: Info, obj: dict[str, Any], operation: str) -> None:
        self.applied.append(replace(info, object=obj))
        if self.printer.form in ("", "name"):
            self.printer.show(obj, operation)
        else:
            self.structured.append(obj)

    def _server_side(self, info: Info) -> Steps[None]:
        if not info.name:
            raise CommandError("resource name may not be empty")
        manager = self.inv.flags["field-manager"] if "field-manager" in self.inv.given else _DEFAULT_MANAGER
        try:
            stored = self._send_whole(info, info.object, manager, self.inv.flags["force-conflicts"])
        except ApiError as error:
            if error.reason == "Conflict":
                raise CommandError(_CONFLICT.format(message=error.message)) from None
            raise
        if self.inv.dry_run == "none":
            stored = yield from self._migrated(info, stored, manager)
        self._warn_of_deletion(stored)
        self._done(info, stored, "serverside-applied")

    def _send_whole(self, info: Info, obj: dict[str, Any], manager: str, force: bool = False) -> dict[str, Any]:
        options = self.inv.write_options() | {"field_manager": manager, "field_validation": self.validation}
        return self.inv.access.patch(info.resource, info.name, info.namespace, obj, APPLY_PATCH, force=force, **options)

    def _migrated(self, info: Info, stored: dict[str, Any], manager: str) -> Steps[dict[str, Any]]:
        """Move the fields of client-side apply to this manager, and return the object. A failure is only a warning."""
        failure = f"failed to migrate {ANNOTATION} for Server-Side Apply"
        try:
            # The API server keeps the annotation up to date only for the default manager.
            if manager == _DEFAULT_MANAGER and (annotation := annotation_to_keep(stored)):
                stored = self._send_whole(info, annotation, _ANNOTATION_MANAGER)
            entries = upgraded(stored["metadata"].get("managedFields") or [], manager)
            if entries is None:
                return stored
            failure = "server rejected managed fields migration to Server-Side Apply"
            patch = [
                {"op": "replace", "path": "/metadata/managedFields", "value": entries},
                {"op": "replace", "path": "/metadata/resourceVersion", "value": stored["metadata"]["resourceVersion"]},
            ]
            stored = self.inv.access.patch(info.resource, info.name, info.namespace, patch, JSON_PATCH)
            yield self.inv.pause(_BETWEEN_APPLIES)
            # The second apply removes the fields that the manifest no longer has, because the manager now owns them.
            failure = "failed to re-apply configuration after performing Server-Side Apply migration"
            return self._send_whole(info, info.object, manager, self.inv.flags["force-conflicts"])
        except ApiError as error:
            self.inv.warn(_NOT_FATAL.format(failure=failure, message=error.message))
            return stored

    def _warn_of_deletion(self, obj: dict[str, Any]) -> None:
        if obj["metadata"].get("deletionTimestamp"):
            name = obj["metadata"]["name"]
            self.inv.complain(f"Warning: Detected changes to resource {name} which is currently being deleted.")

    def _three_way(self, info: Info) -> Steps[None]:
        live = self._current(info)
        if live is None:
            self._create(info)
            return
        if last_applied(live) is None:
            self.inv.warn(_MISSING.format(name=f"{info.resource.plural}/{info.name}", annotation=ANNOTATION))
        if self.inv.dry_run == "client":
            patch = make_patch(info, live)
            stored = _patched(info, live, patch)
        else:
            patch, stored = yield from self._patch(info, live)
        self._warn_of_deletion(stored)
        self._done(info, stored, "configured" if patch else "unchanged")

    def _current(self, info: Info) -> dict[str, Any] | None:
        if not info.name:
            raise CommandError(
                f"error when retrieving current configuration of:\n{_where(info)}\nfrom server for: "
                f'"{info.source}": resource name may not be empty'
            )
        try:
            return self.inv.access.get(info.resource, info.name, info.namespace)
        except ApiError as error:
            if error.reason == "NotFound":
                return None
            verb = f"retrieving current configuration of:\n{_where(info)}\nfrom server for:"
            raise with_source(error, verb, info.source) from None

    def _create(self, info: Info) -> None:
        inv = self.inv
        obj = with_annotation(info.object)
        if inv.dry_run == "client":
            self._done(info, obj, "created")
            return
        try:
            stored = inv.access.create(
                info.resource, obj, info.namespace, field_validation=self.validation, **inv.write_options()
            )
        except ApiError as error:
            raise with_source(error, "creating", info.source) from None
        self._done(info, stored, "created")

    def _patch(self, info: Info, live: dict[str, Any]) -> Steps[tuple[dict[str, Any], dict[str, Any]]]:
        """Send the three-way patch, retrying on conflict. Return the patch and the stored object."""
        for attempt in range(_RETRIES):
            patch = make_patch(info, live)
            if not patch:
                return patch, live
            try:
                return patch, self._send(info, patch)
            except ApiError as error:
                if error.reason == "Conflict" and attempt + 1 < _RETRIES:
                    live = self.inv.access.get(info.resource, info.name, info.namespace)
                    continue
                # After the deadline, a deleted object could not be created again.
                if self.inv.flags["force"] and error.reason in ("Conflict", "Invalid") and not self.deadline.has_passed:
                    return patch, (yield from self._recreate(info))
                raise self._explained(error, info, patch) from None
        raise AssertionError("unreachable")

    def _send(self, info: Info, patch: dict[str, Any]) -> dict[str, Any]:
        kind = MERGE_PATCH if info.resource.custom else STRATEGIC_MERGE_PATCH
        return self.inv.access.patch(
            info.resource,
            info.name,
            info.namespace,
            patch,
            kind,
            self.inv.flags["subresource"],
            field_validation=self.validation,
            **self.inv.write_options(),
        )

    def _recreate(self, info: Info) -> Steps[dict[str, Any]]:
        uid = remove(self.inv, info)
        if self.inv.dry_run != "none":
            return info.object
        if (yield from wait_gone(self.inv, [(info, uid)], self.deadline)):
            raise_all(not_gone([info], self.deadline))
        self.deadline.restart()
        return self.inv.access.create(info.resource, with_annotation(info.object), info.namespace)

    def _explained(self, error: ApiError, info: Info, patch: dict[str, Any]) -> ApiError:
        inner = with_source(error, "patching", info.source)
        return with_source(inner, f"applying patch:\n{compact(patch)}\nto:\n{_where(info)}\nfor:", info.source)


def _sorted(value: Any) -> Any:
    """Return a value with the keys of all maps sorted. In a List, only the items' keys are sorted."""
    if isinstance(value, dict):
        return {key: _sorted(value[key]) for key in sorted(value)}
    return [_sorted(each) for each in value] if isinstance(value, list) else value


def make_patch(info: Info, live: dict[str, Any], annotated: bool = True) -> dict[str, Any]:
    """Compute the three-way patch from the last applied configuration, the new one and the live object.

    With `annotated`, the patch also updates the last-applied-configuration annotation.
    """
    original = last_applied(live) or {}
    modified = with_annotation(info.object) if annotated else _with_annotations(info.object)
    if info.resource.custom:
        return patches.merge_three_way(original, modified, live)
    return patches.three_way(original, modified, live, info.resource.cls)


def _patched(info: Info, live: dict[str, Any], patch: dict[str, Any]) -> dict[str, Any]:
    """Return the live object with the patch applied locally."""
    if info.resource.custom:
        return patches.merge_patch(live, patch)
    return patches.strategic_merge(live, patch, info.resource.cls)


def _with_annotations(obj: dict[str, Any]) -> dict[str, Any]:
    """Return the object with at least an empty annotations map, so that the patch keeps other clients' annotations."""
    metadata = obj.get("metadata") or {}
    return {**obj, "metadata": {**metadata, "annotations": metadata.get("annotations") or {}}}


def _where(info: Info) -> str:
    resource = info.resource
    version = f"{resource.group}/{resource.version}"
    return (
        f'Resource: "{version}, Resource={resource.plural}", GroupVersionKind: "{version}, Kind={resource.kind}"\n'
        f'Name: "{info.name}", Namespace: "{info.namespace or ""}"'
    )


def _view(inv: Any) -> None:
    infos, errors = builder.live(inv)
    for info in infos:
        applied = last_applied(info.object)
        if applied is None:
            errors.append(CommandError(f"no last-applied-configuration annotation found on resource: {info.name}"))
        elif inv.flags["output"] == "json":
            inv.print(json.dumps(applied, indent=2, sort_keys=True))
        else:
            inv.write(goyaml.dump(applied))
    raise_all(errors)


def _set(inv: Any) -> None:
    infos, errors = builder.local(inv)
    printer = Printer(inv, "configured")
    for info in infos:
        try:
            live = inv.access.get(info.resource, info.name, info.namespace)
            if last_applied(live) is None and not inv.flags["create-annotation"]:
                raise CommandError(
                    f"no last-applied-configuration annotation found on resource: {info.name}, to create the "
                    "annotation, run the command with --create-annotation"
                )
            annotations = with_annotation(info.object)["metadata"]["annotations"]
            patch = {"metadata": {"annotations": {ANNOTATION: annotations[ANNOTATION]}}}
            printer.show(inv.access.patch(info.resource, info.name, info.namespace, patch, MERGE_PATCH))
        except (ApiError, CommandError) as error:
            errors.append(error)
    raise_all(errors)


_SUBCOMMANDS = (
    Command(
        "edit-last-applied",
        edit.last_configuration,
        (*FILES, *PRINT, *VALIDATE, manager("kubectl-client-side-apply"), boolean("windows-line-endings")),
    ),
    Command("set-last-applied", _set, (*FILES[:1], *PRINT, *DRY_RUN, boolean("create-annotation"))),
    Command("view-last-applied", _view, (*FILES, *SELECTOR, boolean("all"), text("output", "o", default="yaml"))),
)

COMMAND = Command(
    "apply",
    run,
    (
        *FILES,
        *PRINT,
        *DRY_RUN,
        *SELECTOR,
        *VALIDATE,
        RECORD,
        manager("kubectl-client-side-apply"),
        boolean("all"),
        text("applyset"),
        text("cascade", default="background", implied="background"),
        boolean("force"),
        boolean("force-conflicts"),
        integer("grace-period", default=-1),
        boolean("openapi-patch", default=True),
        boolean("overwrite", default=True),
        boolean("prune"),
        several("prune-allowlist"),
        boolean("server-side"),
        text("subresource"),
        period("timeout"),
        boolean("wait"),
    ),
    commands=_SUBCOMMANDS,
)
