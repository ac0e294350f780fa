"""kubectl replace."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from k8slab.errors import ApiError
from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.deadline import Deadline
from k8slab.programs.kubectl.failure import CommandError, raise_all, with_source
from k8slab.programs.kubectl.flags import DRY_RUN, FILES, PRINT, VALIDATE, boolean, integer, manager, period, text
from k8slab.programs.kubectl.lastapplied import last_applied, with_annotation
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.printers import Printer
from k8slab.programs.kubectl.raw import raw_send
from k8slab.programs.kubectl.verbs.delete import not_gone, remove, wait_gone
from k8slab.programs.kubectl.waiting import Steps


def run(inv: Any) -> Steps[None]:
    """Replace the live objects with those of `-f`. With --force, delete and recreate them."""
    # Real kubectl reads TYPE NAME only for the deletion, and otherwise ignores the arguments.
    if inv.args and inv.flags["force"] and builder.has_files(inv):
        raise CommandError(builder.WITH_FILES)
    if inv.flags["raw"]:
        inv.write(raw_send(inv, "PUT", inv.flags["raw"]))
        return
    if not builder.has_files(inv):
        raise CommandError("must specify one of -f and -k")
    infos, errors = builder.local(inv, validate=True)
    if not infos and not errors:
        raise CommandError("no objects passed to replace")
    if inv.flags["force"]:
        deleted, deadline = _delete_all(inv, infos, errors), Deadline(inv)
        remaining = yield from wait_gone(inv, deleted, deadline)
        errors += not_gone(remaining, deadline)
        infos = [info for info in infos if info not in remaining]
    elif inv.dry_run != "client":
        infos, errors = builder.named(infos, errors, "replacing")
    printer = Printer(inv, "replaced")
    for info in infos:
        try:
            printer.show(_replace(inv, info))
        except ApiError as error:
            errors.append(with_source(error, "replacing", info.source))
    raise_all(errors)


def _replace(inv: Any, info: Info) -> dict[str, Any]:
    obj = with_annotation(info.object) if inv.flags["save-config"] or last_applied(info.object) else info.object
    options = {"field_validation": inv.validation, **inv.write_options()}
    if inv.dry_run == "client":
        return obj
    if inv.flags["force"]:
        return inv.access.create(info.resource, obj, info.namespace, **options)
    if not obj["metadata"].get("resourceVersion"):
        # The replacement takes the current version. A missing object is sent too, because a PUT creates some kinds.
        with suppress(ApiError):
            live = inv.access.get(info.resource, info.name, info.namespace)
            obj = {**obj, "metadata": {**obj["metadata"], "resourceVersion": live["metadata"]["resourceVersion"]}}
    return inv.access.update(info.resource, obj, info.namespace, inv.flags["subresource"], **options)


def _delete_all(inv: Any, infos: list[Info], errors: list[Exception]) -> list[tuple[Info, str]]:
    """Delete the objects that exist, and return them with their UIDs. A dry run returns none."""
    deleted = []
    for info in infos:
        try:
            if uid := _delete(inv, info):
                deleted.append((info, uid))
        except ApiError as error:
            if error.reason != "NotFound":
                errors.append(error)
    return deleted


def _delete(inv: Any, info: Info) -> str:
    """Delete an object for a forced replacement, printing `deleted` instead of `force deleted`."""
    force, inv.flags["force"] = inv.flags["force"], False
    try:
        return remove(inv, info)
    finally:
        inv.flags["force"] = force


COMMAND = Command(
    "replace",
    run,
    (
        *FILES,
        *PRINT,
        *DRY_RUN,
        *VALIDATE,
        manager("kubectl-replace"),
        text("cascade", default="background", implied="background"),
        boolean("force"),
        integer("grace-period", default=-1),
        text("raw"),
        boolean("save-config"),
        text("subresource"),
        period("timeout"),
        boolean("wait"),
    ),
)
