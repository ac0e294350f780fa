"""The objects of a task, which tell an attempt at it from an experiment."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, Any

from k8slab.base.sim import request_log
from k8slab.base.sim.journal import Entry
from k8slab.course.checks.sent_requests import names_of
from k8slab.course.lessons.checkpoints import command_lines
from k8slab.course.lessons.checkpoints.command_lines import command_of, names_in, only_reads
from k8slab.course.lessons.checkpoints.learner_actions import LearnerAction
from k8slab.engine.cluster.faults.names import is_attribute_change
from k8slab.engine.cluster.gate import READ_VERBS

if TYPE_CHECKING:
    from k8slab.course.lessons.short_tasks import Expectation
    from k8slab.kube.api.request import Request
    from k8slab.notebook.lab import Lab

#: An object as (resource, namespace, name), a node as (name,), or a file as (node, path).
Target = tuple[str, ...]

#: The subresources that open a session in a container, which changes no object.
_SESSIONS = ("exec", "attach")
#: The commands that run a program in a Pod, so either can replace the other.
_IN_CONTAINERS = {"kubectl exec", "kubectl debug"}
#: The resources that a workload's controller creates.
_DEPENDENTS = ("pods", "replicasets", "jobs")
#: A check in Python sends no request, so its string literals tell which objects it reads.
_QUOTED_NAME = re.compile(r'"(?:[\w.]+/)?([\w.-]+)"')


class TaskObjects:
    """What the lesson's answer to a task changes or shows, and what the task's checks read.

    `lines` has the commands that the learner must write, `sent` has the answer's requests, and `checked` has
    those of the `checks` on the lab `start`.
    """

    def __init__(
        self,
        start: Lab,
        lines: Sequence[str],
        changed: set[Target],
        sent: Sequence[request_log.Entry],
        checks: Sequence[Expectation],
        checked: Sequence[request_log.Entry],
    ) -> None:
        self._commands = set(map(command_of, lines)) - {""}
        self._operations = {_operation(request) for request in _writes(sent)}
        #: Whether the checks read what a command has requested or printed.
        self._asks_for_look = any(one.needs_attempt for one in checks) or not changed
        self._only_reads = not changed and bool(lines) and all(only_reads(one) for one in lines if command_of(one))
        self._targets = changed | {_target(request) for request in _requests(checked)}
        self._targets |= {_target(request) for request in _requests(sent) if self._only_reads}
        #: The objects that the answer shows by name, if it only reads.
        self._shown = {request.name for request in _requests(sent) if request.name and self._only_reads}
        named = {target for target in self._targets if target[-1]}
        self._objects = named | _returned(checked) | _returned(_of_writing_commands(sent))
        self._names = {name for target in named for name in _names(target)} | _references(start, named)
        self._names.update(name for one in checks for name in _QUOTED_NAME.findall(one.python))
        self._names.update(name for line in lines for name in command_lines.files_and_images(line))
        self._owners: dict[Target, Target] = {}
        self._note_owners(start)

    def attempts(self, lab: Lab, actions: Sequence[LearnerAction]) -> list[LearnerAction]:
        """Return the actions on this lab that are attempts at the task."""
        self._note_owners(lab)
        objects = self._with_owners_and_dependents()
        return [one for one in actions if self._is_attempt(lab, one, objects)]

    def _is_attempt(self, lab: Lab, action: LearnerAction, objects: set[Target]) -> bool:
        if command_lines.asks_for_help(action.text):
            return False
        writes = list(_writes(action.requests))
        written = changed_by(action.entries) | set(map(_target, writes))
        if any(self._has(target, objects) for target in written):
            return True
        command = command_of(action.text)
        # The answer's operation on another object is an attempt with a wrong name or namespace. A chart has many
        # operations, so they count only for Helm.
        is_chart = any(one.startswith("helm ") for one in self._commands)
        if self._operations & set(map(_operation, writes)) and (command.startswith("helm ") or not is_chart):
            return True
        if action.is_idle_shell:
            return False
        if self._asks_for_look and self._is_asked_for(command):
            return True
        if only_reads(action.text):
            return bool(self._shown & names_in(action.text))
        has_effect = bool(writes or action.changes)
        is_named = bool(self._names & names_in(action.text + _manifests(lab, action)))
        if command in self._commands:
            return is_named or not has_effect
        if has_effect or not command_lines.has_subcommand(action.text) or command == "kubectl exec":
            return False
        # A change that fails or is not needed writes nothing, so its words and reads tell what it was about.
        return is_named or any(self._has(one, objects) for one in _returned(action.requests))

    def _is_asked_for(self, command: str) -> bool:
        """Return whether the answer has this command. A task that reads with another tool than kubectl is about it."""
        program = command.partition(" ")[0]
        is_about_tool = self._only_reads and program != "kubectl"
        if command in _IN_CONTAINERS:
            return bool(self._commands & _IN_CONTAINERS)
        return command in self._commands or (is_about_tool and any(one.split()[0] == program for one in self._commands))

    def _has(self, target: Target, objects: set[Target]) -> bool:
        # A check that lists objects reads all of them, in one namespace or in all.
        if target in objects or self._targets & {(*target[:2], ""), (target[0], "", "")}:
            return True
        # An object with one of the task's names is one that they refer to, or one of the wrong kind.
        return len(target) == 3 and target[2] in self._names

    def _note_owners(self, lab: Lab) -> None:
        """Remember the owners of a lab's objects, because an attempt may delete the objects."""
        snapshot = lab.cluster.snapshot()
        for resource in _DEPENDENTS:
            for one in snapshot.list(resource):
                namespace, name = one.metadata.namespace or "", one.metadata.name or ""
                for owner in one.metadata.ownerReferences or ():
                    self._owners[resource, namespace, name] = f"{owner.kind}s".lower(), namespace, owner.name or ""

    def _with_owners_and_dependents(self) -> set[Target]:
        found = set(self._objects)
        for dependent, owner in self._owners.items():
            owners = [owner, *filter(None, [self._owners.get(owner)])]
            if dependent in self._objects:
                found.update(owners)
            elif any(self._has(one, self._objects) for one in owners):
                found.add(dependent)
        return found


def changed_by(entries: Iterable[Entry]) -> set[Target]:
    """Return the objects, nodes and files that journal entries change."""
    found: set[Target] = set()
    for entry in entries:
        if entry.kind == "request" and entry.data.get("subresource") not in _SESSIONS:
            found.add((entry.data.get("resource", ""), entry.data.get("namespace", ""), entry.name))
        elif entry.kind == "fault" and not is_attribute_change(entry.data["verb"], entry.data["targets"]):
            found.add(tuple(entry.data["targets"][:2]))
    return found


def tries_change(action: LearnerAction) -> bool:
    """Return whether an action changes something, or asks for a change that the API server refuses."""
    return bool(action.changes or changed_by(action.entries) or any(_writes(action.requests)))


def _names(target: Target) -> set[str]:
    """Return the name of an object or a node. A file has its name with and without the extension."""
    name = posixpath.basename(str(target[-1]))
    return {name, posixpath.splitext(name)[0]} if len(target) == 2 else {name}


def _references(lab: Lab, targets: set[Target]) -> set[str]:
    """Return the classes and volumes that Pods, claims and volumes refer to, as in `storageClassName`."""
    names: set[str] = set()
    snapshot = lab.cluster.snapshot()
    for resource in {target[0] for target in targets} & {"pods", "persistentvolumeclaims", "persistentvolumes"}:
        for one in snapshot.list(resource):
            if (resource, one.metadata.namespace or "", one.metadata.name) in targets:
                fields = (field for field in one.spec.__struct_fields__ if field.endswith(("ClassName", "volumeName")))
                names.update(filter(None, (getattr(one.spec, field) for field in fields)))
    return names


def _manifests(lab: Lab, action: LearnerAction) -> str:
    """Return the text of the files that a command passes with `-f`."""
    if (kubelet := lab.cluster.kubelets.get(action.node)) is None:
        return ""
    paths = re.findall(r" (?:-f|--filename)[ =](\S+)", action.text.replace("~/", "/root/"))
    files = (kubelet.files.get(posixpath.normpath(posixpath.join(action.directory, path)), "") for path in paths)
    return "".join(f"\n{text}" for text in files)


def _requests(entries: Iterable[request_log.Entry]) -> Iterator[Request]:
    return (details[1] for kind, details in entries if kind == "api")


def _writes(entries: Iterable[request_log.Entry]) -> Iterator[Request]:
    """Yield the requests for a change, including those that the API server refused."""
    for request in _requests(entries):
        is_question = request.resource.endswith("reviews") or request.options.dry_run
        if request.verb not in READ_VERBS and request.subresource not in _SESSIONS and not is_question:
            yield request


def _of_writing_commands(entries: Sequence[request_log.Entry]) -> list[request_log.Entry]:
    """Return the requests of the commands that write, such as the reads with which `kubectl drain` selects nodes."""
    clients: list[Any] = [entry[1][0] for entry in entries if any(_writes([entry]))]
    return [entry for entry in entries if entry[1][0] in clients]


def _returned(entries: Iterable[request_log.Entry]) -> set[Target]:
    """Return the objects that requests have named or listed."""
    found: set[Target] = set()
    for _client, request, response in (details for kind, details in entries if kind == "api"):
        found.update((request.resource, request.namespace or "", name) for name in names_of(request, response) if name)
    return found


def _target(request: Request) -> Target:
    body = request.body if isinstance(request.body, dict) else {}
    metadata = body.get("metadata")
    name = request.name or (metadata.get("name") if isinstance(metadata, dict) else "")
    return request.resource, request.namespace or "", name if isinstance(name, str) else ""


def _operation(request: Request) -> Target:
    return request.verb, request.resource, request.subresource
