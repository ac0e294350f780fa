"""kubectl delete, including the wait for the deleted objects to disappear."""

from __future__ import annotations

from functools import partial
from typing import Any

from k8slab.errors import ApiError
from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.deadline import Deadline, stored
from k8slab.programs.kubectl.failure import CommandError, StoppedWaiting, raise_all, with_source
from k8slab.programs.kubectl.flags import ALL_NAMESPACES, DRY_RUN, FILES, SELECTOR, boolean, integer, period, text
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.raw import raw_send
from k8slab.programs.kubectl.waiting import Steps
from k8slab.programs.kubectl.watching import Collector

_AT_ONCE = (
    "Immediate deletion does not wait for confirmation that the running resource has been terminated. "
    "The resource may continue to run on the cluster indefinitely."
)
_POLICIES = {
    "background": "Background",
    "true": "Background",
    "foreground": "Foreground",
    "orphan": "Orphan",
    "false": "Orphan",
}


def run(inv: Any) -> Steps[None]:
    """Delete the selected objects, print each, and wait until they are gone."""
    if inv.flags["raw"]:
        inv.write(raw_send(inv, "DELETE", inv.flags["raw"]))
        return
    _check(inv)
    infos, errors = _selected(inv)
    ignoring = inv.flags["ignore-not-found"] or bool(inv.flags["all"] or inv.flags["selector"])
    deleted: list[tuple[Info, str]] = []
    for info in infos:
        if inv.has_namespace and not inv.all_namespaces and not info.resource.namespaced:
            inv.warn("deleting cluster-scoped resources, not scoped to the provided namespace")
        try:
            uid = remove(inv, info)
            if inv.flags["wait"] and uid:
                deleted.append((info, uid))
        except ApiError as error:
            if not (ignoring and error.reason == "NotFound"):
                errors.append(with_source(error, "deleting", info.source))
    if not infos and not errors and not inv.flags["ignore-not-found"]:
        inv.print("No resources found")
    deadline = Deadline(inv)
    remaining = yield from wait_gone(inv, deleted, deadline)
    raise_all([*errors, *not_gone(remaining, deadline)])


def _check(inv: Any) -> None:
    flags = inv.flags
    if flags["output"] not in ("", "name"):
        raise CommandError(f"unexpected -o output mode: {flags['output']}. We only support '-o name'")
    if flags["all"] and (flags["selector"] or flags["field-selector"]):
        raise CommandError("setting 'all' parameter but found a non empty selector. ")
    if flags["grace-period"] >= 0 and flags["now"]:
        raise CommandError("--now and --grace-period cannot be specified together")
    if flags["grace-period"] > 0 and flags["force"]:
        raise CommandError("--force and --grace-period greater than 0 cannot be specified together")
    check_cascade(inv)
    if flags["force"] and inv.dry_run == "none":
        inv.warn(_AT_ONCE)


def check_cascade(inv: Any) -> None:
    """Raise CommandError if the value of `--cascade` is invalid."""
    given = inv.flags["cascade"]
    if given not in _POLICIES:
        raise CommandError(f'invalid cascade value ({given}). Must be "background", "foreground", or "orphan"')


def _selected(inv: Any) -> tuple[list[Info], list[Exception]]:
    if builder.has_files(inv):
        builder.refuse(inv.args)
        return builder.named(*builder.local(inv), "deleting")
    found: list[Info] = []
    errors: list[Exception] = []
    wanted = builder.targets(inv, inv.args)
    if not wanted:
        raise CommandError(builder.MUST_PROVIDE)
    for target in wanted:
        if target.name is not None:
            found.append(Info(target.resource, inv.namespace if target.resource.namespaced else None, target.name))
            continue
        try:
            found += _matching(inv, target.resource)
        except ApiError as error:
            errors.append(error)
    return found, errors


def _matching(inv: Any, resource: Any) -> list[Info]:
    where = None if inv.all_namespaces else inv.namespace
    objects = inv.access.list(resource, where, inv.flags["selector"], inv.flags["field-selector"])
    return [builder.info_of(resource, obj) for obj in objects]


def grace_period(inv: Any) -> int | None:
    """Return the grace period to request in seconds, or None for the object's own setting.

    A period of 0 without --force becomes 1, so that nothing is lost by accident.
    """
    given = inv.flags.get("grace-period", -1)
    if inv.flags.get("now"):
        return 1
    if given < 0:
        return 0 if inv.flags.get("force") else None
    return given if given or inv.flags.get("force") else 1


def remove(inv: Any, info: Info) -> str:
    """Delete one object, print it, and return its UID (empty for a dry run). Raises ApiError."""
    uid = erase(inv, info) if inv.dry_run != "client" else ""
    operation = "force deleted" if inv.flags.get("force") and grace_period(inv) == 0 else "deleted"
    if inv.flags.get("output") == "name":
        inv.print(info.label)
    else:
        kind, _, name = info.label.partition("/")
        where = f" from {info.namespace} namespace" if info.namespace else ""
        inv.print(f'{kind} "{name}" {operation}{where}{inv.dry_run_suffix}')
    return "" if inv.dry_run != "none" else uid


def erase(inv: Any, info: Info) -> str:
    """Send the delete request for one object according to the flags, and return its UID. Raises ApiError."""
    answer = inv.access.delete(
        info.resource,
        info.name,
        info.namespace,
        propagation_policy=_POLICIES[inv.flags.get("cascade") or "background"],
        grace_period_seconds=grace_period(inv),
        dry_run=inv.dry_run == "server",
    )
    return (answer.get("metadata") or {}).get("uid") or (answer.get("details") or {}).get("uid") or ""


def wait_gone(inv: Any, deleted: list[tuple[Info, str]], deadline: Deadline) -> Steps[list[Info]]:
    """Wait until the objects with these UIDs are gone, and return those that remain at the deadline."""
    remaining = []
    for info, uid in deleted:
        if gone(inv, info, uid):
            continue
        collector = Collector()
        watch = inv.access.watch(info.resource, collector.receive, info.namespace, fields=f"metadata.name={info.name}")
        try:
            # The object may disappear between the get and the watch, so every event triggers another get.
            if (
                yield from deadline.wait(
                    _Gone(inv, info, uid, collector), partial(_count_existing, deleted), _named(info)
                )
            ):
                deadline.restart()
            else:
                remaining.append(info)
        finally:
            watch.stop()
    return remaining


def _count_existing(deleted: list[tuple[Info, str]], server: Any) -> int:
    found = ((stored(server, info), uid) for info, uid in deleted)
    return sum(obj is not None and obj.metadata.uid == uid for obj, uid in found)


def timed_out(info: Info) -> CommandError:
    """Return kubectl's error for an object that it has waited for in vain."""
    return CommandError(f"timed out waiting for the condition on {info.resource.plural}/{info.name}")


def not_gone(remaining: list[Info], deadline: Deadline) -> list[CommandError]:
    """Return the errors for the objects that remain at the deadline: one from kubectl for each, or the lab's notice."""
    if deadline.is_from_flag or not remaining:
        return [timed_out(info) for info in remaining]
    names = ", ".join(f"{info.resource.plural}/{info.name}" for info in remaining)
    notice = f"k8slab: the lab stopped waiting for the deletion of {names}. To set another time limit, use --timeout"
    return [StoppedWaiting(notice)]


def _named(info: Info) -> dict[str, Any]:
    """Return an object with only its type and name. A command that names an object does not always read it."""
    version = f"{info.resource.group}/{info.resource.version}".lstrip("/")
    metadata = {"name": info.name, "namespace": info.namespace}
    return {"apiVersion": version, "kind": info.resource.kind, "metadata": metadata}


class _Gone:
    """A wait condition that checks for the object again after each watch event."""

    def __init__(self, inv: Any, info: Info, uid: str | None, collector: Collector) -> None:
        self.inv, self.info, self.uid, self.collector = inv, info, uid, collector
        self.seen = -1

    def __call__(self) -> bool:
        if len(self.collector.events) == self.seen:
            return False
        self.seen = len(self.collector.events)
        return gone(self.inv, self.info, self.uid)


def gone(inv: Any, info: Info, uid: str | None) -> bool:
    """Return whether the object no longer exists, or was replaced by another of the same name."""
    try:
        live = inv.access.get(info.resource, info.name, info.namespace)
    except ApiError as error:
        if error.reason in ("NotFound", "Forbidden"):
            return True
        raise
    return uid is not None and live["metadata"].get("uid") != uid


COMMAND = Command(
    "delete",
    run,
    (
        *FILES,
        *DRY_RUN,
        *SELECTOR,
        *ALL_NAMESPACES,
        text("output", "o"),
        boolean("all"),
        text("cascade", default="background", implied="background"),
        text("field-selector"),
        boolean("force"),
        integer("grace-period", default=-1),
        boolean("ignore-not-found"),
        boolean("interactive", "i"),
        boolean("now"),
        text("raw"),
        period("timeout"),
        boolean("wait", default=True),
    ),
)
