"""kubectl cordon, uncordon and drain. Follows k8s.io/kubectl/pkg/drain."""

from __future__ import annotations

from collections.abc import Hashable
from functools import partial
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.errors import ApiError, aggregate
from k8slab.kube.api import timestamps
from k8slab.kube.api.request import STRATEGIC_MERGE_PATCH
from k8slab.programs.kubectl import builder, duration
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.deadline import CELL_TIMEOUT, Deadline
from k8slab.programs.kubectl.failure import CommandError, Exit, StoppedWaiting, raise_all
from k8slab.programs.kubectl.flags import DRY_RUN, SELECTOR, boolean, integer, period, text
from k8slab.programs.kubectl.manifests import Info
from k8slab.programs.kubectl.verbs.delete import gone
from k8slab.programs.kubectl.waiting import Steps, is_live

_DAEMON = "DaemonSet-managed Pods"
_LOCAL = "Pods with local storage"
_BARE = "Pods that declare no controller"
_MIRROR = "kubernetes.io/config.mirror"
_RETRY = 5 * SECOND


def _cordon(inv: Any) -> None:
    _set_all(inv, True)


def _uncordon(inv: Any) -> None:
    _set_all(inv, False)


def _nodes(inv: Any) -> tuple[list[Info], list[Exception]]:
    if inv.args and inv.flags["selector"]:
        raise inv.usage_error("error: cannot specify both a node name and a --selector option")
    if not inv.args and not inv.flags["selector"]:
        raise inv.usage_error(f"USAGE: {inv.command.name} NODE [flags]")
    words = inv.args if any("/" in word for word in inv.args) else ["nodes", *inv.args]
    return builder.live(inv, words)


def _set_all(inv: Any, unschedulable: bool) -> None:
    infos, errors = _nodes(inv)
    raise_all(errors)
    for info in infos:
        _set(inv, info, unschedulable)


def _set(inv: Any, info: Info, unschedulable: bool) -> None:
    word = "cordoned" if unschedulable else "uncordoned"
    if bool((info.object.get("spec") or {}).get("unschedulable")) == unschedulable:
        inv.print(f"{info.label} already {word}{inv.dry_run_suffix}")
        return
    if inv.dry_run != "client":
        patch = {"spec": {"unschedulable": True if unschedulable else None}}
        dry_run = inv.dry_run == "server"
        inv.access.patch(info.resource, info.name, None, patch, STRATEGIC_MERGE_PATCH, dry_run=dry_run)
    inv.print(f"{info.label} {word}{inv.dry_run_suffix}")


def _drain(inv: Any) -> Steps[None]:
    infos, errors = _nodes(inv)
    raise_all(errors)
    for info in infos:
        _set(inv, info, True)
    pending = [info.name for info in infos]
    failures: list[str] = []
    for info in infos:
        try:
            yield from _Drain(inv, info.name).run()
            pending.remove(info.name)
            inv.print(f"{info.label} drained{inv.dry_run_suffix}")
        except StoppedWaiting:
            raise  # Real kubectl would still wait for this node, so it would not go on to the next one.
        except (CommandError, _Refused) as error:
            lines = error.lines if isinstance(error, _Refused) else [error.text]
            shown = aggregate(lines)
            inv.complain(f'error: unable to drain node "{info.name}" due to error: {shown}, continuing command...')
            failures += lines
    if pending:
        inv.complain("There are pending nodes to be drained:\n" + "\n".join(f" {name}" for name in pending))
        for line in failures:
            inv.complain(line if len(failures) > 1 or len(infos) == 1 else f"error: {line}")
        raise Exit(1)


class _Refused(Exception):
    def __init__(self, lines: list[str]) -> None:
        super().__init__("; ".join(lines))
        self.lines = lines


class _Verdict(NamedTuple):
    """The decision about one Pod. An error stops the drain of the node."""

    evict: bool
    error: str = ""
    warning: str = ""


class _Eviction:
    """The state of one Pod's eviction: whether it was accepted, and the time of the next step (None if finished)."""

    def __init__(self, pod: dict[str, Any]) -> None:
        self.pod = pod
        self.asked = self.accepted = False
        self.next_at: int | None = 0
        self.error = ""

    def fail(self, text: str) -> None:
        """Give up on the eviction with an error."""
        self.error, self.next_at = text, None


class _Drain:
    """The drain of one node."""

    def __init__(self, inv: Any, node: str) -> None:
        self.inv, self.node = inv, node
        self._limit: Deadline | None = None
        """The lab's own time limit, for a drain without `--timeout` that no user can interrupt."""

    def run(self) -> Steps[None]:
        verdicts = self._verdicts()
        if errors := _grouped(verdicts, "error"):
            raise _Refused([f"cannot delete {line}" for line in sorted(errors, key=_rank)])
        if warnings := _grouped(verdicts, "warning"):
            self.inv.warn("; ".join(warnings))
        yield from self._evict([pod for pod, verdict in verdicts if verdict.evict])

    def _verdicts(self) -> list[tuple[dict[str, Any], _Verdict]]:
        return [(pod, self._verdict(pod)) for pod in self._pods()]

    def _pods(self) -> list[dict[str, Any]]:
        inv = self.inv
        resource = inv.access.scheme.resource("pods")
        return inv.access.list(resource, None, inv.flags["pod-selector"], f"spec.nodeName={self.node}")

    def _verdict(self, pod: dict[str, Any]) -> _Verdict:
        """Decide whether to evict the Pod."""
        flags, metadata = self.inv.flags, pod["metadata"]
        if _MIRROR in (metadata.get("annotations") or {}) or self._is_overdue(metadata):
            return _Verdict(False)
        if (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed"):
            return _Verdict(True)
        owner = _controller(pod)
        if owner and (owner.get("apiVersion"), owner.get("kind")) == ("apps/v1", "DaemonSet"):
            verdict = self._daemon_verdict(owner["name"], metadata["namespace"])
            if not verdict.evict:
                return verdict
        if _has_local_storage(pod) and not flags["delete-emptydir-data"]:
            return _Verdict(False, error=f"{_LOCAL} (use --delete-emptydir-data to override)")
        if owner:
            return _Verdict(True)
        if flags["force"]:
            return _Verdict(True, warning=f"deleting {_BARE}")
        return _Verdict(False, error=f"{_BARE} (use --force to override)")

    def _is_overdue(self, metadata: dict[str, Any]) -> bool:
        """Return whether a Pod should have been gone for longer than --skip-wait-for-delete-timeout."""
        seconds, deleted = self.inv.flags["skip-wait-for-delete-timeout"], metadata.get("deletionTimestamp")
        if not deleted or (seconds or 0) <= 0:
            return False
        return bool((self.inv.session.clock.unix_us - timestamps.parse(deleted)) // SECOND > seconds)

    def _daemon_verdict(self, name: str, namespace: str) -> _Verdict:
        inv = self.inv
        try:
            inv.access.get(inv.access.scheme.resource("daemonsets.apps"), name, namespace)
        except ApiError as error:
            is_forced = error.reason == "NotFound" and inv.flags["force"]
            return _Verdict(True) if is_forced else _Verdict(False, error=error.message)
        if inv.flags["ignore-daemonsets"]:
            return _Verdict(False, warning=f"ignoring {_DAEMON}")
        return _Verdict(False, error=f"{_DAEMON} (use --ignore-daemonsets to ignore)")

    def _evict(self, pods: list[dict[str, Any]]) -> Steps[None]:
        inv = self.inv
        timeout = duration.parse(inv.flags["timeout"])
        if not timeout and not is_live(inv):
            periods = [pod["spec"].get("terminationGracePeriodSeconds") or 0 for pod in pods]
            self._limit = Deadline(inv, CELL_TIMEOUT + max([inv.flags["grace-period"], 0, *periods]) * SECOND)
        deadline = inv.session.clock.now + timeout if timeout else None
        for pod in pods:
            name = f"{pod['metadata']['namespace']}/{pod['metadata']['name']}"
            verb = "deleting" if inv.flags["disable-eviction"] else "evicting"
            inv.print(f"{verb} pod {name}{inv.dry_run_suffix}")
        if inv.dry_run != "client":
            yield from self._carry_out([_Eviction(pod) for pod in pods], deadline)

    def _carry_out(self, evictions: list[_Eviction], deadline: int | None) -> Steps[None]:
        """Run all evictions concurrently, so that a blocked one does not delay the others."""
        clock = self.inv.session.clock
        while True:
            for each in evictions:
                if each.next_at is not None and each.next_at <= clock.now:
                    self._go_on(each, deadline)
            times = [each.next_at for each in evictions if each.next_at is not None]
            if not times:
                break
            if self._limit is not None:
                self._check_limit(self._limit, evictions)
            yield self.inv.pause(max(min(times) - clock.now, 0))
        errors = [each.error for each in evictions if each.error]
        if errors:
            self._tell_failures(errors)
            raise _Refused(errors)

    def _check_limit(self, limit: Deadline, evictions: list[_Eviction]) -> None:
        """Raise StoppedWaiting if the remaining evictions are not expected to make progress."""
        pending = [each for each in evictions if each.next_at is not None]
        refused = [each for each in pending if not each.accepted]
        if any(each.next_at != self.inv.session.clock.now + _RETRY for each in refused):
            return  # A budget may have changed since the last attempt, and the forecast finds only later changes.
        pods = [each.pod["metadata"] for each in pending]
        blocked = {each.pod["metadata"]["namespace"] for each in refused}
        if limit.is_reached(partial(_state, pods, blocked)):
            for each in evictions:
                if each.error:
                    self.inv.complain(each.error)
            names = ", ".join(f"{pod['namespace']}/{pod['name']}" for pod in pods)
            raise StoppedWaiting(
                f"k8slab: the lab stopped waiting for the eviction of {names} from node/{self.node}. "
                "To set another time limit, use --timeout"
            )

    def _go_on(self, eviction: _Eviction, deadline: int | None) -> None:
        now, metadata = self.inv.session.clock.now, eviction.pod["metadata"]
        about = f'error when evicting pods/"{metadata["name"]}" -n "{metadata["namespace"]}"'
        late = deadline is not None and now >= deadline
        if eviction.accepted:
            self._look(eviction, late)
            return
        if eviction.asked:
            self.inv.print(f"evicting pod {metadata['namespace']}/{metadata['name']}")
        if late:
            eviction.fail(f"{about}: global timeout reached: {self.inv.flags['timeout']}")
        else:
            self._ask(eviction, about)

    def _ask(self, eviction: _Eviction, about: str) -> None:
        """Try to evict the Pod. A PodDisruptionBudget may reject the request for now."""
        now = self.inv.session.clock.now
        eviction.asked = True
        try:
            self._request(eviction.pod)
            eviction.accepted = True
            eviction.next_at = now if self.inv.dry_run == "none" else None
        except ApiError as error:
            if error.reason == "NotFound":
                eviction.next_at = None
            elif error.reason == "TooManyRequests":
                self.inv.complain(f"{about} (will retry after 5s): {error.message}")
                eviction.next_at = now + _RETRY
            else:
                eviction.fail(f"{about}: {error.message}")

    def _look(self, eviction: _Eviction, late: bool) -> None:
        """Check whether an evicted Pod is gone."""
        inv, metadata = self.inv, eviction.pod["metadata"]
        info = Info(inv.access.scheme.resource("pods"), metadata["namespace"], metadata["name"])
        if gone(inv, info, metadata["uid"]):
            inv.print(f"pod/{metadata['name']} {'deleted' if inv.flags['disable-eviction'] else 'evicted'}")
            eviction.next_at = None
        elif inv.flags["skip-wait-for-delete-timeout"] and self._is_overdue(
            inv.access.get(info.resource, info.name, info.namespace)["metadata"]
        ):
            eviction.next_at = None
        elif late:
            place = f'pod "{info.name}" in namespace "{info.namespace}"'
            eviction.fail(f"error when waiting for {place} to terminate: context deadline exceeded")
        else:
            eviction.next_at = inv.session.clock.now + SECOND

    def _tell_failures(self, errors: list[str]) -> None:
        pending = [pod["metadata"]["name"] for pod, verdict in self._verdicts() if verdict.evict]
        if pending:
            self.inv.complain(
                f'There are pending pods in node "{self.node}" when an error occurred: {aggregate(errors)}'
            )
        for name in pending:
            self.inv.complain(f"pod/{name}")

    def _request(self, pod: dict[str, Any]) -> None:
        inv, metadata = self.inv, pod["metadata"]
        period_seconds = inv.flags["grace-period"]
        if not inv.flags["disable-eviction"]:
            inv.access.evict(pod, period_seconds, inv.dry_run == "server")
            return
        options: dict[str, Any] = {"grace_period_seconds": period_seconds} if period_seconds >= 0 else {}
        resource = inv.access.scheme.resource("pods")
        dry_run = inv.dry_run == "server"
        inv.access.delete(
            resource, metadata["name"], metadata["namespace"], metadata["uid"], dry_run=dry_run, **options
        )


def _state(pods: list[dict[str, Any]], blocked: set[str], server: Any) -> Hashable:
    """Return what a drain waits for: its Pods' phases, and the budgets that refuse evictions in some namespaces."""
    uids = {pod["uid"] for pod in pods}
    phases = [(pod.metadata.uid, pod.status.phase) for pod in server.peek_all("pods") if pod.metadata.uid in uids]
    refusing = [
        budget.metadata.uid
        for budget in server.peek_all("poddisruptionbudgets", group="policy")
        if budget.metadata.namespace in blocked and not (budget.status and budget.status.disruptionsAllowed)
    ]
    return frozenset(phases), frozenset(refusing)


def _grouped(verdicts: list[tuple[dict[str, Any], _Verdict]], field: str) -> list[str]:
    """Return one line for each distinct error or warning, with the Pods that it is about."""
    names: dict[str, list[str]] = {}
    for pod, verdict in verdicts:
        if reason := getattr(verdict, field):
            names.setdefault(reason, []).append(f"{pod['metadata']['namespace']}/{pod['metadata']['name']}")
    return [f"{reason}: {', '.join(pods)}" for reason, pods in names.items()]


def _rank(error: str) -> int:
    """Return a fixed sort rank for an error. The real command lists errors in no particular order."""
    return next(index for index, what in enumerate((_LOCAL, _DAEMON, _BARE, "")) if error.startswith(what))


def _controller(pod: dict[str, Any]) -> dict[str, Any] | None:
    return next((owner for owner in pod["metadata"].get("ownerReferences") or () if owner.get("controller")), None)


def _has_local_storage(pod: dict[str, Any]) -> bool:
    return any("emptyDir" in volume for volume in (pod.get("spec") or {}).get("volumes") or ())


CORDON = Command("cordon", _cordon, (*DRY_RUN, *SELECTOR))
UNCORDON = Command("uncordon", _uncordon, (*DRY_RUN, *SELECTOR))
COMMAND = Command(
    "drain",
    _drain,
    (
        *DRY_RUN,
        *SELECTOR,
        integer("chunk-size", default=500),
        boolean("delete-emptydir-data"),
        boolean("disable-eviction"),
        boolean("force"),
        integer("grace-period", default=-1),
        boolean("ignore-daemonsets"),
        text("pod-selector"),
        integer("skip-wait-for-delete-timeout"),
        period("timeout"),
    ),
)
