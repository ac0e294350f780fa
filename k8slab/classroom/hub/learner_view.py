"""What a learner may see of the gradebook: assignments, their own deadlines and versions, and published marks.

This module reads no result and no mark, so it cannot show one that is not published.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime
from urllib.parse import quote

from k8slab.base.hub_client.protocol import (
    Assigned,
    AssignedExercise,
    CountedVersion,
    Deadline,
    ExamState,
    PublishedMark,
    QuizState,
    Refused,
)
from k8slab.classroom.grader.export import replays
from k8slab.classroom.grader.intake.access import Access
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.instructions import read_instructions
from k8slab.classroom.grader.record.people import merged_ids
from k8slab.classroom.grader.record.quiz_attempts import Quiz
from k8slab.classroom.grader.record.standings import counted_version
from k8slab.classroom.grader.record.values import Definition, Version
from k8slab.classroom.hub.catalogue import Catalogue
from k8slab.classroom.hub.class_gradebook import as_stored
from k8slab.classroom.hub.exams import remaining_access
from k8slab.classroom.hub.learner_quiz import phase_of
from k8slab.classroom.hub.submissions import Submissions
from k8slab.classroom.hub.submissions import Version as HandedIn
from k8slab.classroom.lti.records import display_name


class LearnerView:
    """One learner's view. ``url`` is that of the service, for links. ``restricted`` has exams by exercise."""

    def __init__(
        self,
        book: Gradebook,
        submissions: Submissions,
        catalogue: Catalogue,
        login: str,
        url: str,
        restricted: Mapping[str, Access],
    ) -> None:
        self._book, self._submissions, self._catalogue = book, submissions, catalogue
        self._login, self._url, self._restricted = login, url, restricted
        # A renamed login belongs to the learner whom the instructor has merged it with.
        self._merged = merged_ids(book)
        self._learner = self._merged.get(login, login)
        self._own = self._versions_of(self._learner)
        self._published = {key.subject: one for key, one in book.all(values.PUBLISHED, learner=self._learner).items()}
        with_work = [*self._published, *(one.exercise for one in self._own), *book.subjects(values.QUIZ)]
        self._definitions = read_definitions(book, with_work)
        self._instructions = read_instructions(book, self._definitions)

    def assignments(self) -> list[Assigned]:
        """Return the assignments by deadline, and then the exercises whose marks were published on their own."""
        found = list(map(self._assigned, self._definitions))
        for name in sorted(self._published.keys() - {one.name for one in found}):
            found.append(Assigned(name, self._catalogue.title(name), None, False, 0, 0, [], self._mark(name, [name])))
        return found

    def work(self) -> list[dict[str, object]]:
        """Return the newest version of each exercise with its feedback, for a client that lists no assignments."""
        rows = []
        for one in sorted({one.exercise: one for one in self._own}.values(), key=lambda one: one.time, reverse=True):
            row: dict[str, object] = {"exercise": one.exercise, "version": one.number, "time": one.time}
            if subject := self._subject(one.exercise):
                versions, graded = self._versions(one.exercise), self._published[subject].versions
                number = next((each.number for each in versions if each.folder in graded), 0)
                row["feedback"] = {"url": self._link(subject), "version": number}
            rows.append(row)
        return rows

    def deadline(self, exercise: str, now: datetime) -> Deadline:
        """Return what handing in at a time would mean."""
        if (late := self._late(exercise)) is None:
            return Deadline()
        counted = counted_version(self._versions(exercise), late)
        kept = counted.number if counted and late.takes_all(now) and not late.takes_all(counted.time) else 0
        return Deadline(late.moment, late.days_late(now) > 0, _percent(late.penalty(now)), kept)

    def feedback(self, subject: str, name: str) -> bytes:
        """Return a published page, saved lab or recording. Raises Refused."""
        subject = self._subject(subject)
        published = self._published.get(subject)
        if published is None or name not in published.files:
            raise Refused(404, "there is no such feedback")
        # Any hand-in gets feedback that names the exam's tasks, even a placeholder.
        exercises = [each for one in self._definitions if subject in one.subjects for each in one.assignment.weights]
        if (exam := self._exam(exercises)) and (exam.needs_code or not exam.is_open):
            raise Refused(403, "this feedback is about an exam that you have not opened: open it on your home page")
        return self._book.file(published.files[name])

    def replay(self, subject: str, name: str) -> bytes:
        """Return the page of a published replay, which is built from its recording. Raises Refused."""
        if not (page := replays.page(self.feedback(subject, replays.recording_name(name)))):
            raise Refused(404, "this release of k8slab cannot play this replay: ask your instructor to grade again")
        return page.encode()

    def _subject(self, name: str) -> str:
        """Return the name under which the mark for an exercise or assignment is published, or ""."""
        names = name, *(one.assignment.name for one in self._definitions if name in one.subjects)
        return next((one for one in names if one in self._published), "")

    def _late(self, exercise: str) -> Rule | None:
        late = next((one.assignment.late for one in self._definitions if exercise in one.subjects), None)
        return late.with_terms(self._instructions.terms(exercise, self._learner, Terms())) if late else None

    def _versions_of(self, learner: str, exercise: str = "") -> list[HandedIn]:
        """Return the versions from all logins of a learner, oldest first."""
        logins = [learner, *(login for login, owner in self._merged.items() if owner == learner)]
        found = [one for login in logins for one in self._submissions.versions(exercise, login)]
        return sorted(found, key=lambda one: one.time) if logins[1:] else found

    def _versions(self, exercise: str) -> list[Version]:
        """Return the versions of the learner and of their group."""
        groups = self._instructions.groups.get(exercise, {})
        others = [one for one, group in groups.items() if one != self._learner and group == groups.get(self._learner)]
        theirs = (one for learner in others for one in self._versions_of(learner, exercise))
        return [as_stored(one) for one in (*self._own, *theirs) if one.exercise == exercise]

    def _assigned(self, definition: Definition) -> Assigned:
        assignment, exercises = definition.assignment, list(definition.assignment.weights)
        late = self._late(exercises[0])
        return Assigned(
            name=assignment.name,
            title=assignment.title if assignment.title != assignment.name else self._catalogue.title(assignment.name),
            due=late.moment if late else None,
            is_extended=bool(late and assignment.late and late.is_later_than(assignment.late)),
            daily_penalty=_percent(late.share) if late else 0,
            max_penalty=_percent(late.most) if late and late.share else 0,
            exercises=list(map(self._exercise, exercises)),
            mark=self._mark(assignment.name, exercises),
            exam=self._exam(exercises),
            quiz=self._quiz(definition),
        )

    def _quiz(self, definition: Definition) -> QuizState | None:
        if (settings := self._book.get(values.QUIZ, Key(definition.assignment.name))) is None:
            return None
        quiz = Quiz(self._book, definition, settings)
        phase, url = phase_of(self._book, quiz, self._learner, datetime.now(UTC)), f"{self._url}quiz/{quote(quiz.name)}"
        return QuizState(phase, settings.opens, quiz.minutes(self._learner), url)

    def _exam(self, exercises: list[str]) -> ExamState | None:
        if (access := remaining_access(self._book, self._restricted, exercises, self._learner)) is None:
            return None
        return ExamState(access.opens, access.is_open(datetime.now(UTC)), bool(access.code))

    def _exercise(self, name: str) -> AssignedExercise:
        late, counted = self._late(name), None
        if one := counted_version(self._versions(name), late):
            is_late = late is not None and late.days_late(one.time) > 0
            is_own = self._merged.get(one.login, one.login) == self._learner
            member = "" if is_own else display_name(self._book.folder, one.login)
            counted = CountedVersion(one.number, one.time, is_late, member)
        numbers = [one.number for one in self._own if one.exercise == name]
        return AssignedExercise(name, counted, numbers[-1] if numbers else 0)

    def _mark(self, subject: str, exercises: list[str]) -> PublishedMark | None:
        if (published := self._published.get(subject)) is None:
            return None
        versions = (counted_version(self._versions(name), self._late(name)) for name in exercises)
        is_current = published.is_for([one.folder for one in versions if one])
        return PublishedMark(published.score, published.max_score, self._link(subject), not is_current)

    def _link(self, subject: str) -> str:
        parts = "feedback", self._login, subject, next(iter(self._published[subject].files))
        return self._url + "/".join(quote(part, safe="") for part in parts)


def _percent(share: float) -> float:
    return round(100 * share, 2)
