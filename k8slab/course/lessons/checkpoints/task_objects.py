"""The objects of a task, which tell an attempt at it from an experiment."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from k8slab.base.sim import request_log
from k8slab.base.sim.journal import Entry
from k8slab.course.lessons.checkpoints.learner_actions import LearnerAction
from k8slab.engine.cluster.faults.names import is_attribute_change
from k8slab.engine.cluster.gate import READ_VERBS

if TYPE_CHECKING:
    from k8slab.kube.api.request import Request

#: An object as (resource, namespace, name), a node as (name,), or a file as (node, path).
Target = tuple[str, ...]

_HELP = re.compile(r" (?:--help|-h)\b|^(?:kubectl|k) explain ")
#: A program, with its subcommand if it has those. The programs that only prepare a shell are left out.
_COMMAND = re.compile(r"(?:kubectl|helm|docker|crictl|kubeadm|systemctl) [a-z-]+|(?!cd |mkdir |sleep |cat >)[a-z]+ ")


class TaskObjects:
    """What the lesson's answer to a task changes, and what the task's checks read.

    `lines` has the commands that the learner must write, `sent` has the answer's requests, and `checked`
    those of the checks. `asks_for_look` tells whether the checks read what a command requested or printed.
    """

    def __init__(
        self,
        lines: Iterable[str],
        changed: set[Target],
        sent: Sequence[request_log.Entry],
        checked: Sequence[request_log.Entry],
        asks_for_look: bool,
    ) -> None:
        self._commands, self._asks_for_look = set(map(command_of, lines)) - {""}, asks_for_look
        self._targets = changed | {_target(request) for request in _requests(checked)}
        self._operations = {_operation(request) for request in _writes(sent)}

    def are_touched_by(self, action: LearnerAction) -> bool:
        """Return whether an action changes one of the objects, or tries to do what the answer does."""
        if _HELP.search(action.text.partition(" -- ")[0]):
            return False
        writes = list(_writes(action.requests))
        for target in changed_by(action.entries) | set(map(_target, writes)):
            # A check that lists objects reads all of them, in one namespace or in all.
            if self._targets & {target, (*target[:2], ""), (target[0], "", "")}:
                return True
        # The answer's operation on another object is an attempt with a wrong name or namespace.
        if self._operations & set(map(_operation, writes)):
            return True
        command = command_of(action.text)
        has_effect = bool(writes or action.changes) or any(kind == "kubectl" for kind, _ in action.requests)
        if command in self._commands:
            return self._asks_for_look or not has_effect
        # A kubectl command with a usage error sends no request, so only its words tell what it was about.
        names = {target[-1] for target in self._targets} & set(re.findall(r"[\w.-]+", action.text))
        return command.startswith("kubectl ") and not has_effect and bool(names)


def command_of(line: str) -> str:
    """Return the program that a command line runs, with its subcommand, or "".

    >>> command_of("k get pods"), command_of("curl -s web"), command_of("cd /etc")
    ('kubectl get', 'curl', '')
    """
    found = _COMMAND.match(re.sub("^k ", "kubectl ", line))
    return found[0].strip() if found else ""


def changed_by(entries: Iterable[Entry]) -> set[Target]:
    """Return the objects, nodes and files that journal entries change."""
    found: set[Target] = set()
    for entry in entries:
        if entry.kind == "request" and entry.data.get("subresource") != "exec":
            found.add((entry.data.get("resource", ""), entry.data.get("namespace", ""), entry.name))
        elif entry.kind == "fault" and not is_attribute_change(entry.data["verb"], entry.data["targets"]):
            found.add(tuple(entry.data["targets"][:2]))
    return found


def _requests(entries: Iterable[request_log.Entry]) -> Iterator[Request]:
    return (details[1] for kind, details in entries if kind == "api")


def _writes(entries: Iterable[request_log.Entry]) -> Iterator[Request]:
    """Yield the requests for a change, including those that the API server refused."""
    for request in _requests(entries):
        is_question = request.resource.endswith("reviews") or request.options.dry_run
        if request.verb not in READ_VERBS and request.subresource != "exec" and not is_question:
            yield request


def _target(request: Request) -> Target:
    return request.resource, request.namespace or "", request.name or ""


def _operation(request: Request) -> Target:
    return request.verb, request.resource, request.subresource
