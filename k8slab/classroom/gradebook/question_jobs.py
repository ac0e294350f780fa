"""The gradebook's side of a job that makes questions: which hand-ins need them, and how they are stored."""

from __future__ import annotations

import secrets
from pathlib import Path

from k8slab.classroom.gradebook.jobs import EVIDENCE, QuestionRequest
from k8slab.classroom.grader.model.quiz import SUPERVISED
from k8slab.classroom.grader.model.result import named
from k8slab.classroom.grader.record import question_sets
from k8slab.classroom.grader.record import standings as states
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.result_details import read_details
from k8slab.classroom.grader.record.standings import Part, Standing, Standings
from k8slab.classroom.grader.record.values import QUESTIONS, QuestionSet
from k8slab.classroom.grader.run.graded_batch import Details
from k8slab.classroom.grader.run.quiz import HandIn, Quiz, QuizBatch, Quizzes
from k8slab.errors import K8sLabError

NO_WORK = "nothing was handed in"
UNUSABLE = "the grader could not use the hand-in"
NOT_KEPT = "the gradebook has the result of the hand-in, but not its objects"
TOO_FEW = "the lab could make too few questions about the hand-in"
OTHER_KINDS = "the hand-in does not give every kind of question that the class gets"


def _new_seed() -> int:
    """Return a seed that a learner cannot compute, so that their own `lab.quiz()` does not predict the questions."""
    return secrets.randbits(48)


class QuestionJob:
    """The hand-ins of an assignment that a request is about. ``ungraded`` names those that must be graded first."""

    def __init__(self, book: Gradebook, standings: Standings, request: QuestionRequest) -> None:
        self._book, self._request, self._title = book, request, standings.assignment.title
        # The reference solution's questions set a supervised quiz's kinds, so all its jobs need the same seed for them.
        spares = [question_sets.spare_set(book, name) for name in standings.outlines if request.purpose == SUPERVISED]
        seed = next((spare.seed for spare in spares if spare), None) or _new_seed()
        self.batch = QuizBatch(request.purpose, request.count, [], seed, request.with_scenes)
        self.files: dict[str, Path | str] = {}
        self.ungraded: dict[str, str] = {}
        #: For each hand-in of the batch: its work, and the set that it had when the job began.
        self._before: list[tuple[Part, Details, QuestionSet | None]] = []
        everyone = map(standings.of, dict.fromkeys(request.learners)) if request.learners else standings.all()
        for one in everyone:
            for part in one.parts if request.learners or one.state != states.EXCUSED else ():
                if not request.exercises or part.exercise in request.exercises:
                    self._add(one, part)
        # Only a few exercises have a running check server at a time.
        order = sorted(range(len(self._before)), key=lambda at: self.batch.hand_ins[at].exercise)
        self.batch.hand_ins = [self.batch.hand_ins[at] for at in order]
        self._before = [self._before[at] for at in order]

    def _add(self, one: Standing, part: Part) -> None:
        book, request = self._book, self._request
        old = question_sets.read_set(book, part.exercise, one.learner, request.purpose)
        details = read_details(book, part.stored.details if part.stored else "")
        hand_in = HandIn(part.exercise, one.learner, _new_seed(), details.evidence)
        if old and not request.replaces and (request.with_scenes or _stays(book, old, part)):
            if not (request.with_scenes and old.ideas) or question_sets.has_scenes(book, old):
                return
            items = question_sets.read_items(book, old)
            hand_in = HandIn(part.exercise, one.learner, old.seed, old.evidence, old.kinds, items)
        elif not details.evidence and _can_be_graded(one, part):
            self.ungraded[one.learner] = named(one.name, one.learner)
            return
        if hand_in.evidence:
            self.files[f"{EVIDENCE}/{hand_in.evidence}"] = book.file(hand_in.evidence).decode()
        self.batch.hand_ins.append(hand_in)
        self._before.append((part, details, old))

    def store(self, made: Quizzes, author: str) -> None:
        """Store the questions as one change. A set that a person has changed meanwhile is kept."""
        book, purpose = self._book, self._request.purpose
        learners = list(dict.fromkeys(one.learner for one in self.batch.hand_ins if not one.items))
        whose = f"{len(learners)} learners" if learners[3:] else ", ".join(learners)
        what = "supervised quiz" if purpose == SUPERVISED else "oral check"
        with book.change(author, f"Made the questions of the {what} for {whose} in {self._title}"):
            for one, quiz, (part, details, old) in zip(
                self.batch.hand_ins, made.of_hand_ins, self._before, strict=True
            ):
                key, found = Key(one.exercise, one.learner, purpose), old
                if not one.items and book.get(QUESTIONS, key) == old:
                    found = self._new_set(one, quiz, part, details)
                    book.put(QUESTIONS, key, found)
                if found and self.batch.with_scenes and question_sets.read_items(book, found) == quiz.items:
                    question_sets.put_scenes(book, found, quiz.scenes)
            for exercise, quiz in made.of_reference.items() if purpose == SUPERVISED else ():
                spare = question_sets.new_set(book, quiz.items, seed=self.batch.seed, borrowed=quiz.borrowed)
                spare.fallback = "the learner had no questions of their own when the quiz began"
                question_sets.put_spare_set(book, exercise, spare)

    def _new_set(self, one: HandIn, quiz: Quiz, part: Part, details: Details) -> QuestionSet:
        found = question_sets.new_set(self._book, quiz.items, seed=one.seed, kinds=quiz.kinds, evidence=one.evidence)
        found.work, found.language = question_sets.work_of(part.stored), details.language
        found.borrowed, found.fallback = quiz.borrowed, self._fallback(quiz, part, details) if quiz.borrowed else ""
        return found

    def _fallback(self, quiz: Quiz, part: Part, details: Details) -> str:
        """Return why some questions are about the reference solution."""
        if details.evidence:
            is_mixed = self._request.purpose == SUPERVISED and len(quiz.borrowed) < len(quiz.items)
            return OTHER_KINDS if is_mixed else TOO_FEW
        if part.stored is None:
            return NO_WORK
        return NOT_KEPT if part.stored.result.tests else UNUSABLE

    def require_graded(self) -> None:
        """Raise K8sLabError if some learners got no questions because their work must be graded first."""
        if names := list(self.ungraded.values()):
            whose = f"{len(names)} learners" if names[3:] else ", ".join(names)
            raise K8sLabError(f"the work of {whose} must be graded first: press Grade on the Overview, and try again")


def _stays(book: Gradebook, found: QuestionSet, part: Part) -> bool:
    return found.is_begun or bool(found.ideas and not question_sets.is_outdated(book, found, part.stored))


def _can_be_graded(one: Standing, part: Part) -> bool:
    """Return whether grading would give evidence to work that has none. Stored results may be without it."""
    if part.stored is None:
        return part.needs_grading or (one.state == states.UNGRADED and not any(each.stored for each in one.parts))
    return bool(part.stored.result.tests) and not part.stored.is_kept
