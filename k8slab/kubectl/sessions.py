"""Sessions in containers for the kubectl of notebooks: exec and attach, carried on while virtual time passes."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.errors import ApiError
from k8slab.kubectl import builder
from k8slab.kubectl.failure import CommandError
from k8slab.kubectl.flags import Flag, boolean, text
from k8slab.kubectl.verbs.logs import preference, selected_pods
from k8slab.kubectl.waiting import Steps, is_live
from k8slab.kubectl.watching import LONGEST, QUIET
from k8slab.runtime.outcome import Interrupted
from k8slab.shell.endless import endless
from k8slab.sim.clock import SECOND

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
    """The sink of a session. A fork of the lab gets one that discards the output, since the command is not forked."""

    def __init__(self, hear: Callable[[tuple[str, Any]], None] | None = None) -> None:
        self._hear = hear

    def __reduce__(self) -> tuple[Any, ...]:
        return Listener, ()

    def receive(self, item: tuple[str, Any]) -> None:
        """Pass on one part of the output."""
        if self._hear is not None:
            self._hear(item)


class Conversation:
    """One session and what it said; cells have no keyboard, so all input is known from the start.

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
        """Send the rest of the cell."""
        if self.inv.stdin:
            self.session.inlet(self.session, "input", self.inv.stdin)
        self.session.inlet(self.session, "close")

    def hear(self, item: tuple[str, Any]) -> None:
        """Called by the session for each part of its output."""
        channel, value = item
        if channel == "stdout":
            self.inv.write(value)
        elif channel == "stderr":
            self.inv.err.append(value)
        self.heard += 1

    @property
    def status(self) -> dict[str, Any] | None:
        """The session's last word, None while it goes on."""
        return self.session.status

    def to_end(self) -> Steps[dict[str, Any] | None]:
        """Let time pass until the session ends, at most `LONGEST`; None where it did not.

        A loop that surely goes on for ever is watched for `GLANCE` only, since nobody can press Ctrl-C.
        """
        yield from self.until(self._over)
        return self.left()

    def until(self, is_so: Callable[[], bool]) -> Steps[dict[str, Any] | None]:
        """Let time pass until something is so, at most `LONGEST`; returns the session's last word, if it was said."""
        process = getattr(self.session, "process", None)
        script = process.script if process is not None else None
        limit = GLANCE if script is not None and endless(script) else LONGEST
        try:
            yield self.inv.until(is_so, None if is_live(self.inv) else limit)
        except Interrupted:
            self.left()
            raise
        return self.status

    def while_talking(self) -> Steps[dict[str, Any] | None]:
        """Let time pass until the session ends or, in a cell, has said nothing for `QUIET`."""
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
        """Go away; returns the session's last word, None where it goes on without anybody."""
        status = self.status
        if status is None:
            self.session.inlet(self.session, "detach")
        return status


def check(status: dict[str, Any]) -> None:
    """Raise CommandError where a session's last word is an error, in kubectl's words and with its exit code."""
    if status["status"] == "Success":
        return
    if status.get("reason") == "NonZeroExitCode":
        code = int(status["details"]["causes"][0]["message"])
        raise CommandError(f"command terminated with exit code {code}", code, plain=True)
    raise CommandError(status["message"])


def open_session(
    inv: Any, kind: str, pod: Pod, options: dict[str, Any], conversation: type[Conversation] = Conversation
) -> Any:
    """Begin a session. Raises ApiError, or CommandError where the kubelet refuses."""
    try:
        return conversation(inv, kind, pod, options)
    except ApiError as error:
        if error.message.startswith("unable to upgrade connection"):
            raise CommandError(f"Internal error occurred: {error.message}") from None
        raise


def find_pod(inv: Any, word: str) -> Pod:
    """The Pod that `POD` or `TYPE/NAME` means: of a workload or Service the first that runs. Raises ApiError."""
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
    """The Pod's phase."""
    return (pod.get("status") or {}).get("phase", "")
