"""`Lesson`: the object with which a notebook asks questions, and checks short tasks and the challenge."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.base.hub_client.protocol import URL_VARIABLE, AnswerReport
from k8slab.base.i18n import N_, _
from k8slab.base.sim.journal import Journal
from k8slab.course.checks.check import Check, Verdict, run_checks
from k8slab.course.exercises.exercise import CHECK_SEED, Exercise
from k8slab.course.exercises.feedback import Feedback
from k8slab.course.exercises.running_shell import running_shell
from k8slab.course.lessons.experiment_methods import ExperimentMethods
from k8slab.course.lessons.predict import Prediction, Reveal
from k8slab.course.lessons.questions import question_in, question_to_recall
from k8slab.course.lessons.short_tasks import load_tasks
from k8slab.course.records import results
from k8slab.course.structure.content import find
from k8slab.course.structure.steps import lesson_link
from k8slab.course.structure.track_choice import chosen_track
from k8slab.notebook.desired_state import Start

if TYPE_CHECKING:
    from k8slab.explain.walkthrough.questions import Subject
    from k8slab.notebook.lab import Lab

_UNDO = N_("To undo your changes, click Reset the cluster, or run `lesson.reset()`.")
_BEHIND = N_("The check looks ahead in time. If the board still shows a problem, press Play to see your change work.")


class Lesson(Exercise, ExperimentMethods):
    """A lesson, with its prediction questions, short tasks and challenge. Nothing in it is graded.

    It takes the same arguments as ``Exercise``. In a notebook, it checks each cell that starts with ``# task: NAME``
    against the lesson's ``tasks.yaml``.

    With ``checkpoints=True``, each cell above the challenge starts from the cluster that the step above it left.
    Whatever else you do is an experiment, which the next cell sets aside.

    A notebook whose challenge has replaced an earlier one passes ``edition=2``, as ``replaces`` of ``check`` describes.

    Examples:
        >>> lesson = Lesson("pods")
        >>> guess = lesson.predict("done-or-not")
    """

    footer = ""
    is_graded = False
    _is_stage = False

    def __init__(
        self,
        name: str,
        folder: str | Path | None = None,
        learner: str = "",
        language: str = "",
        checkpoints: bool = False,
        edition: int = 1,
    ) -> None:
        super().__init__(name, folder, learner, language)
        self._edition, self._wants_checkpoints = edition, checkpoints
        self._records = results.Records(self._progress.root)
        self._asked: dict[str, Prediction] = {}
        if (shell := running_shell()) is not None:
            from k8slab.course.lessons.hooks import attach_hooks

            defined = load_tasks(self.folder, with_retired=True)
            tasks = {name: task.translated(self.folder) for name, task in defined.items()}
            self._hooks = attach_hooks(shell, name, tasks, self._records, checkpoints, self._is_stage, self.folder)

    @property
    def _checks(self) -> list[Check]:
        return [one._in_edition(self._edition) for one in super()._checks]

    def _feedback(self, verdicts: list[Verdict], footer: str, notes: Sequence[str] = ()) -> Feedback:
        if reasons := [one.reason for one in verdicts if not one._is_judged]:
            return Feedback([], {}, "", reasons, folder=self.folder)
        # A stage's checks run on labs of their own, so a reset would not change their result.
        if self._hooks is not None and not self._is_stage:
            footer = _BEHIND if all(one.passed for one in verdicts) else _UNDO
        return super()._feedback(verdicts, footer, notes)

    def _may_offer_quiz(self, feedback: Feedback) -> bool:
        # A stage's solution is Python code, and its objects only try that code.
        return not self._is_stage and super()._may_offer_quiz(feedback)

    def _quiz_start(self, lab: Lab) -> Start:
        # The objects from above the challenge are the lesson's examples.
        checkpoint = self._hooks.navigator.before_challenge if self._hooks else None
        if checkpoint is not None and checkpoint.lab is lab:
            return Start(checkpoint.position, lab.namespace)
        return super()._quiz_start(lab)

    def _run(
        self, checks: list[Check], answers: dict[str, Any], journal: Journal | None, lab: Lab | None = None
    ) -> list[Verdict]:
        # A notebook under a former name may predate the lesson's scenario, so any lab is accepted.
        scenario = self._scenario() if self.name == self.folder.name else ""
        return run_checks(checks, answers, CHECK_SEED, journal, lab, scenario, self.own)

    def predict(self, name: str) -> Prediction:
        """Ask a prediction question.

        Args:
            name: The question's name in the lesson's ``questions.yaml``.

        Returns:
            The question. ``lesson.reveal(name)``, or its own ``reveal()``, shows the right answer.

        Raises:
            ExerciseError: The lesson has no such question.
        """
        self._asked[name] = self._recorded(question_in(self.folder, name).asked(self.folder), name)
        return self._asked[name]

    def reveal(self, name: str) -> Reveal:
        """Show the answer to a prediction question.

        Args:
            name: The question's name, as for ``predict``.

        Returns:
            The right answer, compared with the learner's prediction.

        Raises:
            ExerciseError: The lesson has no such question.
        """
        prediction = self._asked.get(name) or self.predict(name)
        result = prediction.reveal()
        # A lesson's answer can come several steps after its question.
        result._question = prediction.question
        return result

    def recall(self, lesson: str, name: str) -> Prediction | None:
        """Ask a question from an earlier lesson. Choosing an answer reveals the right one.

        If the learner's track skips that lesson, the question comes from an earlier lesson of the track.

        Args:
            lesson: The earlier lesson's name.
            name: The question's name in that lesson's ``questions.yaml``.

        Returns:
            The question, or None if the course leaves out that lesson and k8slab has no copy of it.

        Raises:
            ExerciseError: That lesson has no such question.

        Examples:
            >>> guess = Lesson("orchestration").recall("first-cluster", "dead-node")
        """
        chosen = chosen_track()
        if (taught := question_to_recall(chosen, self.name, lesson, name) if chosen else (lesson, name)) is None:
            print(_("Your track has no earlier question to recall, so go on to the next cell."))
            return None
        lesson, name = taught
        folder = find(lesson, self.folder)
        if folder is None:
            print(_("This course does not include the lesson {name}, so go on to the next cell.").format(name=lesson))
            return None
        asked = question_in(folder, name).standalone().asked(folder)
        number = lesson_link(lesson).title.partition(". ")[0]
        asked.lead = _("From lesson {number}:").format(number=number) if number.isdigit() else _("From earlier:")
        asked.is_instant = True
        return self._recorded(asked, f"recall-{name}")

    def what_next(
        self, actor: str, about: Subject | None = None, since: float | str | None = None, *, rule: str = ""
    ) -> Prediction:
        """Show the walkthrough of the last command on ``lab`` up to a component's step, and ask what happens next.

        Args:
            actor: The component, as in the entries of ``lab.walkthrough()``, such as ``"kube-scheduler"``.
            about: ``"who"``, ``"what"``, ``"wait"``, ``"where"`` (on which node) or ``"why"`` (which field decides).
                By default, it is the first of ``"wait"``, ``"who"`` and ``"what"`` that suits the step.
            since: An earlier lab time at which the walkthrough starts.
            rule: The step's rule, as in the entries, such as ``"kubelet/restart-always"``. By default, any rule.

        Returns:
            The question. Choosing an answer shows the right one, and the rest of the walkthrough.

        Raises:
            ExerciseError: The walkthrough has no such step.
        """
        from k8slab.course.lessons.what_next import question_about

        asked = question_about(running_shell(), actor, about, since, rule)
        return self._recorded(asked, f"next-{rule.replace('/', '-') or actor}-{about or 'step'}")

    def what_if(self, name: str) -> Prediction:
        """Show a walkthrough as a scene, ask what another value would change, and let the learner try that value.

        Args:
            name: The name of a question with the field ``what_if`` in the lesson's ``questions.yaml``.

        Raises:
            ExerciseError: The lesson has no such question, or its field decides no step.
        """
        from k8slab.course.lessons.what_if import what_if_about

        return self._recorded(what_if_about(running_shell(), self.folder, name, self._may_differ), name)

    def why(self, name: str) -> Prediction:
        """Ask why an object or a request is as it is. After the learner's choice, show the scene of ``lab.why``.

        Args:
            name: The name of a question with the field ``why`` in the lesson's ``questions.yaml``.

        Raises:
            ExerciseError: The lesson has no such question, or the lab does not have its target.
        """
        from k8slab.course.lessons.why_question import why_about

        return self._recorded(why_about(running_shell(), self.folder, name, self._may_differ), name)

    @property
    def _may_differ(self) -> bool:
        """Whether the learner's cluster can differ from the one that the lesson's own answers lead to."""
        if self._on_question:
            return False
        # A host without a saved notebook has no checkpoints, so the learner's experiments stay there.
        return self._hooks.verdicts.has_own_solution if self._hooks else self._wants_checkpoints

    @property
    def _on_question(self) -> Callable[[str, Prediction], None] | None:
        """The function with which `k8slab course check` tests each question, or None in a learner's notebook."""
        return getattr(running_shell(), "k8slab_on_question", None)

    def _recorded(self, asked: Prediction, item: str) -> Prediction:
        """Record the learner's answers to a question. While a lesson is restored, select the saved answer."""
        if self._on_question:
            self._on_question(item, asked)
        if results.restoring:
            asked._restore(self._records.results(self.name).get(item))

        def note(number: int, correct: bool | None) -> None:
            self._records.note_result(self.name, item, str(number), correct)
            if URL_VARIABLE in os.environ and not (asked.is_instant or results.restoring):
                from k8slab.base.hub_client.client import report_later

                report_later(AnswerReport(self.name, item, number, is_final=correct is not None))

        asked.on_answer = note
        return asked
