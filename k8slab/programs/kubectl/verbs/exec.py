"""kubectl exec."""

from __future__ import annotations

from typing import Any

from k8slab.programs.kubectl import builder
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import INTERRUPTED, CommandError, StoppedWaiting
from k8slab.programs.kubectl.flags import period, several
from k8slab.programs.kubectl.sessions import ENDED, STREAMS, Conversation, check, find_pod, open_session, phase
from k8slab.programs.kubectl.terminal import Silence, explain, talk, wants_typing
from k8slab.programs.kubectl.verbs.logs import container_of
from k8slab.programs.kubectl.waiting import Steps


def run(inv: Any) -> Steps[None]:
    """Run a command in a container and print its output."""
    pod, command = _arguments(inv)
    if phase(pod) in ENDED:
        raise CommandError(f"cannot exec into a container in a completed pod; current phase is {phase(pod)}")
    options: dict[str, Any] = {"container": container_of(inv, pod), "command": command, "stdout": True, "stderr": True}
    if wants_typing(inv):
        check((yield from talk(inv, "exec", pod, options)))
        return
    way = Conversation
    if inv.flags["stdin"]:
        options["stdin"] = True
    if inv.flags["tty"] and not explain(inv, command):
        options |= {"stdin": True, "tty": True}
        way = Silence
    status = yield from open_session(inv, "exec", pod, options, way).to_end()
    if status is None:
        raise StoppedWaiting(
            "k8slab: the lab stopped waiting for the command to exit. It keeps running in the background.", INTERRUPTED
        )
    check(status)


def _arguments(inv: Any) -> tuple[dict[str, Any], list[str]]:
    """Return the Pod and the command from the arguments. Raises CommandError or ApiError."""
    names = inv.args if inv.dash < 0 else inv.args[: inv.dash]
    command = [] if inv.dash < 0 else inv.args[inv.dash :]
    with_files = builder.has_files(inv)
    if not inv.args and not with_files:
        raise CommandError("pod, type/name or --filename must be specified")
    if len(names) > 1:
        raise inv.usage_error("exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
    if not command:
        raise CommandError("you must specify at least one command for the container")
    if names or not with_files:
        # The first argument is the Pod's name, even if it comes after `--`.
        return find_pod(inv, inv.args[0]), command
    infos, errors = builder.named(*builder.local(inv))
    if errors:
        raise errors[0]
    if not infos:
        raise CommandError("pod, type/name or --filename must be specified")
    found = infos[0].object
    return find_pod(inv, f"{found['kind'].lower()}/{found['metadata']['name']}"), command


COMMAND = Command("exec", run, (*STREAMS, period("pod-running-timeout", "1m0s"), several("filename", "f")))
