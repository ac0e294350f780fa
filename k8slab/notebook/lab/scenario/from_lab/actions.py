"""The actions of a lab as a scenario may repeat them: its commands, and the inputs that belong to no command."""

from __future__ import annotations

import os
import posixpath
import re
import shlex
from math import inf
from pathlib import PurePath
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.faults.names import is_attribute_change, is_file_record
from k8slab.notebook.lab.scenario.from_lab import equivalents
from k8slab.notebook.lab.scenario.lines import INSTALL, KUBECTL
from k8slab.notebook.lab.scenario.script import ScenarioStep
from k8slab.notebook.terminal.host_disk import HOME
from k8slab.notebook.terminal.kubectl_session import COMMAND_TIME
from k8slab.notebook.terminal.typed_paths import in_script

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.base.sim.user_actions import TypedCommand, UserAction
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.notebook.lab.lab import Lab

#: These commands only move around in a terminal. Each later command has its own node and directory.
_NAVIGATION = re.compile(r"(cd|ssh)( +[^\s;&|]+)?|clear|reset|exit|logout|history")
#: These commands wait for a keyboard, or start a real editor.
_NEEDS_USER = re.compile(r"kubectl\s(.*\s)?(edit|edit-last-applied|--edit)(\s|$)")
#: A slide cannot follow output, so a command that did so until Ctrl-C is written without its flag.
_FOLLOWS = re.compile(r"(kubectl\s(?:.*\s)?(?:get|logs)\b.*?) (?:-w|--watch|-f|--follow)(?=\s|$)")
_FROM_STDIN = re.compile(r"(?<=\s)(-f|--filename)[ =]-(?=\s|$)")
_KUBECONFIG = f"{HOME}/.kube/config"
_WAITS = re.compile(r"kubectl\s(.*\s)?(drain|delete|wait|rollout status)\s[^|;&]*")
_APPLY = [KUBECTL, "apply", "-f", "-"]


class Repetition(NamedTuple):
    """A command or another input, with the ways in which a scenario may repeat it.

    Attributes:
        position: the journal's length before it.
        name: what to call it if it must be left out. It is empty if that needs no mention.
        spellings: the steps that may repeat it, the most readable first.
        inputs: the positions of its entries in the journal.
        namespace: the default namespace of a cell's command, or "".
    """

    position: int
    time: int
    name: str
    spellings: list[ScenarioStep]
    inputs: list[int]
    is_command: bool = False
    namespace: str = ""


def actions_of(lab: Lab) -> list[Repetition]:
    """Return a lab's actions in their order."""
    journal = lab.cluster.journal
    # After this position, kubectl on the first node has other contexts than kubectl in a cell.
    configured = next((at for at, entry in enumerate(journal) if _KUBECONFIG in entry.data.get("targets", ())), inf)
    actions = []
    for one in lab.cluster.gate.actions:
        if one.command and (one.positions or not _NAVIGATION.fullmatch(one.command.text)):
            needs_node = bool(one.command.node) and one.position > configured
            actions.append(_command_action(lab.cluster, one, one.command, needs_node))
    owned = {position for action in actions for position in action.inputs}
    others = (position for position in range(len(journal)) if position not in owned)
    return in_order([*actions, *input_actions(lab.cluster, list(others))])


def in_order(actions: list[Repetition]) -> list[Repetition]:
    """Sort actions. A command that changed nothing has the position of the input after it."""
    return sorted(actions, key=lambda action: (action.time, action.position, not action.is_command))


def input_actions(cluster: Cluster, positions: list[int]) -> list[Repetition]:
    """Return an action for each of these journal entries that a scenario must repeat."""
    entries = ((position, cluster.journal.entries[position]) for position in positions)
    return [
        Repetition(position, entry.time, equivalents.name_of(entry), equivalents.spellings(cluster, entry), [position])
        for position, entry in entries
        if matters(entry)
    ]


def matters(entry: Entry) -> bool:
    """Return whether a scenario must repeat a journal entry."""
    if entry.kind == "advance":
        # The times of the actions imply all waits but those of no length, in which due callbacks run.
        return bool(entry.data["until"] == entry.time)
    if entry.kind == "fault":
        verb, targets = entry.data["verb"], entry.data["targets"]
        is_directory = verb == "write_file" and targets[1].startswith(HOME) and targets[1].endswith("/")
        return not (is_file_record(entry) or is_attribute_change(verb, targets) or is_directory)
    # The keys that a user presses in a container belong to a command, which is named if it is left out.
    return entry.kind != "note" and not (entry.kind == "stream" and "session" in entry.data)


def _command_action(cluster: Cluster, action: UserAction, command: TypedCommand, needs_node: bool) -> Repetition:
    first_line = command.text.strip().partition("\n")[0]
    needs_user = command.is_interactive or _NEEDS_USER.match(command.text)
    name = _("{command} (interactive)").format(command=first_line) if needs_user else first_line
    spellings = [] if needs_user else _spellings(cluster, command, action.time, needs_node)
    namespace = "" if command.node else command.namespace
    return Repetition(action.position, action.time, name, spellings, action.positions, True, namespace)


def _spellings(cluster: Cluster, command: TypedCommand, start: int, needs_node: bool) -> list[ScenarioStep]:
    text, files = _with_files(command)
    if text.startswith(f"{INSTALL} ") and not command.node:
        return [ScenarioStep(do=(text,))]
    text = re.sub(r"^k ", f"{KUBECTL} ", text)
    if command.namespace == "default" and not command.node:
        text = text.removesuffix(" --namespace=default")
    if command.stdin and text.split() == _APPLY:
        return [ScenarioStep(apply=command.stdin)]
    if command.stdin:
        name = "input.yaml" if _FROM_STDIN.search(text) else "input.txt"
        text = _FROM_STDIN.sub(rf"\1 {name}", text) if _FROM_STDIN.search(text) else f"{text} < {name}"
        files[name] = command.stdin
    texts = [text]
    if command.interrupted_at is not None:
        texts = [_ending_within(text, command.interrupted_at - start)]
    elif text.startswith(f"{KUBECTL} delete "):
        texts.append(f"{text} --wait=false")  # The user may have gone on elsewhere while a terminal waited.
    if command.directory != HOME:
        texts = [f"cd {shlex.quote(command.directory)} && {one}" for one in texts]
    lines = [line for one in texts for line in equivalents.lines_for(cluster, one, command.node, needs_node)]
    return [ScenarioStep(files=files, do=(line,)) for line in lines]


def _ending_within(text: str, duration: int) -> str:
    """Return a command that ends by itself, in place of one that the user interrupted after some microseconds."""
    limit = max(1, (duration - COMMAND_TIME) // SECOND)
    if _FOLLOWS.match(text):
        return _FOLLOWS.sub(r"\1", text)
    return f"{text} --timeout={limit}s" if _WAITS.fullmatch(text) else f"timeout {limit} {text}"


def _with_files(command: TypedCommand) -> tuple[str, dict[str, str]]:
    """Return a command and the text files that it read, without the absolute paths of the user's computer."""
    text, files = command.text.strip(), {}
    absolute = sorted(filter(os.path.isabs, in_script(text).readable), key=len, reverse=True) if command.files else []
    for path, content in command.files.items():
        # On Windows, a typed path may have backslashes, while the recorded one has slashes.
        typed = next((one for one in absolute if PurePath(path).is_relative_to(one)), "")
        if typed:
            text = text.replace(typed, PurePath(typed).name)
        name = posixpath.relpath(path, PurePath(typed).parent.as_posix() if typed else command.folder or "/")
        if equivalents.is_text(content):
            files[posixpath.join(command.directory, name).removeprefix(f"{HOME}/")] = content
    return text, files
