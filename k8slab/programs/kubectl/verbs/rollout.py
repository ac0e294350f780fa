"""kubectl rollout: status, history, undo, restart, pause, resume."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from functools import partial
from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.request import JSON_PATCH, STRATEGIC_MERGE_PATCH
from k8slab.programs.kubectl import builder, tabular
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.deadline import Deadline, stored
from k8slab.programs.kubectl.describe.template import describe_template
from k8slab.programs.kubectl.describe.writer import Writer
from k8slab.programs.kubectl.failure import CommandError, StoppedWaiting, raise_all
from k8slab.programs.kubectl.flags import DRY_RUN, FILES, PRINT, SELECTOR, Flag, boolean, integer, manager, period
from k8slab.programs.kubectl.lastapplied import ANNOTATION as LAST_APPLIED
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.printers import Printer
from k8slab.programs.kubectl.revisions import CHANGE_CAUSE, Revision, history, pick, plain_template
from k8slab.programs.kubectl.statusviewer import rollout_message
from k8slab.programs.kubectl.waiting import Steps
from k8slab.programs.kubectl.watching import Collector

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
_KEPT = ("kubectl.kubernetes.io/last-applied-configuration", "deployment.kubernetes.io/revision",
         "deployment.kubernetes.io/revision-history", "deployment.kubernetes.io/desired-replicas",
         "deployment.kubernetes.io/max-replicas", "deprecated.deployment.rollback.to")  # fmt: skip


def _infos(inv: Any) -> list[Info]:
    if not inv.args and not builder.has_files(inv):
        raise CommandError("required resource not specified")
    infos, errors = builder.live(inv, allow_all=True)
    raise_all(errors)
    return infos


def _status(inv: Any) -> Steps[None]:
    infos = _infos(inv)
    if not infos:
        inv.complain("No resources found" + (f" in {inv.namespace} namespace." if not inv.all_namespaces else ""))
    for info in infos:
        yield from _follow_status(inv, info)


def _follow_status(inv: Any, info: Info) -> Steps[None]:
    collector = Collector()
    watch = inv.access.watch(info.resource, collector.receive, info.namespace, fields=f"metadata.name={info.name}")
    deadline, last = Deadline(inv), None
    try:
        while True:
            obj = inv.access.get(info.resource, info.name, info.namespace)
            seen = len(collector.events)
            if obj["metadata"].get("resourceVersion") != last:
                last = obj["metadata"].get("resourceVersion")
                text, done = rollout_message(obj, inv.flags["revision"])
                inv.print(text)
                if done or not inv.flags["watch"]:
                    return
            deadline.note(_state(obj))
            yield from _await_news(info, collector, seen, deadline)
    except ApiError as error:
        raise CommandError("object has been deleted") if error.reason == "NotFound" and last else error from None
    finally:
        watch.stop()


def _await_news(info: Info, collector: Collector, seen: int, deadline: Deadline) -> Steps[None]:
    if (yield from deadline.wait(lambda: len(collector.events) > seen, partial(_stored_state, info))):
        return
    if deadline.is_from_flag:
        raise CommandError("timed out waiting for the condition")
    raise StoppedWaiting(
        f"k8slab: the lab stopped waiting for the rollout of {info.label}. To set another time limit, use --timeout"
    )


def _state(obj: dict[str, Any]) -> Hashable:
    """Return how far a rollout is: the numbers in the workload's status, and the line or the error for them."""
    counts = frozenset((key, value) for key, value in (obj.get("status") or {}).items() if isinstance(value, int))
    try:
        return counts, rollout_message(obj)
    except CommandError as error:
        return counts, str(error)


def _stored_state(info: Info, server: Any) -> Hashable:
    obj = stored(server, info)
    return None if obj is None else _state(to_dict(obj))


def _history(inv: Any) -> None:
    wanted = inv.flags["revision"]
    if wanted < 0:
        raise CommandError(f"revision must be a positive integer: {wanted}")
    for info in _infos(inv):
        revisions = history(inv, info)
        if inv.flags["output"]:
            _show_revision_object(inv, info, revisions, wanted)
        elif wanted:
            found = next((each for each in revisions if each.number == wanted), None)
            if found is None:
                raise CommandError("unable to find the specified revision")
            inv.print(f"{info.label} with revision #{wanted}\n{_template_text(found, found.cause)}")
        else:
            inv.print(f"{info.label} \n{_table(revisions)}")


def _show_revision_object(inv: Any, info: Info, revisions: list[Revision], wanted: int) -> None:
    """Print revisions as objects: ReplicaSets for a Deployment, or else the workload with its old template."""
    printer = Printer(inv)
    for revision in revisions:
        if wanted in (0, revision.number):
            was = {**info.object, "spec": {**info.object["spec"], "template": revision.template}}
            printer.show(revision.source if info.resource.kind == "Deployment" else was)


def _table(revisions: list[Revision]) -> str:
    rows = [["REVISION", "CHANGE-CAUSE"], *([str(each.number), each.cause or "<none>"] for each in revisions)]
    return tabular.table(rows, 0, 2) if revisions else "No rollout history found."


def _template_text(revision: Revision, cause: str = "") -> str:
    """Describe a revision's Pod template, with the change cause as one of its annotations."""
    template = revision.template
    if cause:
        metadata = template.get("metadata") or {}
        annotations = {**(metadata.get("annotations") or {}), CHANGE_CAUSE: cause}
        template = {**template, "metadata": {**metadata, "annotations": annotations}}
    writer = Writer()
    describe_template(writer, template)
    # kubectl writes this text without aligning its columns.
    return writer.raw()


def _undo(inv: Any) -> None:
    wanted = inv.flags["to-revision"]
    if wanted < 0:
        raise CommandError(f"revision must be a positive integer: {wanted}")
    printer = Printer(inv)
    errors: list[Exception] = []
    for info in _infos(inv):
        try:
            _undo_one(inv, info, wanted, printer)
        except (ApiError, CommandError) as error:
            errors.append(error)
    raise_all(errors)


def _warn_of_apply(inv: Any, info: Info) -> None:
    if LAST_APPLIED in (info.object["metadata"].get("annotations") or {}):
        inv.warn(
            f"resource {info.resource.plural}/{info.name} was previously managed with 'kubectl apply'. Rolling back "
            f"will not update the {LAST_APPLIED} annotation, which may cause unexpected behavior on future "
            "'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead."
        )


def _undo_one(inv: Any, info: Info, wanted: int, printer: Printer) -> None:
    _warn_of_apply(inv, info)
    revision = pick(history(inv, info, "rollbacker"), wanted, info)
    template = plain_template(revision.template)
    if inv.dry_run == "client":
        intent = "" if info.resource.kind == "Deployment" else "will roll back to "
        inv.print(f"{info.label} {intent}{_template_text(revision)}{inv.dry_run_suffix}")
        return
    if info.object["spec"].get("paused"):
        raise CommandError(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"
        )
    if template == plain_template(info.object["spec"]["template"]):
        printer.show(info.object, f"skipped rollback (current template already matches revision {wanted})")
        return
    dry_run = inv.dry_run == "server"
    patch: Any
    if info.resource.kind == "Deployment":
        patch, kind = _deployment_patch(info, revision, template), JSON_PATCH
    else:
        patch, kind = revision.source.get("data") or {}, STRATEGIC_MERGE_PATCH
    try:
        inv.access.patch(info.resource, info.name, info.namespace, patch, kind, dry_run=dry_run)
    except ApiError as error:
        raise CommandError(f"failed restoring revision {wanted}: {error.message}") from None
    printer.show(info.object, "rolled back")


def _deployment_patch(info: Info, revision: Revision, template: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the patch that restores an old ReplicaSet's template and annotations, keeping the Deployment's own
    annotations.
    """
    own = info.object["metadata"].get("annotations") or {}
    old = revision.source["metadata"].get("annotations") or {}
    annotations = {key: value for key, value in own.items() if key in _KEPT}
    annotations |= {key: value for key, value in old.items() if key not in _KEPT}
    return [
        {"op": "replace", "path": "/spec/template", "value": template},
        {"op": "replace", "path": "/metadata/annotations", "value": annotations},
    ]


def _patching(operation: str, make: Callable[[Any, Info], dict[str, Any]]) -> Callable[[Any], None]:
    def run(inv: Any) -> None:
        printer = Printer(inv, operation)
        errors: list[Exception] = []
        infos = _infos(inv)
        if not infos:
            inv.complain(f"No resources found in {inv.namespace} namespace.")
        for info in infos:
            try:
                patch = make(inv, info)
                options = {"field_manager": inv.flags["field-manager"]}
                stored = inv.access.patch(
                    info.resource, info.name, info.namespace, patch, STRATEGIC_MERGE_PATCH, **options
                )
                printer.show(stored)
            except (ApiError, CommandError) as error:
                errors.append(error)
        raise_all(errors)

    return run


def _restart(inv: Any, info: Info) -> dict[str, Any]:
    if info.resource.kind not in ("Deployment", "DaemonSet", "StatefulSet"):
        raise CommandError(f'{info.resource.group_resource} "{info.name}" restarting is not supported')
    if (info.object.get("spec") or {}).get("paused"):
        raise CommandError(
            f'{info.resource.group_resource} "{info.name}" can\'t restart paused deployment (run rollout resume first)'
        )
    annotations = {RESTARTED_AT: inv.session.clock.rfc3339()}
    return {"spec": {"template": {"metadata": {"annotations": annotations}}}}


def _pause(inv: Any, info: Info) -> dict[str, Any]:
    return _set_paused(info, True, "pausing", "already")


def _resume(inv: Any, info: Info) -> dict[str, Any]:
    return _set_paused(info, None, "resuming", "not")


def _set_paused(info: Info, value: bool | None, doing: str, word: str) -> dict[str, Any]:
    name = f'{info.resource.group_resource} "{info.name}"'
    if info.resource.kind != "Deployment":
        raise CommandError(f"{name} {doing} is not supported")
    if bool(info.object["spec"].get("paused")) == bool(value):
        raise CommandError(f"{name} is {word} paused")
    return {"spec": {"paused": value}}


def _command(name: str, run: Any, flags: tuple[Flag, ...], printing: bool = True) -> Command:
    common = (*FILES, *SELECTOR, *(PRINT if printing else ()))
    return Command(name, run, (*common, *flags))


_MANAGER = (manager("kubectl-rollout"),)
COMMAND = Command(
    "rollout",
    commands=(
        _command("history", _history, (integer("revision"),)),
        _command("pause", _patching("paused", _pause), _MANAGER),
        _command("restart", _patching("restarted", _restart), _MANAGER),
        _command("resume", _patching("resumed", _resume), _MANAGER),
        _command(
            "status",
            _status,
            (integer("revision"), period("timeout"), boolean("watch", "w", default=True)),
            printing=False,
        ),
        _command("undo", _undo, (*DRY_RUN, integer("to-revision"))),
    ),
)
