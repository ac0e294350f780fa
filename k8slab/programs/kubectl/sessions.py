"""The exec and attach sessions of the notebook's kubectl, which run while virtual time advances."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import report
from k8slab.errors import ApiError
from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import Flag, boolean, text
from k8slab.programs.kubectl.verbs.logs import preference, selected_pods
from k8slab.programs.kubectl.waiting import Steps, is_live
from k8slab.programs.kubectl.watching import LONGEST, QUIET
from k8slab.programs.runtime.outcome import Interrupted
from k8slab.programs.shell.endless import endless

Pod = dict[str, Any]
STREAMS: tuple[Flag, ...] = (
    text("container", "c"),
    boolean("quiet", "q"),
    boolean("stdin", "i"),
    boolean("tty", "t"),
)
ENDED = ("Succeeded", "Failed")
GLANCE = 10 * SECOND
NO_TERMINAL = "Unable to use a TTY - input is not a terminal or the right kind of file"


class Listener:
    """The sink for a session's output.

    A forked lab gets one that discards output, because the command is not forked.
    """

    def __init__(self, hear: Callable[[tuple[str, Any]], None] | None = None) -> None:
        self._hear = hear

    def __reduce__(self) -> tuple[Any, ...]:
        return Listener, ()

    def receive(self, item: tuple[str, Any]) -> None:
        """Pass on one part of the output."""
        if self._hear is not None:
            self._hear(item)


class Conversation:
    """One exec or attach session and its output. Cells have no keyboard, so all input is known at the start.

    Args:
        inv: the command that is run.
        kind: exec or attach.
        pod: the Pod.
        options: the fields of PodExecOptions or PodAttachOptions.
    """

    def __init__(self, inv: Any, kind: str, pod: Pod, options: dict[str, Any]) -> None:
        self.inv = inv
        self.heard = 0
        metadata = pod["metadata"]
        resource = inv.access.scheme.resource("pods")
        self.session = inv.access.send(
            "create",
            resource,
            name=metadata["name"],
            namespace=metadata["namespace"],
            subresource=kind,
            body=options,
            sink=Listener(self.hear).receive,
        )
        if options.get("stdin"):
            self.feed()

    def feed(self) -> None:
        """Send the rest of the cell as input, then close the input."""
        if self.inv.stdin:
            self.session.inlet(self.session, "input", self.inv.stdin)
        self.session.inlet(self.session, "close")

    def hear(self, item: tuple[str, Any]) -> None:
        """Receive one part of the session's output."""
        channel, value = item
        if channel == "stdout":
            self.inv.write(value)
        elif channel == "stderr":
            self.inv.err.append(value)
        self.heard += 1

    @property
    def status(self) -> dict[str, Any] | None:
        """The session's final Status, or None while it is running."""
        return self.session.status

    def to_end(self) -> Steps[dict[str, Any] | None]:
        """Wait up to `LONGEST` for the session to end. Return its final Status, or None on timeout.

        A loop that certainly never ends is watched only for `GLANCE`, because the user cannot press Ctrl-C.
        """
        yield from self.until(self._over)
        return self.left()

    def until(self, is_so: Callable[[], bool]) -> Steps[dict[str, Any] | None]:
        """Wait up to `LONGEST` for a condition. Return the session's final Status, or None if it is still running."""
        process = getattr(self.session, "process", None)
        script = process.script if process is not None else None
        limit = GLANCE if script is not None and endless(script) else LONGEST
        try:
            yield self.inv.until(is_so, None if is_live(self.inv) else limit)
        except Interrupted:
            self.left()
            raise
        self.report_not_simulated()
        return self.status

    def report_not_simulated(self) -> None:
        """Pass what the container's process could not simulate so far to the callers of kubectl."""
        if (process := getattr(self.session, "process", None)) is not None:
            for result in process.not_simulated_until(self.inv.session.clock.now):
                report(result)

    def while_talking(self) -> Steps[dict[str, Any] | None]:
        """Wait until the session ends or, in a cell, has printed nothing for `QUIET`."""
        if is_live(self.inv):
            return (yield from self.to_end())
        end = self.inv.session.clock.now + LONGEST
        heard = -1
        while self.status is None and heard != self.heard and self.inv.session.clock.now < end:
            heard = self.heard
            yield self.inv.until(self._over, QUIET)
        return self.left()

    def _over(self) -> bool:
        return self.status is not None

    def left(self) -> dict[str, Any] | None:
        """Detach from the session. Return its final Status, or None if it keeps running."""
        self.report_not_simulated()
        status = self.status
        if status is None:
            self.session.inlet(self.session, "detach")
        return status


def check(status: dict[str, Any]) -> None:
    """Raise CommandError, with kubectl's message and exit code, if a session's final Status is a failure."""
    if status["status"] == "Success":
        return
    if status.get("reason") == "NonZeroExitCode":
        code = int(status["details"]["causes"][0]["message"])
        raise CommandError(f"command terminated with exit code {code}", code, plain=True)
    raise CommandError(status["message"])


def open_session(
    inv: Any, kind: str, pod: Pod, options: dict[str, Any], conversation: type[Conversation] = Conversation
) -> Any:
    """Open a session. Raises ApiError, or CommandError if the kubelet refuses."""
    try:
        return conversation(inv, kind, pod, options)
    except ApiError as error:
        if error.message.startswith("unable to upgrade connection"):
            raise CommandError(f"Internal error occurred: {error.message}") from None
        raise


def find_pod(inv: Any, word: str) -> Pod:
    """Resolve `POD` or `TYPE/NAME` to a Pod, preferring a running Pod of a workload or Service. Raises ApiError."""
    kind, slash, name = word.partition("/")
    resource = builder.find_resource(inv, kind) if slash else inv.access.scheme.resource("pods")
    obj = inv.access.get(resource, name if slash else kind, inv.namespace)
    if resource.kind == "Pod":
        return obj
    pods = selected_pods(inv, obj, f"cannot attach to *{resource.version}.{resource.kind}")
    if not pods:
        raise CommandError("timed out waiting for the condition")
    return min(pods, key=preference)


def phase(pod: Pod) -> str:
    """Return a Pod's phase."""
    return (pod.get("status") or {}).get("phase", "")
