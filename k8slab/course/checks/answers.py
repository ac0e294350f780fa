"""The manifest that a notebook submits as the answer to an exercise.

An answer whose name ends in ``manifest`` is the variable of that name, unless it is blank. Otherwise it is the desired
state on ``lab`` (``notebook/desired_state.py``) without earlier attempts (``earlier_attempts.py``). Public checks,
``rehearse()`` and the grader all call ``answer_in``.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, MutableMapping, Sequence
from contextlib import suppress
from typing import Any

from k8slab.course.checks.earlier_attempts import left_out
from k8slab.course.checks.left_out import Answer as Answer
from k8slab.course.checks.left_out import LeftOut, Part, Reason, joined
from k8slab.explain.hints.manifest import field as field
from k8slab.explain.hints.manifest import objects_in as objects_in
from k8slab.kube.api import codec, documents
from k8slab.notebook.desired_state import AnswerRun, Declared, Key, Start, YamlCell, declared_on

#: The name under which a notebook's namespace holds its ``YamlCells``.
VARIABLE = "_k8slab_yaml_cells"


class YamlCells:
    """The runs of a notebook's YAML cells, oldest first.

    ``created`` names the objects that the cells created. ``pinned`` holds the answers that a check has tied to a name,
    each with the cell that was the latest at that time. ``exercise`` was open when the latest cell ran.
    ``answer_runs`` are the runs of the exercise's answer cells, whether they have YAML or commands.
    """

    def __init__(self) -> None:
        self.cells: list[YamlCell] = []
        self.created: set[str] = set()
        self.pinned: dict[str, tuple[YamlCell | None, Answer]] = {}
        self.exercise: object = None
        self.answer_runs: list[AnswerRun] = []

    @property
    def latest(self) -> YamlCell | None:
        """The cell that ran last."""
        return self.cells[-1] if self.cells else None

    def add(self, cell: YamlCell, deleted: Collection[str], exercise: object) -> None:
        """Record a run. The cell's earlier runs become stale, as do the runs of the cells with the ``deleted`` ids."""
        for one in self.cells:
            one.is_stale |= one.id is not None and (one.id == cell.id or one.id in deleted)
        self.cells, self.exercise = [*(one for one in self.cells if one.lab is cell.lab), cell], exercise


def yaml_cells(namespace: MutableMapping[str, Any]) -> YamlCells:
    """Return the record of a notebook's YAML cells, and create it on first use."""
    found: YamlCells = namespace.setdefault(VARIABLE, YamlCells())
    return found


def start_answer_cell(namespace: MutableMapping[str, Any], number: int) -> Callable[[], None]:
    """Note that the answer cell with this number starts to run. Return the function to call when it has ended."""
    cells, lab = yaml_cells(namespace), namespace.get("lab")
    latest, first = cells.latest, _journal_length(lab)

    def end() -> None:
        if cells.latest is not None and cells.latest is not latest:
            cells.latest.answer_cell = number
        now: Any = namespace.get("lab")
        run = AnswerRun(number, now, range(first if now is lab else 0, _journal_length(now)))
        cells.answer_runs = [*(one for one in cells.answer_runs if one.lab is now), run]

    return end


def _journal_length(lab: object) -> int:
    from k8slab.notebook.lab import Lab

    return len(lab.cluster.journal) if isinstance(lab, Lab) else 0


def is_manifest_name(name: str) -> bool:
    """Return whether an answer of this name can be written as a YAML cell."""
    return name.endswith("manifest")


def is_blank(value: object) -> bool:
    """Return whether a variable holds no answer yet."""
    return value is None or (isinstance(value, str) and not value.strip())


class Answerable:
    """The base class of `Exercise` and `Lesson`, by which `opened` finds them without importing them."""

    learner: str
    own: dict[str, Any]


def opened(namespace: Mapping[str, Any]) -> Any:
    """Return the Exercise or Lesson that a notebook opened last, or None."""
    return next((one for one in reversed(list(namespace.values())) if isinstance(one, Answerable)), None)


def answer_in(namespace: Mapping[str, Any], name: str, names: Iterable[str]) -> Answer:
    """Return the manifest to grade if the variable ``name`` is blank. ``names`` are all answers of the exercise."""
    cells = namespace.get(VARIABLE)
    cells = cells if isinstance(cells, YamlCells) else YamlCells()
    if name in cells.pinned:
        return cells.pinned[name][1]
    # With several manifests, the commands after the last YAML cell may belong to another task.
    return _built(namespace, name, cells, until_cell=sum(map(is_manifest_name, names)) > 1)


def pin(namespace: MutableMapping[str, Any], name: str, has_passed: bool) -> None:
    """Save the current desired state as the answer ``name``, unless it is the work on another task."""
    cells = yaml_cells(namespace)
    others = [one for other, one in cells.pinned.items() if other != name]
    if name in cells.pinned:
        has_new_cell = cells.pinned[name][0] is not cells.latest
        if any(cell is cells.latest for cell, _ in others) if has_new_cell else has_passed:
            return
    answer = _built(namespace, name, cells)
    if answer.text and (cells.latest, answer) not in others:
        cells.pinned[name] = cells.latest, answer


def _built(namespace: Mapping[str, Any], name: str, cells: YamlCells, until_cell: bool = False) -> Answer:
    """Return what the learner has built on the notebook's lab."""
    from k8slab.notebook.lab import Lab

    exercise, lab, latest = opened(namespace), namespace.get("lab"), cells.latest
    if exercise is not None and not exercise.is_graded:
        # A lesson's lab is full of examples, so its challenge is one cell.
        return Answer(latest.text if latest else "")
    # A notebook that has the variable asks for a string, so experiments on its lab are not an answer.
    accepts_commands = exercise is not None and name not in namespace and isinstance(lab, Lab)
    runs = cells.answer_runs
    if latest is None:
        return _answer_on(lab, [], exercise, runs) if accepts_commands else Answer()
    has_restarted = accepts_commands and latest.lab is not lab and cells.exercise is not exercise
    if has_restarted and declared_on(lab, [], exercise._start_of(lab)):
        return _answer_on(lab, [], exercise, runs)
    return _answer_on(latest.lab, cells.cells, exercise, runs, latest.entries.stop if until_cell else None)


def _answer_on(
    lab: Any, cells: Sequence[YamlCell], exercise: Any, runs: Sequence[AnswerRun], end: int | None = None
) -> Answer:
    objects = declared_on(lab, cells, exercise._start_of(lab) if exercise else Start(), end, runs)
    if not objects and not cells:
        # The learner may have typed the answer into the setup cell.
        objects = declared_on(lab, cells, Start(exercise.prepared_inputs - 1))
    dropped = left_out(objects, _public_checks(exercise) if exercise and len(objects) > 1 else "")
    kept = [one for one in objects if one not in dropped]
    is_whole = bool(cells) and _is_whole_answer(cells[-1], kept)
    missing = [
        LeftOut(Part(one.key, _yaml(one)), reason, tuple(rival.key for rival in rivals))
        for one, (reason, rivals) in dropped.items()
    ]
    missing += [LeftOut(Part(key), Reason.REJECTED) for key in _rejected(cells[:-1], objects)]
    parts = tuple(Part(one.key, _yaml(one)) for one in kept) if missing or not is_whole else ()
    return Answer(cells[-1].text if is_whole else joined(parts), tuple(missing), parts if missing else ())


def _public_checks(exercise: Any) -> str:
    """Return the text of an exercise's public checks and the learner's own values, in which names are searched."""
    with suppress(OSError):
        return str((exercise.folder / "checks.py").read_text(encoding="utf-8", errors="replace") + repr(exercise.own))
    return ""


def _rejected(cells: Sequence[YamlCell], objects: Sequence[Declared]) -> list[Key]:
    """Return the objects of these cells that the cluster rejected, unless the learner has created them since."""
    known, found = {(one.key.kind, one.key.name) for one in objects}, []
    for cell in cells:
        if cell.accepted is None or cell.is_stale:
            continue
        for body in cell.objects():
            kind, name = str(body.get("kind")), str(field(body, "metadata", "name"))
            if (kind, name) not in known and f"{kind}/{name}".lower() not in cell.accepted:
                found.append(Key(kind, "", name))
    return found


def _is_whole_answer(cell: YamlCell, objects: Sequence[Declared]) -> bool:
    """Return whether to grade the latest cell's own text, so that errors have its line numbers."""
    if own := cell.objects():
        # A learner who cleans up the lab afterwards has not withdrawn the answer.
        return not objects or own == [one.body for one in objects]
    # Invalid YAML is reported, unless the learner has gone on with commands.
    return cell.accepted is not None and all(one.position < cell.entries.stop for one in objects)


def _yaml(one: Declared) -> str:
    """Return an object as YAML, in the learner's own text if no command has changed it."""
    typed = (part for part in documents.split(one.cell.text if one.cell else "") if objects_in(part) == [one.body])
    return (next(typed, "") or codec.encode_yaml(one.body)).strip("\n") + "\n"
