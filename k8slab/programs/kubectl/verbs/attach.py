"""kubectl attach."""

from __future__ import annotations

from typing import Any

from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, still_running
from k8slab.programs.kubectl.flags import period, text
from k8slab.programs.kubectl.podspec import all_containers
from k8slab.programs.kubectl.sessions import ENDED, STREAMS, check, find_pod, open_session, phase
from k8slab.programs.kubectl.terminal import END, explain, keyboard_of, talk, wants_typing
from k8slab.programs.kubectl.verbs.logs import container_of
from k8slab.programs.kubectl.waiting import Steps

_TOO_MANY = "expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw {}"
RECORDED = (
    "All commands and output from this session will be recorded in container logs, including credentials and sensitive "
    "information passed through the command prompt."
)
PRESS = "If you don't see a command prompt, try pressing enter."


def run(inv: Any) -> Steps[None]:
    """Print a container's output from now on."""
    if not inv.args:
        raise CommandError("at least 1 argument is required for attach")
    if len(inv.args) > 2:
        raise CommandError(_TOO_MANY.format(len(inv.args)))
    word = inv.args[0] if len(inv.args) == 1 else "/".join(inv.args)
    if not (yield from attach(inv, find_pod(inv, word))):
        raise still_running()


def attach(inv: Any, pod: dict[str, Any], to_end: bool = False) -> Steps[bool]:
    """Attach to a Pod's container until it exits or, without `to_end`, goes quiet. Return whether it exited.

    Raises CommandError or ApiError.
    """
    if phase(pod) in ENDED:
        raise CommandError(f"cannot attach a container in a completed pod; current phase is {phase(pod)}")
    try:
        name = container_of(inv, pod)
    except CommandError as error:
        raise CommandError(f"cannot attach to the container: {error.text}") from None
    container: dict[str, Any] = next((each for each in all_containers(pod) if each["name"] == name), {})
    notes = [] if inv.flags["quiet"] else [RECORDED, PRESS] if inv.flags["stdin"] else [PRESS]
    if container.get("tty") and wants_typing(inv):
        keyboard_of(inv).show("".join(f"{note}\n" for note in notes))
        check((yield from talk(inv, "attach", pod, {"container": name, "stdout": True})))
        if not inv.flags["quiet"] and pod["spec"].get("restartPolicy") == "Always":
            inv.print(_reattach_hint(pod, name))
        return True
    if inv.flags["tty"]:
        if container.get("tty"):
            explain(inv, [*(container.get("command") or ()), *(container.get("args") or ())])
        else:
            inv.complain(_no_tty(name))
    for note in notes:
        inv.complain(note)
    options: dict[str, Any] = {"container": name, "stdout": True, "stderr": True}
    if inv.flags["stdin"]:
        options["stdin"] = True
    session = open_session(inv, "attach", pod, options)
    if (to_end or inv.flags.get("rm")) and inv.flags["stdin"] and container.get("tty"):
        session.session.inlet(session.session, "input", END)  # a TTY without a keyboard needs an EOF
    status = yield from (session.to_end() if to_end else session.while_talking())
    if status is not None:
        check(status)
    return status is not None


def _reattach_hint(pod: dict[str, Any], name: str) -> str:
    """Return the hint on how to reattach, for a terminal session in a Pod that keeps running."""
    command = f"'kubectl attach {pod['metadata']['name']} -c {name} -n {pod['metadata']['namespace']} -i -t'"
    if any(each["name"] == name for each in pod["spec"].get("ephemeralContainers") or ()):
        again = f"may be reattached using {command} if it is still running"
        return f"Session ended, the ephemeral container will not be restarted but {again}"
    return f"Session ended, resume using {command} command"


def _no_tty(name: str) -> str:
    return f"error: Unable to use a TTY - container {name} did not allocate one"


COMMAND = Command(
    "attach", run, (*STREAMS, period("pod-running-timeout", "1m0s"), text("detach-keys", default="ctrl-p,ctrl-q"))
)
