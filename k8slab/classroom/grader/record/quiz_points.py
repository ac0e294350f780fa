"""The points of a supervised quiz in a learner's mark. No late penalty and no weight applies to them."""

from __future__ import annotations

from collections.abc import Iterator

from k8slab.base.i18n import N_
from k8slab.classroom.grader.model.result import QUIZ_ROW, Result
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.attention import Concern
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.values import SupervisedQuiz

_TITLE = N_("Supervised quiz")
_SCORE = N_("You answered {right} of {asked} questions correctly. Your home page links to the answers.")
_BY_HAND = N_("Your instructor gave these points.")


class QuizPoints:
    """The attempts and manual points in the quiz of the assignment ``name``."""

    def __init__(self, book: Gradebook, name: str, settings: SupervisedQuiz) -> None:
        self.settings = settings
        self.attempts = {key.learner: one for key, one in book.all(values.QUIZ_ATTEMPT, [name]).items()}
        self.manual = {key.learner: one for key, one in book.all(values.QUIZ_POINTS, [name]).items()}
        self.learners = list(dict.fromkeys([*self.attempts, *self.manual]))

    @classmethod
    def read(cls, book: Gradebook, name: str) -> QuizPoints | None:
        """Return the points in an assignment's quiz, or None if it has no quiz."""
        settings = book.get(values.QUIZ, Key(name))
        return cls(book, name, settings) if settings else None

    def of(self, learner: str) -> float | None:
        """Return a learner's points, or None if they have none yet."""
        if learner in self.manual:
            return min(self.manual[learner], self.settings.points)
        attempt = self.attempts.get(learner)
        # An attempt without any reply may be a broken computer, so it is no zero.
        if attempt is None or attempt.ended is None or not attempt.answered:
            return None
        return round(self.settings.points * attempt.right / attempt.asked, 2)

    def add_to(self, mark: Result, learner: str) -> None:
        """Add the quiz to an assignment's mark, as its last row."""
        points, maximum = self.of(learner) or 0.0, self.settings.points
        row = {"name": QUIZ_ROW, "title": _TITLE, "score": points, "max_score": maximum, "output": "", "hint": ""}
        row["status"] = "passed" if points >= maximum else "failed"
        if learner in self.manual:
            row |= {"output": _BY_HAND, "by_hand": True}
        elif attempt := self.attempts.get(learner):
            row["output"] = _SCORE.format(right=attempt.right, asked=attempt.asked)
        mark.tests.append(row)
        mark.score, mark.max_score = round(mark.score + points, 2), mark.max_score + maximum

    def concerns(self, learner: str) -> Iterator[Concern]:
        """Yield the reason why the quiz withholds a learner's mark. A person cannot accept it."""
        if not self.settings.is_closed:
            text = "The supervised quiz has not closed yet"
        elif self.of(learner) is None:
            what = "gave no answer in" if learner in self.attempts else "did not take"
            text = f"This learner {what} the supervised quiz: enter its points under Supervision"
        else:
            return
        yield Concern(GradingWarning(Cause.UNDECIDED, text, (learner,)))
