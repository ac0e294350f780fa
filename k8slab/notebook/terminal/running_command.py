"""What the gate cannot see of a running command: its text, its output, and the real files and Secrets that it read.

These functions add them to the command's record (`base/sim/user_actions.py`).
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from typing import TYPE_CHECKING

from k8slab.base.sim import request_log
from k8slab.base.sim.user_actions import ActionLog, Origin, TypedCommand
from k8slab.notebook.terminal.host_disk import collecting_reads, working_directory
from k8slab.programs.kubectl import seen_secrets
from k8slab.programs.runtime.packages import commands_of, packages_of

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab


def new_command(lab: Lab, text: str, node: str = "", stdin: str = "") -> TypedCommand:
    """Return the details of a command that starts now."""
    return TypedCommand(str(text), node, lab.namespace, working_directory(), str(stdin), ended=lab.clock.now)


def program_of(text: str) -> str:
    """Return the program that a command line starts with, or "" for an unknown word, which may be a password."""
    word = "".join(text.split(maxsplit=1)[:1])
    return word if word in ("kubectl", "install") or word in commands_of(packages_of("machine")) else ""


@contextmanager
def running(lab: Lab, origin: Origin, command: TypedCommand) -> Iterator[None]:
    """Record a block as one command, unless it is a part of another one. A click gets the command that it runs."""
    gate = lab.cluster.gate
    outer = gate.actions.current
    if outer is not None and (outer.command is not None or outer.origin is Origin.TERMINAL):
        yield
        return
    details = nullcontext() if outer else collecting_details(lab, gate.actions)
    with gate.action(origin, program_of(command.text)) as action, details:
        action.command = command
        if command.is_typed:
            with gate.lock:
                gate.actions.add(action)
        try:
            yield
        except KeyboardInterrupt:
            command.interrupted_at = lab.clock.now
            raise
        finally:
            command.ended = lab.clock.now


@contextmanager
def collecting_details(lab: Lab, actions: ActionLog) -> Iterator[None]:
    """Add what a block reads and requests to the action of a log that is running at its end."""
    namespace = lab.namespace
    files: dict[str, str] = {}
    requesting = request_log.recording() if keeps_transcripts(lab) else nullcontext(None)
    with collecting_reads(files), seen_secrets.collecting() as secrets, requesting as requests:
        try:
            yield
        finally:
            action = actions.current
            assert action is not None
            if lab.namespace != namespace:
                action.namespace = lab.namespace
            if requests:
                action.add_to_transcript(requests=requests)
            if action.command is not None:
                action.command.files |= _outside_copy(lab, files)
                action.command.secrets += [one for one in secrets if one not in action.command.secrets]


def keeps_transcripts(lab: Lab) -> bool:
    """Return whether a lesson's checks may read the requests and the whole output of this thread's commands."""
    return lab._lesson is not None and not lab._lesson.is_in_cell()


def _outside_copy(lab: Lab, files: dict[str, str]) -> dict[str, str]:
    """Leave out a folder that was copied into the lab. Hints compare it with its copy, but commands read the copy."""
    folder = lab._files_folder
    return {path: text for path, text in files.items() if not (folder and path.startswith(f"{folder}/"))}
