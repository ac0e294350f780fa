"""An exercise as a learner has it: checks of one's own work, with hints one at a time."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from html import escape
from pathlib import Path
from types import ModuleType
from typing import TYPE_CHECKING, Any

from k8slab import textfile
from k8slab.course.check import Check, Verdict, checks_of, run_checks
from k8slab.course.content import find, nearest
from k8slab.course.own import Task, learner_here, own_values
from k8slab.course.predict import Prediction, marked
from k8slab.course.prepared import prepare, scenario_of
from k8slab.course.progress import Progress, course_root
from k8slab.course.questions import load_questions
from k8slab.course.rehearsal import CannotRehearse, notebook_path, rehearse
from k8slab.course.shell import plain_answers
from k8slab.errors import K8sLabError
from k8slab.sim.journal import Journal

if TYPE_CHECKING:
    from k8slab.lab import Lab

#: How often each check failed since the kernel was started, by the folder of its exercise: a cell that makes its
#: Exercise anew each time it runs must not forget which hint comes next.
_FAILURES: dict[Path, dict[str, int]] = {}


SAVED = "Checked: your notebook as it was last saved, run from the top. Grading does the same, on other clusters."

LATER = "Checked once the whole notebook has run."
#: Whether this process runs a notebook for its answers alone (`rehearsal.py`): then nothing is checked meanwhile.
REHEARSING = False


def _runs_for_answers() -> bool:
    """Whether this process runs a notebook for its answers: a rehearsal, a grader's worker, or nbgrader's kernel."""
    return REHEARSING or os.environ.get("NBGRADER_EXECUTION") == "autograde"


class ExerciseError(K8sLabError):
    """An exercise is not where it was looked for, or has no such question."""


class Feedback:
    """Verdicts to show, with notes below them: a short table in a notebook, lines elsewhere."""

    def __init__(self, verdicts: list[Verdict], hints: dict[str, str], footer: str, notes: Sequence[str] = ()) -> None:
        self.verdicts, self._hints, self._footer, self.notes = verdicts, hints, footer, tuple(notes)

    @property
    def passed(self) -> bool:
        """Whether something was checked, and every check is met."""
        return bool(self.verdicts) and all(verdict.passed for verdict in self.verdicts)

    def __repr__(self) -> str:
        lines = []
        for verdict in self.verdicts:
            lines.append(f"{'✓' if verdict.passed else '✗'} {verdict.title}")
            if not verdict.passed:
                lines.append(f"    {verdict.reason}")
                if self._hints.get(verdict.name):
                    lines.append(f"    Hint: {self._hints[verdict.name]}")
        lines += [f"! {note}" for note in self.notes]
        return "\n".join([*lines, self._footer] if self._footer else lines)

    def _repr_html_(self) -> str:
        reasons = [verdict.reason for verdict in self.verdicts]
        rows = "".join(
            self._row(verdict, "as above" if verdict.reason in reasons[:number] else verdict.reason)
            for number, verdict in enumerate(self.verdicts)
        )
        rows += "".join(f'<li style="margin:.35rem 0"><b>!</b>&nbsp; {marked(note)}</li>' for note in self.notes)
        foot = (
            f'<p style="opacity:.75;font-size:.9em;margin:.4rem 0 0">{escape(self._footer)}</p>' if self._footer else ""
        )
        return (
            '<div style="font-family:var(--jp-ui-font-family,system-ui);max-width:46rem">'
            f'<ul style="list-style:none;padding:0;margin:.3rem 0">{rows}</ul>{foot}</div>'
        )

    def _row(self, verdict: Verdict, reason: str) -> str:
        mark, colour = ("✓", "#009E73") if verdict.passed else ("✗", "#D55E00")
        more = ""
        if not verdict.passed:
            more = f'<div style="margin:.1rem 0 .1rem 1.6em">{marked(reason)}</div>'
            hint = self._hints.get(verdict.name)
            if hint:
                more += f'<div style="margin:.1rem 0 .1rem 1.6em;opacity:.85"><b>Hint:</b> {marked(hint)}</div>'
        title = marked(verdict.title)
        return f'<li style="margin:.35rem 0"><b style="color:{colour}">{mark}</b>&nbsp; {title}{more}</li>'


class Exercise:
    """An exercise by its name; its checks are read from ``checks.py`` beside the notebook.

    >>> exercise = Exercise("self-healing")        # doctest: +SKIP
    >>> exercise.check(manifest=manifest)          # doctest: +SKIP

    ``learner`` is a login or an e-mail address: some exercises have other numbers and names for each learner (``own``).
    JupyterHub tells it by itself. Raises ExerciseError where there is no such exercise.
    """

    footer = "These are the public checks. Grading uses other clusters, with other failures."

    def __init__(self, name: str, folder: str | Path | None = None, learner: str = "") -> None:
        self.name = name
        self.folder = _find(name, Path(folder) if folder else Path.cwd())
        self.learner = str(learner).strip() or learner_here()
        self.own = own_values(self.folder, self.learner)
        # Who runs a notebook for its answers has them checked later, and mostly elsewhere.
        self._loaded = None if _runs_for_answers() else load_checks(self.folder / "checks.py")
        self._failures = _FAILURES.setdefault(self.folder.resolve(), {})
        self._progress = Progress(course_root(self.folder.resolve()) or course_root(Path.cwd()))

    @property
    def _checks(self) -> list[Check]:
        if self._loaded is None:
            self._loaded = load_checks(self.folder / "checks.py")
        return self._loaded

    def check(self, lab: Any = None, task: int | None = None, **answers: Any) -> Feedback:
        """Check answers by name: ``exercise.check(manifest=manifest)``; pass ``lab=lab`` where what you did counts.

        ``task`` leaves out what belongs to other tasks, which may still lie before you.

        A hint appears from the second failure of the same check on. Raises ExerciseError for an unknown answer.
        """
        if _runs_for_answers():
            return Feedback([], {}, LATER)
        journal = Journal.loads(lab.cluster.dump_journal()) if lab is not None else None
        asked = set(answers) | ({"journal"} if lab is not None else set())
        chosen = [one for one in self._checks if set(one.answers) <= asked and task in (None, one.task)]
        if not chosen:
            raise ExerciseError(f"{self.name} asks nothing about {', '.join(sorted(asked)) or 'that'}: {self._known()}")
        verdicts = self._run(chosen, answers, journal, lab)
        return self._feedback(chosen, verdicts, self.footer)

    def lab(self, seed: int = 1) -> Lab:
        """The lab that this exercise has prepared, with what has gone wrong in it.

        ``seed``: with another one it went wrong elsewhere. Raises ExerciseError where the exercise prepares none.
        """
        source = self._scenario()
        if not source:
            raise ExerciseError(f"{self.name} prepares no lab: make one with Lab(workers=3)")
        return prepare(source, seed)

    def task(self) -> Task:
        """What is to be done, with the learner's own values in it. Raises ExerciseError where the notebook says it."""
        path = self.folder / "task.md"
        if not path.is_file():
            raise ExerciseError(f"{self.name} has no text of its own for each learner: its notebook says what to do")
        return Task(textfile.read(path), self.own, self.learner)

    def _scenario(self) -> str:
        return scenario_of(self.folder, self.own)

    def rehearse(self) -> Feedback:
        """Check your saved notebook as grading begins: all of it run from the top, in a process of its own.

        Save it first. Where no process can be started, it says what to do instead.
        """
        if _runs_for_answers():
            return Feedback([], {}, LATER)
        shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
        namespace = shell.user_ns if shell else {}
        names = [name for name in self._names() if name != "journal"]
        try:
            found = rehearse(notebook_path(self.folder, namespace), names, self.folder, self.learner)
        except CannotRehearse as error:
            return Feedback([], {}, "", [str(error)])
        notes = [*found.errors, *_differences(found.answers, namespace)]
        verdicts = [Verdict(one, *found.verdicts.get(one.name, (False, "it was not checked"))) for one in self._checks]
        return self._feedback(self._checks, verdicts, SAVED, notes)

    def judge(self, answers: dict[str, Any], lab: Lab | None, replay: bool = False) -> list[Verdict]:
        """The verdicts of all public checks on answers by name, and on the lab that was worked on.

        With ``replay`` they get only its journal, as in grading.
        """
        journal = Journal.loads(lab.cluster.dump_journal()) if lab is not None else None
        return self._run(self._checks, answers, journal, None if replay else lab)

    def _run(
        self, checks: list[Check], answers: dict[str, Any], journal: Journal | None, lab: Lab | None = None
    ) -> list[Verdict]:
        """The verdicts on clusters that are the same each time."""
        return run_checks(checks, answers, 11, journal, lab, self._scenario(), self.own)

    def _feedback(
        self, checks: list[Check], verdicts: list[Verdict], footer: str, notes: Sequence[str] = ()
    ) -> Feedback:
        self._progress.note(self.name, [verdict.name for verdict in verdicts if verdict.passed])
        return Feedback(verdicts, self._hints(checks, verdicts), footer, notes)

    def _hints(self, checks: list[Check], verdicts: list[Verdict]) -> dict[str, str]:
        hints: dict[str, str] = {}
        for one, verdict in zip(checks, verdicts, strict=True):
            if verdict.passed:
                self._failures.pop(one.name, None)
                continue
            self._failures[one.name] = self._failures.get(one.name, 0) + 1
            steps = [step.strip() for step in one.hint.split("\n") if step.strip()]
            # The first failure speaks for itself; then one hint more each time.
            if self._failures[one.name] > 1 and steps:
                hints[one.name] = steps[min(self._failures[one.name] - 2, len(steps) - 1)]
        return hints

    def _known(self) -> str:
        return f"its answers are {', '.join(self._names())}"

    def _names(self) -> list[str]:
        return list(dict.fromkeys(name for one in self._checks for name in one.answers))


class Lesson(Exercise):
    """A lesson by its name: its predictions, and its challenge, which is checked like an exercise but not graded.

    >>> lesson = Lesson("03-pod")                  # doctest: +SKIP
    >>> guess = lesson.predict("exit-code-0")      # doctest: +SKIP
    >>> guess.reveal()                             # doctest: +SKIP
    """

    footer = ""

    def predict(self, name: str) -> Prediction:
        """The question of this name from the lesson's `questions.yaml`. Raises ExerciseError where there is none."""
        questions = load_questions(self.folder / "questions.yaml")
        if name not in questions:
            raise ExerciseError(f"{self.name} has no question {name!r}: it has {', '.join(questions) or 'none'}")
        return questions[name].asked()


def load_checks(path: Path, text: str | None = None) -> list[Check]:
    """The checks that a Python file (or ``text`` in its place) defines. Raises ExerciseError where it does not load."""
    found = checks_of(_load(path, text))
    if not found:
        raise ExerciseError(f"{path} defines no check")
    return found


def _load(path: Path, text: str | None = None) -> dict[str, Any]:
    """What a Python file of the course defines."""
    module = ModuleType(f"k8slab_{path.stem}_{path.parent.name.replace('-', '_')}")
    module.__file__ = str(path)
    try:
        # Trusted code of the course's own (never a submission's).
        exec(compile(path.read_bytes() if text is None else text, str(path), "exec"), module.__dict__)
    except OSError as error:
        raise ExerciseError(f"cannot read the {path.stem}: {error}") from None
    except Exception as error:
        raise ExerciseError(f"the {path.stem} in {path} does not load: {type(error).__name__}: {error}") from error
    return module.__dict__


def _differences(answers: dict[str, Any], namespace: dict[str, Any]) -> list[str]:
    """A note on each answer that is another in this session than after a run from the top."""
    here, _ = plain_answers(namespace, answers)
    return [
        f"`{name}` has another value in this session. Save the notebook and run this cell again; "
        "if it stays so, a cell has been changed, deleted or run out of order since."
        for name, value in here.items()
        if value != answers[name]
    ]


def _find(name: str, start: Path) -> Path:
    found = find(name, start)
    if found is None:
        meant = nearest(name)
        todo = (
            f"did you mean {meant!r}?"
            if meant
            else "open the notebook in the folder that `k8slab lab` makes (k8slab-course, unless --dir says otherwise)"
        )
        raise ExerciseError(f"there is no lesson or exercise {name!r} in {start} or above, nor in this release: {todo}")
    return found
