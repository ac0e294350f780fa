"""`kubectl run` with --attach, -i or --rm: attach to the Pod until it exits."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.errors import ApiError
from k8slab.programs.kubectl import duration
from k8slab.programs.kubectl.failure import INTERRUPTED, CommandError, StoppedWaiting
from k8slab.programs.kubectl.sessions import ENDED, phase
from k8slab.programs.kubectl.verbs.attach import attach
from k8slab.programs.kubectl.waiting import Steps
from k8slab.programs.kubectl.watching import LONGEST, Collector
from k8slab.programs.runtime.outcome import Interrupted

Pod = dict[str, Any]
MEANWHILE = 2 * SECOND


def check_flags(inv: Any) -> bool:
    """Return whether to attach to the Pod. Raises CommandError if the flags conflict."""
    flags = inv.flags
    if flags["tty"] and not flags["stdin"]:
        raise inv.usage_error("-i/--stdin is required for containers with -t/--tty=true")
    attached = bool(flags["attach"] if "attach" in inv.given else flags["stdin"])
    if inv.dry_run != "none" and (attached or flags["stdin"] or flags["tty"]):
        raise inv.usage_error(
            "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)"
        )
    if flags["rm"] and not attached:
        raise inv.usage_error("--rm should only be used for attached containers")
    return attached


def stay(inv: Any, pod: Pod) -> Steps[None]:
    """Attach to a new Pod, print its output, and exit with its exit code.

    A Pod that does not exit is kept even with --rm, because on a real cluster the user would inspect it from another
    terminal.
    """
    name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
    is_kept = not inv.flags["rm"]
    try:
        if (yield from _stay(inv, _Watched(inv, pod))):
            return
        is_kept = is_kept or inv.flags["restart"] != "Always"
        if is_kept:
            raise StoppedWaiting(
                "k8slab: the lab stopped waiting for the Pod to exit. It keeps running in the background. "
                f"To stop it, run `kubectl delete pod {name}`",
                INTERRUPTED,
            )
        raise StoppedWaiting(
            "k8slab: the lab stopped waiting for the Pod to exit. If it exits by itself, add --restart=Never",
            INTERRUPTED,
        )
    except (GeneratorExit, Interrupted):
        is_kept = True  # Ctrl-C kills kubectl before it can delete the Pod.
        raise
    finally:
        if not is_kept:
            inv.access.delete(inv.access.scheme.resource("pods"), name, namespace)
            inv.print(f'pod "{name}" deleted from {namespace} namespace')
            yield inv.until(_Watched(inv, pod).gone, MEANWHILE)  # the time a user takes to type the next command


def _stay(inv: Any, watched: _Watched) -> Steps[bool]:
    """Wait for the Pod and attach to it. Return False if the lab has stopped waiting for it to exit."""
    inv.flags.setdefault("container", "")
    timeout = duration.parse(inv.flags["pod-running-timeout"])
    if not (yield from watched.until(("Running", *ENDED), timeout)):
        raise CommandError("timed out waiting for the condition")
    pod = watched.pod()
    metadata = pod["metadata"]
    ends = inv.flags["restart"] != "Always"
    if phase(pod) in ENDED:
        inv.write(inv.access.logs(metadata["name"], metadata["namespace"], {}))
    elif not (yield from _attached(inv, pod, ends)):
        return False
    if ends:
        if not (yield from watched.until(ENDED, LONGEST)):
            return False
        _leave(watched.pod())
    return True


def _attached(inv: Any, pod: Pod, ends: bool) -> Steps[bool]:
    """Attach to a running Pod, or print its log if the container already exited. Return whether it exited."""
    metadata = pod["metadata"]
    try:
        return (yield from attach(inv, pod, to_end=ends))
    except CommandError as error:
        inv.complain(
            f"warning: couldn't attach to pod/{metadata['name']}, falling back to streaming logs: "
            f"{str(error).removeprefix('error: ')}"
        )
        inv.write(inv.access.logs(metadata["name"], metadata["namespace"], {}))
        return True


def _leave(pod: Pod) -> None:
    if phase(pod) != "Failed":
        return
    states = [each.get("state") or {} for each in (pod["status"].get("containerStatuses") or ())]
    ending: dict[str, Any] = next((state["terminated"] for state in states if state.get("terminated")), {})
    metadata = pod["metadata"]
    text = f"pod {metadata['namespace']}/{metadata['name']} terminated ({ending.get('reason', '')})"
    text = f"{text}\n{ending.get('message', '')}".rstrip("\n")
    raise CommandError(text, ending.get("exitCode") or 1, plain=True)


class _Watched:
    """A Pod that is fetched again whenever a watch reports a change."""

    def __init__(self, inv: Any, pod: Pod) -> None:
        self.inv = inv
        self.resource = inv.access.scheme.resource("pods")
        self.name, self.namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
        self._collector = Collector()
        self._wanted: tuple[str, ...] = ()

    def pod(self) -> Pod:
        """Get the Pod. Raises ApiError if it no longer exists."""
        return self.inv.access.get(self.resource, self.name, self.namespace)

    def gone(self) -> bool:
        """Return whether the Pod no longer exists."""
        try:
            self.pod()
        except ApiError:
            return True
        return False

    def until(self, phases: tuple[str, ...], timeout_us: int) -> Steps[bool]:
        """Wait until the Pod is in one of these phases, and return whether it is."""
        self._wanted = phases
        if phase(self.pod()) in phases:
            return True
        fields = f"metadata.name={self.name}"
        watch = self.inv.access.watch(self.resource, self._collector.receive, self.namespace, fields=fields)
        try:
            return bool((yield self.inv.until(self._reached, timeout_us)))
        finally:
            watch.stop()

    def _reached(self) -> bool:
        if not self._collector.events:
            return False
        self._collector.events.clear()
        return phase(self.pod()) in self._wanted
