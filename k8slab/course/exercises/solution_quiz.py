"""The quiz "Do you know your own solution?", which follows a passed exercise, challenge or milestone."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cached_property, partial
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.course.checks.check import QUIET, SETTLING, Case
from k8slab.course.checks.prepared import prepare
from k8slab.course.exercises.running_shell import running_shell
from k8slab.course.records.missed_questions import MissedQuestions, Solution
from k8slab.course_files.bundled import CourseError
from k8slab.course_files.syllabus import read_course
from k8slab.errors import K8sLabError
from k8slab.explain.diagnosis.help_policy import HelpPolicy
from k8slab.notebook.desired_state import Start, declared_on
from k8slab.widgets.headless_runs import is_headless

if TYPE_CHECKING:
    from k8slab.course.exercises.feedback import Feedback
    from k8slab.explain.quiz.model import Reply
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.quiz.questions import Question
    from k8slab.widgets.quiz import QuizView
    from k8slab.widgets.quiz_offer import QuizOffer

QUESTIONS = 4
#: The seeds of this kernel's quizzes. Each quiz takes the next, so a repeated check gives other questions too.
_SEEDS = count()


def has_learner() -> bool:
    """Return whether a person runs the current cell in a notebook, and not a script or a program such as nbconvert."""
    return hasattr(running_shell(), "kernel") and not is_headless()


def on_fork(lab: Lab, start: Start, typed: list[str], derived: list[str]) -> Callable[[], Solution] | None:
    """Return a function that builds the solution on a fork of the learner's lab, or None if there is nothing to ask.

    The `typed` manifests were checked as strings, so the lab may lack them. The `derived` ones come from the learner's
    cells, and are applied only if the learner has removed their objects since.
    """
    # With the learner's own controller or plugin, the answers would not be those of Kubernetes.
    if lab.cluster.extensions.brought or not lab._help.gives_hints:
        return None
    is_on_lab = bool(declared_on(lab, [], start))
    manifests = typed if is_on_lab else typed + derived
    if is_on_lab or manifests:
        # The learner may change the lab before asking. A lab that cannot be copied must not spoil the check's result.
        with suppress(K8sLabError):
            return partial(_with_manifests, lab.fork(), start, manifests)
    return None


def on_new_lab(scenario: str, seed: int, manifests: list[str]) -> Callable[[], Solution] | None:
    """Return a function that builds the solution of a learner who has no lab, or None if there is no manifest."""
    from k8slab.notebook.lab import Lab

    def build() -> Solution:
        lab = prepare(scenario, seed) if scenario else Lab(workers=3, seed=seed)
        return _with_manifests(lab, Start(len(lab.cluster.journal), lab.namespace), manifests)

    return build if manifests else None


def _with_manifests(lab: Lab, start: Start, manifests: list[str]) -> Solution:
    """Apply manifests to a lab as a check does, and return the lab as a solution. Raises K8sLabError."""
    lab.namespace = start.namespace
    for manifest in manifests:
        Case({"manifest": manifest}).apply(lab)
    return Solution(lab, max(start.position, 0))


class SolutionQuiz:
    """The offer of questions about one passed solution.

    Args:
        step: The name of the lesson or exercise.
        root: The learner's copy of the course, whose review gets the missed questions, or None.
        build: A function that returns the solution on a lab of its own. It is called when the learner first asks.
    """

    def __init__(self, step: str, root: Path | None, build: Callable[[], Solution]) -> None:
        self._step, self._root, self._build = step, root, build
        self._asked: list[str] = []
        self._offer: QuizOffer | None = None

    def offer_below(self, feedback: Feedback) -> None:
        """Display the offer when the running cell ends, if the cell's result is this feedback."""
        shell = running_shell()

        def display_offer(result: Any) -> None:
            shell.events.unregister("post_run_cell", display_offer)
            if getattr(result, "result", None) is not feedback:
                return
            # The widgets are an optional dependency.
            with suppress(ImportError):
                from k8slab.widgets.quiz_offer import QuizOffer

                # A notebook has one offer at a time, because each keeps a lab in memory.
                if earlier := getattr(shell, "k8slab_quiz_offer", None):
                    earlier.close()
                self._offer = shell.k8slab_quiz_offer = QuizOffer(self._new_quiz)
                self._offer.display()

        shell.events.register("post_run_cell", display_offer)

    @cached_property
    def _solution(self) -> Solution:
        solution = self._build()
        # The exercise is solved, so an explanation no longer counts as a hint.
        solution.lab._help = HelpPolicy()
        solution.lab.settle(QUIET, SETTLING)
        return solution

    def _new_quiz(self) -> QuizView:
        from k8slab.widgets.quiz import QuizView

        return QuizView(self._questions(next(_SEEDS)), QUESTIONS, on_answer=self._note_answer)

    def _questions(self, seed: int) -> Iterator[Question]:
        """Yield questions that have not been asked yet. When none is left, the earlier ones may come again."""
        from k8slab.notebook.lab.quiz.questions import ask

        lab, start = self._solution
        earlier = tuple(self._asked)
        for question in ask(lab, QUESTIONS, seed, start=start, avoid=earlier):
            self._asked.append(question.text)
            yield question
        if earlier and len(self._asked) == len(earlier):
            self._asked.clear()
            yield from self._questions(seed)

    def _note_answer(self, question: Question, _reply: Reply | None, is_right: bool) -> None:
        if is_right or self._root is None or self._offer is None or not _is_in_course(self._step, self._root):
            return
        if MissedQuestions(self._root).add(self._step, self._solution, question):
            self._offer.say(_("Your daily review will ask again about what you missed."))
        else:
            self._offer.say(_("This solution cannot be stored, so your daily review will not ask about it."))


def _is_in_course(step: str, root: Path) -> bool:
    with suppress(CourseError):
        return read_course(root).entry(step) is not None
    return False
