"""The run of an exercise's solution: the cluster before and after it, its changes to each object, and its answers."""

from __future__ import annotations

import ast
import contextlib
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base import textfile
from k8slab.base.sim.journal import Journal
from k8slab.classroom.grader.checks.replay import is_components, read_journal, relive
from k8slab.classroom.grader.mutation.mutants import Notebook
from k8slab.classroom.grader.proposal.task_text import TaskText
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.session import Session
from k8slab.course.checks.answers import is_blank, is_manifest_name
from k8slab.course.checks.behavior_pods import BATCH, pods_of
from k8slab.course.checks.check import QUIET, SETTLING
from k8slab.course.checks.prepared import scenario_of
from k8slab.course.checks.selection import is_managed, pod_spec
from k8slab.course.checks.shortcuts import without_shortcuts
from k8slab.course.checks.task import filled
from k8slab.course.exercises.learner_values import own_values
from k8slab.course.exercises.shell import is_skipped
from k8slab.course.structure import release
from k8slab.course_files import marked_cells
from k8slab.course_files.learner_files import REQUIREMENTS
from k8slab.engine.cluster.cluster import enter_recorded
from k8slab.errors import K8sLabError
from k8slab.notebook.desired_state import Key, Start, declared_on
from k8slab.notebook.lab import Lab

#: The seconds of CPU time for the solution, as in grading.
TIMEOUT = 60
_ERROR = re.compile(r"(?m)^(?:[Ee]rror\b|The \w+ \".*\" is invalid).*")


class Version(NamedTuple):
    """An object as a step of the solution left it, and the task of that step if its cell has one."""

    object: Any
    task: int | None


@dataclass(eq=False)
class Item:
    """An object that the exercise has `given`, or that the solution has written. `final` is None once it is deleted."""

    given: Any = None
    versions: list[Version] = field(default_factory=list)
    final: Any = None
    deleted_in: int | None = None

    @property
    def object(self) -> Any:
        """The object at the end, or before its deletion."""
        return self.final or (self.versions[-1].object if self.versions else self.given)

    @property
    def kind(self) -> str:
        """The object's kind."""
        return str(self.object.kind)

    @property
    def name(self) -> str:
        """The object's name."""
        return str(self.object.metadata.name)

    @property
    def namespace(self) -> str:
        """The object's namespace, or "" if it is cluster-scoped."""
        return self.object.metadata.namespace or ""

    @property
    def task(self) -> int | None:
        """The task in which the solution first wrote the object."""
        return self.versions[0].task if self.versions else None


class Step(NamedTuple):
    """A request of the solution: the desired state of an object, or None if it deletes the object."""

    key: Key
    body: dict[str, Any] | None


class Exec(NamedTuple):
    """A `kubectl exec` of the solution: the Pod or its workload, the request's options, and what was typed."""

    key: Key
    options: dict[str, Any]
    typed: list[str]


@dataclass
class Solution:
    """What a solution did. `lab` and `untouched` have settled. `answers` has each variable's value and task.

    The solution's part of the `journal` begins at the index `start`. `scenario` is the text of `scenario.py`, or "".
    """

    notebook: Notebook
    text: TaskText
    raw_text: str
    own: dict[str, Any]
    lab: Lab
    untouched: Lab
    items: list[Item]
    steps: list[Step | Exec]
    answers: dict[str, tuple[Any, int]]
    uses_terminal: bool
    notes: list[str]
    journal: Journal
    start: int
    scenario: str


def source_of(cell: dict[str, Any]) -> str:
    """Return the text of a cell."""
    return "".join(cell["source"])


def is_solution(cell: dict[str, Any]) -> bool:
    """Return whether a cell is part of the solution."""
    is_marked = bool(marked_cells.solution_spans(source_of(cell))) or "instructor" in _tags(cell)
    return cell["cell_type"] == "code" and (is_marked or marked_cells.is_recorded(cell))


def assigned(cell: dict[str, Any]) -> list[str]:
    """Return the variables that an answer cell sets for learners to fill in."""
    if not marked_cells.solution_spans(source_of(cell)):
        return []
    given = marked_cells.strip_solution(source_of(cell))
    return [name for name in re.findall(r"(?m)^(\w+) *=(?!=)", given) if _is_assigned(name, source_of(cell))]


def _is_assigned(name: str, source: str) -> bool:
    with contextlib.suppress(SyntaxError):
        return any(isinstance(one, ast.Name) and one.id == name for one in ast.walk(ast.parse(source)))
    return not is_manifest_name(name)


def _tags(cell: dict[str, Any]) -> list[str]:
    return list(cell.get("metadata", {}).get("tags", ()))


def task_numbers(cells: list[dict[str, Any]]) -> list[int]:
    """Return the task of each cell. A task ends with a call of `check(task=N)`, or else with its answer cell."""
    calls = [re.search(r"\.check\(.*\btask *= *(\d+)", source_of(one)) for one in cells]
    if any(calls):
        numbers, number = [], int(next(filter(None, reversed(calls)))[1])
        for call in reversed(calls):
            numbers.append(number := int(call[1]) if call else number)
        return numbers[::-1]
    numbers, number, is_answered = [], 1, False
    answers = release.answer_cells({"cells": cells})
    for cell in cells:
        is_answer = any(cell is one for one in answers)
        if is_answered and (is_answer or cell["cell_type"] == "markdown") and number < len(answers):
            number, is_answered = number + 1, False
        is_answered |= is_answer
        numbers.append(number)
    return numbers


def _task_texts(exercise: Path, cells: list[dict[str, Any]], tasks: list[int]) -> dict[int, str]:
    """Return the text that learners read for each task, with its placeholders."""
    parts = dict.fromkeys(tasks, "")
    for cell, number in zip(cells, tasks, strict=True):
        if cell["cell_type"] == "markdown" and not {"instructor", release.SUBMISSION} & {*_tags(cell)}:
            if not source_of(cell).startswith("## Before you submit"):
                parts[number] += marked_cells.strip_solution(source_of(cell)) + "\n\n"
        elif ".task()" in source_of(cell) and (exercise / "task.md").is_file():
            parts[number] += textfile.read(exercise / "task.md") + "\n\n"
    return parts


def run_solution(exercise: Path, template: Template) -> Solution:
    """Run the solution of the exercise in a folder, as the grader does. Raises K8sLabError."""
    notebook = release.read_exercise(exercise)
    cells, own = notebook["cells"], own_values(exercise, "")
    tasks, scenario = task_numbers(cells), scenario_of(exercise, own)
    if not any(map(is_solution, cells)):
        raise K8sLabError(
            f"{exercise.name} has no solution yet. Solve the task in its notebook and save it. "
            "In a notebook that k8slab did not create, put the solution between "
            f"{marked_cells.BEGIN!r} and {marked_cells.END!r}."
        )
    variables = {name: task for cell, task in zip(cells, tasks, strict=True) for name in assigned(cell)}
    run = _run_cells(exercise, cells, list(variables), template)
    journal, _ = without_shortcuts(scenario, run.journal)
    lab = relive(Journal(journal.entries[: run.start]), scenario)
    untouched = lab.fork()
    cell_tasks = {
        end: None if marked_cells.is_recorded(cells[index]) else tasks[index] for end, index in run.ends.items()
    }
    items, steps = _replay(lab, journal, run.start, cell_tasks)
    for one in (lab, untouched):
        one.settle(QUIET, SETTLING)
    for item in items:
        found = lab.history.snapshot().get(_resource(lab, item.object), item.namespace or None, item.name)
        item.final = None if found is None or found.metadata.deletionTimestamp else found
    parts = _task_texts(exercise, cells, tasks)
    text = TaskText({number: filled(part, own) for number, part in parts.items()})
    answers = {name: (value, variables[name]) for name, value in run.answers.items() if not is_blank(value)}
    has_files = any(source_of(one).startswith(release.FILES_CELL) for one in cells)
    uses_terminal = has_files or None in cell_tasks.values()
    raw = "\n".join(parts.values())
    work = items, steps, answers, uses_terminal, run.notes
    return Solution(notebook, text, raw, own, lab, untouched, *work, journal, run.start, scenario)


def journal_of(exercise: Path, notebook: Notebook, template: Template) -> Journal:
    """Run another solution of an exercise as the grader does, and return its lab's journal. Raises K8sLabError."""
    return _run_cells(exercise, notebook["cells"], [], template).journal


class _Run(NamedTuple):
    """A run of the cells. The solution starts at the journal's index `start`, and `ends` maps later ones to cells."""

    journal: Journal
    start: int
    ends: dict[int, int]
    answers: dict[str, Any]
    notes: list[str]


def _run_cells(exercise: Path, cells: list[dict[str, Any]], variables: list[str], template: Template) -> _Run:
    code = [(index, one) for index, one in enumerate(cells) if one["cell_type"] == "code"]
    code = [(index, one) for index, one in code if not is_skipped(one) and not marked_cells.kind_of_checks(one)]
    # The stored files must exist before any cell reads them.
    code.sort(key=lambda one: not source_of(one[1]).startswith(release.FILES_CELL))
    start, notes, text = 0, [], ""
    ends: dict[int, int] = {}
    with contextlib.closing(Session(template, TIMEOUT)) as session:
        session.provide_exercise(exercise)
        # The notebook finds its exercise by this file, which a new one does not have yet.
        session.provide(f"{exercise.name}/{REQUIREMENTS}", b"")
        for index, cell in code:
            outputs = session.run(index + 1, source_of(cell))["outputs"]
            errors = "".join(one["text"] for one in outputs if one.get("name") == "stderr")
            if error := _ERROR.search(errors):
                notes.append(f"Cell {index + 1} of your solution shows an error: {error[0][:200]}")
            before, text = text, session.answers([]).journal or ""
            length = len(read_journal(text)) if text else 0
            if not before or not (ends or is_solution(cell)):
                start = length
            elif text.count('"request"') > before.count('"request"'):
                ends[length] = index
        answers = session.answers(variables).answers
        if session.verdict != "graded":
            raise K8sLabError(f"cell {session.guilty[0][0]} does not finish in the grader ({session.verdict})")
        notes += session.errors
    if not text:
        raise K8sLabError(" ".join(["The notebook has no `lab`: its first cell must create one.", *notes[:1]]))
    return _Run(read_journal(text), start, ends, answers, notes)


def _resource(lab: Lab, obj: Any) -> str:
    with contextlib.suppress(K8sLabError):
        return str(lab.client.scheme.by_kind(obj.apiVersion, obj.kind).group_resource)
    # The solution has deleted the object's definition, so no object can be found.
    return "componentstatuses"


def _replay(
    lab: Lab, journal: Journal, start: int, tasks: dict[int, int | None]
) -> tuple[list[Item], list[Step | Exec]]:
    """Replay the solution's part of the journal on a lab, and return its objects and its requests."""
    snapshot, position = lab.history.snapshot(), Start(len(lab.cluster.journal))
    kinds = (
        "pods",
        "services",
        *(f"{one}.apps" for one in ("deployments", "statefulsets", "daemonsets")),
        "jobs.batch",
    )
    given = (one for kind in kinds for one in snapshot.list(kind) if not is_managed(one))
    items = {_key(one): Item(given=one) for one in given}
    steps: list[Step | Exec] = []
    sessions: dict[int, Exec] = {}
    declared: dict[Key, Any] = {}
    for index, entry in enumerate(journal.entries[start - 1 :], start - 1):
        # A wait at the start of the solution is merged into the last entry of the set-up.
        if is_components(entry) or (index < start and entry.kind != "advance"):
            continue
        if entry.time > lab.cluster.clock.now:
            lab.cluster.gate.advance(entry.time)
        revision = lab.history.revision
        with contextlib.suppress(K8sLabError, KeyError, TypeError, ValueError):
            enter_recorded(lab.cluster, entry)
        if entry.kind == "stream" and entry.data.get("action") == "input" and entry.data.get("session") in sessions:
            sessions[entry.data["session"]].typed.extend(map(str, entry.data["values"][:1]))
        if entry.kind != "request":
            continue
        if entry.data.get("subresource") == "exec" and (step := _exec(lab, entry.data, items)):
            sessions[lab.cluster.sessions.opened] = step
            steps.append(step)
        task = next((task for end, task in tasks.items() if index < end), None)
        for change in lab.history.changes(revision):
            obj = change.object
            if not hasattr(obj, "kind") or obj.kind in ("Event", "Lease") or is_managed(obj):
                continue
            if entry.data.get("resource") != _resource(lab, obj).partition(".")[0]:
                continue
            item = items.setdefault(_key(obj), Item(given=change.before))
            if change.after is None or obj.metadata.deletionTimestamp:
                item.deleted_in = task
                steps += [Step(_key(obj), None)] * (Step(_key(obj), None) not in steps[-1:])
            else:
                item.versions.append(Version(obj, task))
                if obj.kind == "Node" and isinstance(entry.data.get("body"), dict):
                    steps.append(Step(_key(obj), entry.data["body"]))
        now = {one.key: one.body for one in declared_on(lab, [], position)}
        steps += [Step(key, body) for key, body in now.items() if declared.get(key) != body]
        declared = now
    return list(items.values()), steps


def _exec(lab: Lab, request: dict[str, Any], items: dict[Key, Item]) -> Exec | None:
    """Return the step for a request to run a command. It names the workload, because a Pod's name can be random."""
    for key, item in items.items():
        is_candidate = key.namespace == request.get("namespace") and pod_spec(item.object) and key.kind not in BATCH
        if is_candidate and any(one.metadata.name == request.get("name") for one in pods_of(lab, item.object)):
            return Exec(key, request.get("body") or {}, [])
    return None


def _key(obj: Any) -> Key:
    return Key(obj.kind, obj.metadata.namespace or "", obj.metadata.name)
