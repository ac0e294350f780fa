"""`Exercise`: the object with which a notebook checks a learner's work."""

from __future__ import annotations

import os
import sys
import textwrap
from collections.abc import Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any
from weakref import WeakKeyDictionary

from k8slab.base import textfile
from k8slab.base.i18n import N_, _, ngettext, set_language, translate
from k8slab.base.installer import install_command
from k8slab.base.sim.journal import Journal
from k8slab.course.checks.answers import (
    VARIABLE,
    Answer,
    Answerable,
    YamlCells,
    answer_in,
    is_blank,
    is_manifest_name,
    opened,
    pin,
)
from k8slab.course.checks.check import FILES, Check, Verdict, has_several_tasks, run_checks
from k8slab.course.checks.left_out import best_answer
from k8slab.course.checks.prepared import prepare, scenario_of, version_of
from k8slab.course.exercises import answer_notes, help_log, markdown_answers, rehearsal, solution_quiz
from k8slab.course.exercises.assessment import KEY, assessment_of, sets_exam
from k8slab.course.exercises.caller_variables import caller_variables, require_found
from k8slab.course.exercises.cell_history import CellHistory, history_of
from k8slab.course.exercises.check_files import has_checks, public_checks, requirements_in
from k8slab.course.exercises.errors import ExerciseError
from k8slab.course.exercises.feedback import START_AGAIN, Feedback
from k8slab.course.exercises.file_tracker import tracker_of
from k8slab.course.exercises.learner_values import TaskText, learner_here, own_values
from k8slab.course.exercises.running_shell import running_shell
from k8slab.course.records import results
from k8slab.course.records.progress import Progress, course_root
from k8slab.course.structure.content import find, has_author_copy, nearest
from k8slab.course.structure.release import object_cells, read_exercise
from k8slab.course.structure.steps import step_after
from k8slab.course_files.marked_cells import ReleaseError
from k8slab.notebook.desired_state import Start

if TYPE_CHECKING:
    from k8slab.course.exercises.hand_in import HandIn
    from k8slab.notebook.lab import Lab
    from k8slab.widgets.proposal import ProposalView

SAVED = N_("This is the result of your saved notebook, run from the top. Grading may use further checks.")
UNSAVED = N_(
    "Save the notebook (File > Save Notebook), then run this cell again: your session passes checks that the saved "
    "notebook fails. If this message remains, make sure that the cells contain every command you used, in order. "
    "What you did in the terminal and on the board is replayed too, including mistakes."
)
IN_BROWSER = N_(
    "These checks used your current session. To make sure that the notebook also works from the top, as it must for "
    "grading, show Jupyter's menus and choose Kernel > Restart Kernel and Run All Cells."
)
CHANGED = N_("The notebook changed while it was being checked. Run this cell again before you submit.")
NOTHING_PUBLIC = N_("There is no check for this that you can run.")
NO_CHECKS = N_("This exercise has no checks yet. Press Propose checks, or write `checks.yaml`.")
LATER = "Checked once the whole notebook has run."
#: True if this process runs a notebook only to collect its answers, as the grader's worker does. It runs no checks.
REHEARSING = False
#: The seed of the labs that public checks create.
CHECK_SEED = 11


def _runs_for_answers() -> bool:
    """Return whether this process runs a notebook only to collect its answers for checking.

    This is so in a grader's worker, also during `Exercise.rehearse`, and in nbgrader's kernel.
    """
    return REHEARSING or os.environ.get("NBGRADER_EXECUTION") == "autograde"


def _takes_files(check: Check, asked: set[str]) -> bool:
    """Return whether a requirement can be checked on a manifest that was passed in place of a lab."""
    return check._accepts_files and FILES in asked and set(check.answers) <= {*asked, "journal"}


class Exercise(Answerable):
    """An exercise, whose public checks come from ``checks.yaml`` and ``checks.py`` next to its notebook.

    Args:
        name: The name of the exercise's directory.
        folder: The directory in which the search for the exercise starts. The default is the current directory.
        learner: The learner's login or email address, which selects the values of an exercise with per-learner
            variants. On JupyterHub it defaults to the user name.
        language: The language of the questions, the feedback and the widgets, such as ``"zh"``. Translated notebooks
            pass it.

    Attributes:
        own (dict): This learner's values.
        diagnosed (set[str]): The objects for which the learner asked for a diagnosis that counts as a hint. ``"*"`` is
            the whole cluster. The learner's copy of the course stores them with the progress.

    Raises:
        ExerciseError: The exercise does not exist, or its checks cannot be loaded.

    Examples:
        >>> exercise = Exercise("repair-a-manifest")
        >>> verdict = exercise.judge({"manifest": ""}, lab=None)[0]
        >>> verdict.title, verdict.passed
        ('The cluster accepts the manifest', False)
    """

    footer = N_("If you hand this in for a class, grading may use further checks and other clusters.")
    is_graded = True
    #: Whether the notebook stores the files that it reads.
    _stores_files = True

    def __init__(self, name: str, folder: str | Path | None = None, learner: str = "", language: str = "") -> None:
        self.name = name
        self.folder = _find(name, Path(folder) if folder else Path.cwd())
        self.learner = str(learner).strip() or learner_here()
        self.own = own_values(self.folder, self.learner)
        # When a notebook is run to collect its answers, they are checked later, usually in another process.
        # A lesson needs no challenge.
        # An author's mistake in the checks appears at the next check, and does not stop the set-up.
        self._is_authors = self.is_graded and not _runs_for_answers() and has_author_copy(self.folder)
        is_lazy = _runs_for_answers() or self._is_authors or not has_checks(self.folder)
        self._loaded = None if is_lazy else public_checks(self.folder)
        #: The number of journal entries that the prepared lab had when the learner received it.
        self.prepared_inputs = 0
        self._starts: WeakKeyDictionary[Lab, Start] = WeakKeyDictionary()
        self._history: CellHistory | None = None
        self._yaml_cells = YamlCells()  # outside IPython, where no namespace keeps them
        if (shell := running_shell()) is not None:
            # Released copies of a lesson call `Lab()`, and their later cells name the packages of its version.
            shell.k8slab_kubernetes = version_of(self._scenario())
        if self.is_graded and shell is not None:
            self._watch_setup(shell)
            self._history = history_of(shell)
            self._history.answer_cells = {} if _runs_for_answers() else self._answer_cells()
        self._passed: set[str] = set()
        self._failed: list[str] = []  # in assessment mode, the names of the checks that failed last
        self._hints_given: set[str] = set()
        #: The manifests that were checked last as strings, by answer name. They need not be on the learner's lab.
        self._typed_manifests: dict[str, str] = {}
        self._progress = Progress(course_root(self.folder.resolve()) or course_root(Path.cwd()))
        self.diagnosed = self._progress.met(f"{name}/hints")
        self._assessment = assessment_of(self.folder)
        if self._assessment and (shell := running_shell()) is not None:
            help_log.restore(shell.user_ns, [])
            if KEY not in self.own:  # An incident or an exam sets the rules of its own labs.
                shell.events.register("post_run_cell", lambda _result: self._limit_lab(shell.user_ns))
        # The answers that a notebook gives for grading must not depend on its language.
        if language and not _runs_for_answers():
            set_language(language)
        is_tracked = self.is_graded and self._stores_files and not _runs_for_answers()
        self._files = tracker_of(running_shell(), self._saved) if is_tracked else None

    def _answer_cells(self) -> dict[str, int]:
        """Return the numbers of the answer cells that contribute to one manifest, by cell ID."""
        with suppress(ReleaseError, ExerciseError, OSError):
            cells = object_cells(read_exercise(self.folder))
            return cells if cells and sum(map(is_manifest_name, self._names())) == 1 else {}
        return {}

    def _watch_setup(self, shell: Any) -> None:
        """Record the state of ``lab`` after the running cell, because a setup cell's objects are not an answer."""
        earlier = shell.user_ns.get("lab")

        def note_start(_result: object) -> None:
            from k8slab.notebook.lab import Lab

            shell.events.unregister("post_run_cell", note_start)
            if isinstance(lab := shell.user_ns.get("lab"), Lab) and lab is not earlier:
                self._starts[lab] = self._start_of(lab)._replace(position=len(lab.cluster.journal))

        shell.events.register("post_run_cell", note_start)

    def _start_of(self, lab: Lab) -> Start:
        return self._starts.get(lab, Start(self.prepared_inputs - 1))

    def _limit_lab(self, namespace: dict[str, Any]) -> None:
        """Apply assessment mode to the notebook's ``lab``, which the learner may have created with ``Lab()``."""
        from k8slab.notebook.lab import Lab

        if opened(namespace) is self and isinstance(lab := namespace.get("lab"), Lab):
            help_log.limit_diagnosis(lab, self._assessment)

    @property
    def _checks(self) -> list[Check]:
        if self._loaded is None:
            is_draft = self.is_graded and not has_checks(self.folder)
            self._loaded = [] if is_draft else public_checks(self.folder)
        return self._loaded

    def check(self, lab: Any = None, task: int | None = None, yaml: str = "", **answers: Any) -> Feedback:
        """Check your answers: your YAML, your variables and what you did on ``lab``.

        By default the answers come from the notebook's variables, or in marimo and in a script from the caller's. If
        you pass ``lab`` or answers by name, only those are checked.

        Args:
            lab: The lab that you worked on.
            task: Run only the checks of this task.
            yaml: The name of the answer that the current YAML is for, if the notebook asks for several manifests.
            **answers: Answers by name, such as ``manifest=text``.

        Returns:
            The results, with a hint for each failed check, and the manifest that will be graded.

        Raises:
            ExerciseError: No check uses the given answers or belongs to the task. Outside Jupyter, also if an answer
                is not found.
        """
        namespace = self._variables()
        self._reload_for_author()
        if yaml:
            passed = [one.name in self._passed for one in self._loaded or () if yaml in one.answers]
            pin(namespace, yaml, has_passed=bool(passed) and all(passed))
        if _runs_for_answers():
            return Feedback([], {}, LATER)
        chosen = [one for one in self._checks if task in (None, one.task)]
        asked = set(answers) | ({"journal"} if lab is not None else set())
        if asked:
            chosen = [one for one in chosen if set(one.answers) <= asked or _takes_files(one, asked)]
        else:
            from k8slab.notebook.lab import Lab

            names = [name for one in chosen for name in one.answers]
            answers = {name: namespace.get(name) for name in names if name != "journal"}
            lab = namespace["lab"] if "journal" in names and isinstance(namespace.get("lab"), Lab) else None
        if not chosen and not asked and self.is_graded:
            if requirements_in(self.folder).hidden_points is not None:
                return Feedback([], {}, "", [_(NOTHING_PUBLIC), *self._hidden_notes()])
            if not self._checks:
                return Feedback([], {}, "", [_(NO_CHECKS)])
        if not chosen:
            about = ", ".join(sorted(asked)) or f"task {task}"
            raise ExerciseError(f"{self.name} asks nothing about {about}: {self._known()}")
        blank = [name for name, value in answers.items() if is_manifest_name(name) and is_blank(value)]
        built = {name: answer_in(namespace, name, self._names()) for name in blank}
        written = {name: one.text for name, one in built.items()}
        if not asked and running_shell() is None:
            found = {*namespace, *(name for name, text in written.items() if text), *(["journal"] if lab else [])}
            require_found(dict.fromkeys(name for one in chosen for name in one.answers if name not in found))
        journal = Journal.loads(lab.cluster.dump_journal()) if lab is not None else None
        verdicts = self._run_best(chosen, answers, built, journal, lab)
        written, has_failed = {name: one.text for name, one in built.items()}, not all(one.passed for one in verdicts)
        notes = [*self._cell_type_notes(), *answer_notes.checked_objects(written.values())] if has_failed else []
        feedback = self._feedback(verdicts, self.footer, [*notes, *answer_notes.left_out(built.values(), has_failed)])
        feedback.manifests = {name: text for name, text in written.items() if text and self.is_graded}
        if feedback.passed and (lab is not None or written):
            feedback.warning = self._removed_commands(with_yaml=lab is not None)
        for name in filter(is_manifest_name, answers):
            self._typed_manifests[name] = "" if name in blank else str(answers[name])
        if self._may_offer_quiz(feedback):
            self._offer_quiz(feedback, namespace.get("lab") if lab is None else lab, list(written.values()))
        return feedback

    def _may_offer_quiz(self, feedback: Feedback) -> bool:
        """Return whether a learner has now passed all checks, of work in which help is not limited."""
        is_finished = feedback.passed and all(one.name in self._passed for one in self._checks)
        return is_finished and solution_quiz.has_learner() and not self._assessment and not sets_exam(self.folder)

    def _offer_quiz(self, feedback: Feedback, lab: object, derived: list[str]) -> None:
        """Offer questions about the learner's objects, if there are any. `derived` has the manifests from cells."""
        from k8slab.notebook.lab import Lab

        typed = [text for text in self._typed_manifests.values() if text]
        derived = [text for text in derived if text]
        if isinstance(lab, Lab):
            build = solution_quiz.on_fork(lab, self._quiz_start(lab), typed, derived)
        else:
            build = solution_quiz.on_new_lab(self._scenario(), CHECK_SEED, typed + derived)
        if build is not None:
            solution_quiz.SolutionQuiz(self.name, self._progress.root, build).offer_below(feedback)

    def _quiz_start(self, lab: Lab) -> Start:
        """Return the point in a lab's journal from which its objects are the learner's solution."""
        return self._start_of(lab)

    def _cell_type_notes(self) -> list[str]:
        """Return notes on the answers that cannot run, because their cells are not code cells."""
        with suppress(rehearsal.CannotRehearse):
            return markdown_answers.notes(self._saved()) if self.is_graded and running_shell() else []
        return []

    def _reload_for_author(self) -> None:
        """Forget the loaded checks of an author's copy, whose files and cells change while it is open."""
        if self._is_authors:
            self._loaded = None
            if self._history:
                self._history.answer_cells = self._answer_cells()

    def _run_best(
        self, checks: list[Check], answers: dict[str, Any], built: dict[str, Answer], journal: Journal | None, lab: Any
    ) -> list[Verdict]:
        """Run checks, and add to the ``built`` manifests the left-out objects that earn points, as the grader does."""

        @cache
        def run(*texts: str) -> list[Verdict]:
            return self._run(checks, answers | dict(zip(built, texts, strict=True)), journal, lab)

        has_several_cells = len(set(self._history.answer_cells.values())) > 1 if self._history else False
        for name in [name for name, one in built.items() if one.left_out]:

            def score(text: str, name: str = name) -> float:
                texts = (text if other == name else one.text for other, one in built.items())
                return sum(one.points for one in run(*texts))

            is_several = has_several_cells or has_several_tasks(self._checks, name)
            built[name] = best_answer(built[name], score, sum(one.points for one in checks), is_several)
        return run(*(one.text for one in built.values()))

    def _variables(self) -> dict[str, Any]:
        """Return the variables of the notebook, or outside IPython those of the calling code."""
        if running_shell() is not None:
            return _namespace()
        # The exercise comes last, because `opened` takes the last one in a namespace.
        variables = caller_variables(list(self._starts))
        variables.pop("journal", None)
        return {**variables, VARIABLE: self._yaml_cells, "<exercise>": self}

    def _removed_commands(self, with_yaml: bool) -> str:
        """Return a warning if the lab has changes that a run of the notebook from the top would not make."""
        removed = self._history.removed(with_yaml) if self._history else []
        text = _(
            "You edited or deleted a cell after it changed the lab, and `{line}` is gone. Grading runs only what the "
            "notebook has now. If the task needs that step, put each step in a cell of its own. Then show Jupyter's "
            "menus, choose Kernel > Restart Kernel and Run All Cells, and check again."
        )
        return text.format(line=textwrap.shorten(removed[0], 80, placeholder=" …")) if removed else ""

    def lab(self, seed: int = 1) -> Lab:
        """Create the lab that this exercise prepares, including any faults to repair.

        Args:
            seed: The lab's seed. Another seed may put the faults elsewhere.

        Raises:
            ExerciseError: The exercise has no prepared lab.
        """
        source = self._scenario()
        if not source:
            raise ExerciseError(f"{self.name} prepares no lab: create one with Lab(workers=3)")
        lab = prepare(source, seed)
        self.prepared_inputs = len(lab.cluster.dump_journal().splitlines())
        self._starts[lab] = Start(len(lab.cluster.journal), lab.namespace)
        if self._assessment:
            help_log.limit_diagnosis(lab, self._assessment)
        elif lab._help.counts:
            lab._help = lab._help.counted(self._note_diagnosis)
        return lab

    def hint(self) -> Feedback:
        """Show the next hint for the checks that failed last. Use it in graded work whose hints are counted.

        Raises:
            ExerciseError: The hints are not counted: they are off, or the checks show them.
        """
        if self._assessment is None:
            raise ExerciseError(_("this exercise shows its hints with the results: run `exercise.check()`"))
        if self._assessment.hints == "off":
            raise ExerciseError(_("your instructor has turned hints off for this exercise"))
        failed = [one for one in self._checks if one.name in self._failed] if self._failed else []
        hints = {f"{one.name} {number}": line for one in failed for number, line in enumerate(one.hint.splitlines())}
        if new := next((key for key in hints if key not in self._hints_given), None):
            self._hints_given.add(new)
            help_log.note_help(help_log.HINT, new)
        shown = [line for key, line in hints.items() if key in self._hints_given]
        footer = "" if new else N_("There is no further hint for the checks that failed last.")
        return Feedback([], {}, footer, shown, folder=self.folder)

    def _note_diagnosis(self, target: str) -> None:
        self.diagnosed.add(target or "*")
        self._progress.note(f"{self.name}/hints", self.diagnosed)

    def task(self) -> TaskText:
        """Show the task with this learner's values filled in.

        Raises:
            ExerciseError: The exercise has no per-learner task.
        """
        path = self.folder / "task.md"
        if not path.is_file():
            raise ExerciseError(f"{self.name} has the same task for all learners: read it in the notebook")
        return TaskText(translate(textfile.read(path), self.folder), self.own, self.learner)

    def _scenario(self) -> str:
        return scenario_of(self.folder, self.own)

    def rehearse(self) -> Feedback:
        """Grade your saved notebook with the public checks, in an empty folder and with the grader's own code.

        Save the notebook first. The files that it reads are stored in it, and the result lists them. A browser cannot
        start a process, so there the current session is checked instead.

        Returns:
            The results. Their attribute ``submission`` has the bytes of the notebook, or None if it cannot be sent.
        """
        if _runs_for_answers():
            return Feedback([], {}, LATER)
        self._reload_for_author()
        try:
            self._store_files()
        except rehearsal.CannotRehearse as error:
            return Feedback([], {}, "", warning=str(error))
        try:
            feedback = self._rehearse() if rehearsal.has_grader() else self._rehearse_session()
        except rehearsal.CannotRehearse as error:
            return Feedback([], {}, "", [str(error)])
        if self._files and feedback.verdicts:
            self._files.report(feedback)
        return feedback

    def propose(self) -> ProposalView | Feedback:
        """Propose checks from your solution, test them, and write them to ``checks.yaml``. Save the notebook first.

        This is the workbench's **Propose checks** as a widget. A release removes the call.

        Raises:
            ExerciseError: The notebook is not the author's copy of an exercise.
        """
        if _runs_for_answers():
            return Feedback([], {}, LATER)
        from k8slab.course.exercises.author_panel import propose_checks

        return propose_checks(self.folder, _namespace())

    def hand_in(self) -> HandIn | Feedback:
        """Send your saved notebook to your instructor, and then rehearse it. This needs a hub with k8slab's service.

        The receipt appears before the checks run. After your deadline, this warns and still sends the notebook. You can
        hand in again, and the hub keeps every version.

        Returns:
            The receipt, or the reason why there is none, and the results of the rehearsal.

        Raises:
            ExerciseError: This is a lesson, or the notebook does not run on such a hub.
        """
        if _runs_for_answers() or results.restoring:
            return Feedback([], {}, LATER)
        from k8slab.base.hub_client.client import client_here
        from k8slab.course.exercises.hand_in import hand_in

        if not self.is_graded:
            raise ExerciseError(_("a lesson is not handed in: only exercises are"))
        if (client := client_here()) is None:
            raise ExerciseError(
                _("there is no hub to hand in to: run `exercise.rehearse()`, and download the notebook")
            )
        return hand_in(client, self, running_shell())

    def _store_files(self) -> None:
        """Update the files in the saved notebook. Raises CannotRehearse if it cannot be graded without them."""
        if self._files:
            self._files.update()

    def _rehearse_sent(self) -> Feedback:
        """Rehearse for the dialog of the Hand in button, which has no link to the next step."""
        feedback = self.rehearse()
        feedback.next_step = None
        return feedback

    def _saved(self) -> bytes:
        return rehearsal.saved_notebook(self.folder, _namespace())

    def _rehearse(self) -> Feedback:
        """Have the grader check the saved notebook. Raises CannotRehearse."""
        # JupyterLab may save the latest edit or recorded action only after the first attempt has begun.
        for _attempt in range(2):
            submission = self._saved()
            found = rehearsal.rehearse(submission, self.folder, self.learner)
            if is_current := rehearsal.code_cells(self._saved()) == rehearsal.code_cells(submission):
                break
        if not is_current:
            return Feedback([], {}, "", warning=CHANGED)
        if not found.verdicts:
            feedback = Feedback([], {}, "", [*found.errors, *self._hidden_notes()], warning=found.problem)
            feedback.submission = submission
            return feedback
        verdicts = []
        for one in self._checks:
            passed, reason = found.verdicts.get(one.name, (False, "it was not checked"))
            verdicts.append(Verdict(one, passed, reason, hint=found.hints.get(one.name, "")))
        differences, unsaved = self._compare_with_session(found.answers, verdicts)
        notes = [*found.errors, *differences]
        feedback = self._feedback(verdicts, SAVED, notes)
        if unsaved:
            # Hints about the task would mislead a learner who has already solved it.
            hints = {one.name: one.hint for one in verdicts if one.name not in unsaved and not self._assessment}
            feedback = Feedback(verdicts, hints, SAVED, notes, warning=UNSAVED, folder=self.folder)
        feedback.warning, feedback.submission = found.problem or feedback.warning, submission
        return feedback

    def _compare_with_session(self, answers: dict[str, Any], verdicts: list[Verdict]) -> tuple[list[str], set[str]]:
        """Return notes on the answers that differ in this session, and the names of the checks that only it passes."""
        if self._files and (edited := self._files.edited()):
            return [edited], set()
        failed = {one.name for one in verdicts if not one.passed}
        unsaved: set[str] = set()
        # Outside Jupyter, the caller may not have the notebook's answers.
        with suppress(ExerciseError):
            unsaved = {one.name for one in self.check().verdicts if one.passed} & failed if failed else set()
        return answer_notes.differences(answers, _namespace()), unsaved

    def _rehearse_session(self) -> Feedback:
        """Check the current session, where the grader cannot run."""
        checked, notes = self.check(), self._cell_type_notes()
        if sys.platform != "emscripten":
            note = _("To rehearse with the grader, install it: `{command}`")
            notes.append(note.format(command=install_command("k8slab[grading]")))
        feedback = self._feedback(checked.verdicts, IN_BROWSER, notes)
        feedback.warning = checked.warning
        with suppress(rehearsal.CannotRehearse):
            feedback.submission = self._saved()
        return feedback

    def judge(self, answers: dict[str, Any], lab: Lab | None, replay: bool = False) -> list[Verdict]:
        """Run all public checks and return their verdicts, without recording progress.

        Args:
            answers: The answers by name.
            lab: The lab that the learner worked on, or None.
            replay: Whether the checks get only the lab's journal, as in grading.
        """
        journal = Journal.loads(lab.cluster.dump_journal()) if lab is not None else None
        return self._run(self._checks, answers, journal, None if replay else lab)

    def _run(
        self, checks: list[Check], answers: dict[str, Any], journal: Journal | None, lab: Lab | None = None
    ) -> list[Verdict]:
        """Run checks with a fixed seed, so that the verdicts are repeatable."""
        return run_checks(checks, answers, CHECK_SEED, journal, lab, self._scenario(), self.own)

    def _hidden_notes(self) -> list[str]:
        """Return a note on the points that the public checks say nothing about, if there are any."""
        if not (points := requirements_in(self.folder).hidden_points):
            return []
        note = ngettext(
            "In the whole exercise, hidden checks give {points:g} more point. They run only when your work is graded.",
            "In the whole exercise, hidden checks give {points:g} more points. They run only when your work is graded.",
            1 if points == 1 else 2,
        )
        return [note.format(points=points)]

    def _feedback(self, verdicts: list[Verdict], footer: str, notes: Sequence[str] = ()) -> Feedback:
        hidden = self._hidden_notes()
        # The hidden points belong to no single task, so only the result of the last task names them.
        is_last = not verdicts or {check.name for check in self._checks[-1:]} <= {one.name for one in verdicts}
        feedback = self._public_feedback(verdicts, footer, [*notes, *(hidden if is_last else ())])
        feedback.has_hidden = bool(hidden)
        return feedback

    def _public_feedback(self, verdicts: list[Verdict], footer: str, notes: Sequence[str]) -> Feedback:
        self._progress.note(self.name, [verdict.name for verdict in verdicts if verdict.passed])
        if self.diagnosed:
            used = _("Diagnoses that you used as hints: {count}. They cost no points.")
            notes = [*notes, used.format(count=len(self.diagnosed))]
        hints = {verdict.name: verdict.hint for verdict in verdicts}
        if self._assessment:
            # A verdict's hint can include a diagnosis, so only the checks' own hints are offered, and only on request.
            hints = {}
            for verdict in verdicts:
                verdict.hint, verdict._case = "", None
            self._failed = [one.name for one in verdicts if not one.passed]
            if self._assessment.hints == "counted" and any(
                one.hint and one.name in self._failed for one in self._checks
            ):
                notes = [*notes, _("`exercise.hint()` gives a hint. Your instructor sees how many you use.")]
        for verdict in verdicts:
            (self._passed.add if verdict.passed else self._passed.discard)(verdict.name)
        if not all(verdict.passed for verdict in verdicts):
            restart = START_AGAIN if self.is_graded and footer == self.footer else footer
            return Feedback(verdicts, hints, restart, notes, folder=self.folder)
        if any(one.name not in self._passed for one in self._checks):
            footer = N_("Continue with the remaining tasks.")
            return Feedback(verdicts, hints, footer, notes, graded=self.is_graded, folder=self.folder)
        return Feedback(
            verdicts, hints, footer, notes, step_after(self.name), graded=self.is_graded, folder=self.folder
        )

    def _known(self) -> str:
        return f"its answers are {', '.join(self._names())}"

    def _names(self) -> list[str]:
        return list(dict.fromkeys(name for one in self._checks for name in one.answers))


def _namespace() -> dict[str, Any]:
    """Return the variables of the running notebook; none outside IPython."""
    shell = running_shell()
    return shell.user_ns if shell else {}


def _find(name: str, start: Path) -> Path:
    found = find(name, start)
    if found is None:
        meant = nearest(name)
        todo = (
            f"did you mean {meant!r}?"
            if meant
            else f"keep the notebook next to its checks.py or checks.yaml in a folder named {name!r}, or open it in "
            "the folder that `k8slab lab` creates (k8slab-course by default). A lesson that you write needs "
            f"tasks.yaml, checks.py or questions.yaml, which may be empty, in support/{name}/"
        )
        raise ExerciseError(f"there is no lesson or exercise {name!r} in {start} or above, nor in this release: {todo}")
    return found
