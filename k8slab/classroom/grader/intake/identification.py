"""The learners of a batch's lists and submissions, with the IDs that the gradebook has for them."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from k8slab.classroom.grader.intake.handin import RawSubmission, RawSubmissions
from k8slab.classroom.grader.intake.instructions import Instructions
from k8slab.classroom.grader.intake.people import (
    Match,
    Matcher,
    Mention,
    Person,
    mentions_of,
    system_identifiers,
)
from k8slab.classroom.grader.intake.submissions import student_id
from k8slab.classroom.grader.lms.class_list import ClassList, Learner
from k8slab.classroom.grader.lms.identifiers import as_identifier, name_key
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, as_id, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning


class Identification:
    """Gives the learners of one batch their IDs. ``mentions`` has what the gradebook learns, a list at a time.

    A hub's logins are exact, so a batch from a hub keeps all of its IDs.
    """

    def __init__(self, instructions: Instructions, submissions: RawSubmissions) -> None:
        self._matcher, self._participants = Matcher(instructions.people), instructions.participants
        self._is_hub = any(one.system == HUB_SYSTEM for one in submissions)
        self.mentions: list[list[Mention]] = []
        self.warnings: list[GradingWarning] = []
        #: The match for each ID that a list or a submission has.
        self._matches: dict[str, Match] = {}

    @property
    def aliases(self) -> dict[str, str]:
        """The learners' IDs by `same_id` of those that the lists and the submissions have for them."""
        return {same_id(own): self._id(own) for own in self._matches if self._id(own) != own}

    def _id(self, own: str) -> str:
        return self._matcher.current(self._matches[own].id)

    def _add(self, mentions: list[Mention], taken: Collection[str] = ()) -> None:
        if problem := self._matcher.reassigned(mentions):
            self.warnings.append(GradingWarning(Cause.ROSTER, f"Manual points may go to the wrong learner: {problem}."))
        self.mentions.append(mentions)
        self._matches |= {
            one.id: match for one, match in zip(mentions, self._matcher.add(mentions, taken), strict=True)
        }

    def of_lists(self, learners: ClassList) -> None:
        """Give the learners of some lists their IDs."""
        listed = [] if self._is_hub else list(filter(learners.is_enrolled, learners.learners))
        for roster in learners.rosters:
            self._add(mentions_of(one for one in listed if one.rows[0].roster is roster))
        for learner in listed:
            own = as_id(learner.id)
            learners.rename(learner, learner.id if self._id(own) == own else self._id(own))
            learner.own_id, learner.is_by_name = own, self._matches[own].is_by_name
            learner.logins += self._earlier_logins(own, learner.logins)
        if listed:
            self._merge_rows(learners)

    def _merge_rows(self, learners: ClassList) -> None:
        """Give a learner the rows that the instructor's lists have under another ID, such as a former address."""
        by_id: dict[str, Learner] = {}
        for learner, mention in zip(list(learners.learners), mentions_of(learners.learners), strict=True):
            person = self._matcher.find(mention) or mention.id
            first = learner if learner.is_by_name else by_id.setdefault(person, learner)
            if first is not learner and learner.rows[0].roster.is_own_list:
                learners.merge(first, learner)

    def _earlier_logins(self, own: str, known: Sequence[str]) -> list[str]:
        """Return a learner's further addresses and former IDs, which their notebook may name as its login."""
        person, present = self._matcher.people.persons.get(self._id(own), Person()), set(map(as_identifier, known))
        return [one for one in person.identifiers if ("@" in one or one in person.former) and one not in present]

    def of_submissions(self, submissions: list[RawSubmission], taken: Collection[str] = ()) -> None:
        """Give their IDs to the submissions that are in no list. The ``taken`` learners have other submissions."""
        unlisted = {student_id(one): one for one in submissions if not (self._is_hub or one.own_id)}
        if new := [self._mention(own, one) for own, one in unlisted.items() if own not in self._matches]:
            self._add(new, {*taken, *(student_id(one) for one in submissions if one.own_id)})
        for number, one in enumerate(submissions):
            own = student_id(one)
            if own in unlisted and not one.own_id and self._id(own) != own:
                logins = one.id, *one.logins, *self._earlier_logins(own, one.logins)
                name = one.name * self._matches[own].is_by_name
                submissions[number] = one._replace(id=self._id(own), own_id=own, logins=logins, matched_name=name)

    def _mention(self, own: str, one: RawSubmission) -> Mention:
        """Return a submission's mention. An earlier worksheet may have told whose its number is, as for a dropout."""
        learner = (
            self._participants.get(one.exercise, {}).get(one.key, "") if one.system == "Moodle" and one.key else ""
        )
        name = self._matcher.people.names.get(self._matcher.current(learner), "")
        known = [as_identifier(learner)] if learner and name_key(one.name) == name_key(name) else []
        return Mention(own, clean(one.name), known or system_identifiers(one.system, one.key))
