"""Matching of submissions to the learners and groups in the rosters."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.classroom.grader.intake.file_names import is_yaml
from k8slab.classroom.grader.intake.handin import LeftOut, RawSubmission, RawSubmissions
from k8slab.classroom.grader.intake.people import Mention, People, Proposal, unused_id
from k8slab.classroom.grader.intake.repositories import endings
from k8slab.classroom.grader.intake.submissions import student_id
from k8slab.classroom.grader.intake.submitters import submitter_of, worksheets_of
from k8slab.classroom.grader.lms.class_list import ClassList, Learner, merged
from k8slab.classroom.grader.lms.dates import DateError, read_time
from k8slab.classroom.grader.lms.identifiers import IdKind, are_different, typed
from k8slab.classroom.grader.lms.matcher import Evidence, Match, Query
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.lms.terms import Row, misspelled_columns
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.result import named
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, as_id, safe_name, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, as_warning
from k8slab.errors import K8sLabError


class Enrolment(NamedTuple):
    """The result of matching rosters: learners without a submission (ID to name), warnings, and unreadable cells.

    ``proposals`` has the matches that are guesses.
    """

    missing: dict[str, str]
    warnings: list[GradingWarning]
    bad_cells: list[GradingWarning]
    proposals: Sequence[Proposal] = ()


class Scope(NamedTuple):
    """What a submission is for: its exercise and assignment, and whether ``course.toml`` makes it group work."""

    exercise: str = ""
    assignment: str = ""
    groups: bool = False


class _Match(NamedTuple):
    """A hand-in with its learner, and the roster that has led to them. ``is_direct`` if the row alone has done so."""

    hand_in: RawSubmission
    learner: Learner
    roster: Roster
    scope: Scope
    is_direct: bool = False


def enrol(
    hand_ins: RawSubmissions,
    learners: ClassList,
    date_order: str = "",
    *,
    scope_of: Callable[[RawSubmission], Scope] = lambda one: Scope(),
    accepted: Mapping[str, Sequence[str]] | None = None,
    every_attempt: bool = False,
    people: People | None = None,
    rejected: Mapping[str, Sequence[str]] | None = None,
    identify: Callable[[list[RawSubmission], Collection[str]], None] = lambda unlisted, taken: None,
) -> Enrolment:
    """Give each submission its learner's ID, name and rules, and copy a group's submission to each member.

    Some systems renumber learners in each assignment, so only a roster links their exercises. Moodle's worksheet also
    has the submission times, which its downloads lack. ``accepted`` has further logins by ``same_id`` of the learner,
    and ``rejected`` those that are not theirs. ``identify`` is `Identification.of_submissions`. Raises K8sLabError.
    """
    matcher = _Enrolling(learners, date_order, accepted or {}, rejected or {}, people or People())
    made: list[RawSubmission] = []
    unknown: dict[str, str] = {}
    groups: dict[tuple[str, str, str], list[_Match]] = defaultdict(list)
    found = matcher.match_all(hand_ins, scope_of)
    # The gradebook also knows learners whom the lists lack, and the names of earlier lists.
    unlisted = {number: one for number, one in enumerate(hand_ins) if found[number] is None}
    identified = list(unlisted.values())
    identify(identified, taken := {as_id(match.learner.id) for match in found if match})
    by_id = {as_id(one.id): one for one in learners.learners} | {one.id: one for one in learners.learners}
    for number, one in zip(unlisted, identified, strict=True):
        hand_ins[number], found[number] = one, matcher.match_identified(one, scope_of(one), by_id, taken)
    for one, match in zip(hand_ins, found, strict=True):
        if match is None:
            further = [login for own in (one.own_id, one.id) for login in matcher.accepted.get(same_id(own), ())]
            made.append(one._replace(logins=(*one.logins, *further), is_unlisted=True))
            unknown[named(one.name, one.own_id or one.id)] = one.id
        elif group := _group(match.learner, match):
            groups[group.casefold(), one.assignment, match.scope.exercise].append(match)
        else:
            made.append(matcher.for_learner(match, match.learner, [match.learner]))
    warnings = [
        GradingWarning(Cause.ROSTER, text, file=str(roster.path))
        for roster in learners.rosters
        for text in filter(None, (roster.sheet.encoding_warning(), *misspelled_columns(roster)))
    ]
    for matches in groups.values():
        for match in matches if every_attempt else [_newest(matches, hand_ins.left_out, warnings)]:
            made += matcher.for_group(match, matches)
    if learners.rosters and unknown:
        warnings.append(GradingWarning(Cause.ROSTER, f"Not in the roster: {', '.join(unknown)}", (*unknown.values(),)))
    hand_ins[:] = sorted(made, key=lambda one: (one.id.casefold(), one.source, one.attempt))
    present = {one.id for one in made}
    missing = [learner for learner in learners.learners if learner.id not in present]
    # With a learning system's list, an ID that is only in the instructor's own list is a mistake, not a learner.
    strangers = [one for one in missing if not learners.is_enrolled(one)]
    missing = [one for one in missing if one not in strangers]
    names = {name for scope in map(scope_of, hand_ins) for name in scope[:2]}
    warnings += _rules_under_other_names(learners, names)
    warnings += _unused_rules(missing, strangers, names, has_groups=bool(groups))
    return Enrolment({one.id: one.name for one in missing}, warnings, list(matcher.bad_cells), tuple(matcher.proposals))


class _Enrolling:
    """Gives hand-ins to the learners of some rosters, and collects the guesses and the unreadable cells."""

    def __init__(
        self,
        learners: ClassList,
        date_order: str,
        accepted: Mapping[str, Sequence[str]],
        rejected: Mapping[str, Sequence[str]],
        people: People,
    ) -> None:
        self._learners, self._date_order, self.accepted, self._people = learners, date_order, accepted, people
        #: The learners who are not the person with an ID, by `same_id` of that.
        self._others: dict[str, set[Learner]] = defaultdict(set)
        for learner in learners.learners:
            confirmed = accepted.get(same_id(learner.id), ())
            learners.add_identifiers(learner, [typed(IdKind.RECORDED, login) for login in confirmed])
            for other in (*people.others.get(as_id(learner.id), ()), *rejected.get(same_id(learner.id), ())):
                self._others[same_id(other)].add(learner)
        self.proposals: list[Proposal] = []
        self.bad_cells: dict[GradingWarning, None] = {}
        self._groups: dict[tuple[Roster, Scope], dict[str, list[Learner]]] = {}
        self._moodle_groups: dict[str, dict[Roster, Row]] = defaultdict(dict)
        for row in (row for learner in learners.learners for row in learner.rows):
            if row.group and row.roster.layout.system == "Moodle":
                self._moodle_groups[_folder_name(row.group)][row.roster] = row

    def match_all(
        self, hand_ins: Sequence[RawSubmission], scope_of: Callable[[RawSubmission], Scope]
    ) -> list[_Match | None]:
        """Return the learner of each hand-in, or one member of its group."""
        hand_ins = [self._with_member_key(one) for one in hand_ins]
        worksheets = worksheets_of(hand_ins, self._learners.rosters)
        # One person can have several hand-ins for an exercise, and another ID in each exercise.
        submitters: dict[str, dict[tuple[object, ...], list[int]]] = defaultdict(lambda: defaultdict(list))
        for at, one in enumerate(hand_ins):
            submitters[scope_of(one).exercise][one.system, one.key or one.id.casefold(), worksheets[at]].append(at)
        found: list[_Match | None] = [None] * len(hand_ins)
        for exercise, some in submitters.items():
            firsts = [(hand_ins[numbers[0]], worksheets[numbers[0]]) for numbers in some.values()]
            mentions = [submitter_of(one, self._issuers(worksheet, exercise)) for one, worksheet in firsts]
            queries = [self._query(one, mention) for (one, _), mention in zip(firsts, mentions, strict=True)]
            matches = self._learners.matcher.find_all(queries, may_repeat=True)
            for numbers, mention, match in zip(some.values(), mentions, matches, strict=True):
                if match and match.evidence not in (Evidence.EXACT, Evidence.NAME):
                    self.proposals.append(Proposal(as_id(match.owner.id), mention, match.reason))
                for at in numbers:
                    one, scope = hand_ins[at], scope_of(hand_ins[at])
                    found[at] = self._with_row(one, match, scope) if match else self._by_ending(one, scope)
        direct = {match.learner for match in found if match and match.is_direct}
        # Work under a merged ID stays out of the learner's group, so that the better of the two counts.
        return [
            None
            if match and not match.is_direct and match.learner in direct and _group(match.learner, match)
            else match
            for match in found
        ]

    def _with_member_key(self, one: RawSubmission) -> RawSubmission:
        row = self._moodle_group(one)
        return one._replace(key=row.roster.ids(row.number)[0]) if row else one

    def _issuers(self, worksheet: Roster | None, exercise: str) -> list[str]:
        """Return the issuers of a participant number. Without a row, only the gradebook can know the number."""
        return [worksheet.digest] if worksheet else [] if self._has_worksheets else [exercise]

    @property
    def _has_worksheets(self) -> bool:
        return any(roster.participants for roster in self._learners.rosters)

    def _query(self, one: RawSubmission, mention: Mention) -> Query[Learner]:
        names = [] if one.key else [one.id, one.name]
        # A group's folder has no person's name, and a hub's hand-in has only the gradebook's.
        name = "" if self._moodle_group(one) or one.system == HUB_SYSTEM else mention.name
        return Query(mention.identifiers, name, names, self._others.get(same_id(mention.id), ()))

    def _with_row(self, one: RawSubmission, match: Match[Learner], scope: Scope) -> _Match:
        """Return a hand-in with what the row that has led to its learner says about it."""
        rows = match.owner.rows
        if match.theirs:
            rows = [row for row in rows if match.theirs in row.roster.identifiers(row.number)]
        own = one.own_id or student_id(one)
        if not rows:
            return _Match(
                one._replace(own_id=own, logins=(one.id, *one.logins)), match.owner, match.owner.rows[0].roster, scope
            )
        roster, number, *_ = next((row for row in rows if row.roster.layout.system == one.system), rows[0])
        if match.evidence is Evidence.NAME:
            one = one._replace(own_id=own, matched_name=one.name or one.id)
        elif (listed := as_id(roster.person(number))) in self._people.merged:
            # The work returns to that ID if the two are separated.
            one = one._replace(own_id=one.own_id or listed)
        elif not match.is_exact:
            one = one._replace(own_id=own)
        one = one._replace(when=one.when or self._time(roster, number), is_draft=roster.is_draft(number))
        return _Match(one, match.owner, roster, scope, is_direct=True)

    def _by_ending(self, one: RawSubmission, scope: Scope) -> _Match | None:
        """Return the learner whose ID ends the name of a repository. That is a guess."""
        learner = self._learners.find(*endings(one.repository)) if one.repository else None
        if learner is None or learner in self._others.get(same_id(one.id), ()):
            return None
        reason = f"the name of the repository {one.repository} ends like the learner's ID"
        self.proposals.append(Proposal(as_id(learner.id), submitter_of(one), reason))
        one = one._replace(own_id=one.own_id or student_id(one))
        return _Match(one, learner, learner.rows[0].roster, scope, is_direct=True)

    def match_identified(
        self, one: RawSubmission, scope: Scope, by_id: Mapping[str, Learner], taken: Collection[str]
    ) -> _Match | None:
        """Return the listed learner whom the gradebook has recognized in a hand-in.

        If they are ``taken`` by other work, it stays out of their group, so that the better of the two counts.
        """
        learner = by_id.get(student_id(one))
        if learner is None or learner.rows[0].roster.lacks_number(one.system, one.key):
            return None
        if one.system == HUB_SYSTEM and not self._learners.is_only_in_groups(learner):
            if learner.id == one.id:
                # The matcher has refused this row, so its ID only looks like the hub's login.
                learner.id = unused_id(learner.id, by_id)
            return None
        match = _Match(one, learner, learner.rows[0].roster, scope)
        return None if _group(learner, match) and one.id in taken else match

    def for_learner(self, match: _Match, learner: Learner, members: list[Learner]) -> RawSubmission:
        """Return a hand-in for one of the ``members``, who share their logins, extensions and waivers."""
        group = _group(match.learner, match)
        logins = [login for one in members for login in (one.id, *one.logins, *self.accepted.get(same_id(one.id), ()))]
        terms = replace(merged([self._terms(one, match) for one in members]), group=group)
        name = learner.name or (match.hand_in.name if not group else "")
        one = match.hand_in._replace(
            id=learner.id, name=name, logins=tuple(filter(None, (group, *logins, *match.hand_in.logins))), terms=terms
        )
        if one.own_id and learner is match.learner:
            return one
        # A doubt about the submitter is one about their teammates' marks too.
        matched_name = learner.name if learner.is_by_name else one.matched_name
        return one._replace(own_id=learner.own_id or as_id(learner.id), matched_name=matched_name)

    def for_group(self, match: _Match, matches: list[_Match]) -> Iterator[RawSubmission]:
        """Yield a group's hand-in once for each member, with the member's own key in the learning system."""
        if (match.roster, match.scope) not in self._groups:
            groups = self._groups[match.roster, match.scope] = defaultdict(list)
            for learner in self._learners.learners:
                groups[_group(learner, match).casefold()].append(learner)
        members = self._groups[match.roster, match.scope][_group(match.learner, match).casefold()]
        for member in members:
            one = self.for_learner(match, member, members)
            own = next((each.hand_in for each in matches if each.learner is member), one._replace(key="", place=""))
            row = next((row for row in member.rows if row.roster is match.roster), None)
            key = own.key or (
                row.roster.ids(row.number)[0] if row and one.key and row.roster.layout.system == one.system else ""
            )
            place = own.place
            # Moodle finds the recipients of a feedback file by the number in its folder's name. That is the group's
            # number if the download has a folder for each group, and otherwise the participant's.
            if self._moodle_group(match.hand_in):
                place = match.hand_in.place
            elif one.system == "Moodle" and key:
                name = one.name.replace("_", " ").replace("/", " ") or "Participant"
                place = f"{name}_{key}_assignsubmission_file/exercise.ipynb"
            yield one._replace(key=key, place=place)

    def _moodle_group(self, one: RawSubmission) -> Row | None:
        """Return a member's row if a Moodle folder is named after a group. Its number is then the group's."""
        found = self._moodle_groups.get(_folder_name(one.name), {}) if one.system == "Moodle" else {}
        if len(found) > 1:
            raise K8sLabError(f"several worksheets have the group {one.name!r}: grade one assignment at a time")
        return next(iter(found.values()), None)

    def _terms(self, learner: Learner, match: _Match) -> Terms:
        try:
            return learner.terms(match.scope[:2], match.roster, self._date_order)
        except K8sLabError as error:
            self.bad_cells[as_warning(error)] = None
            return Terms()

    def _time(self, roster: Roster, row: int) -> datetime | None:
        try:
            return read_time(roster.sheet.value(row, roster.layout.when), self._date_order)
        except DateError as error:
            self.bad_cells[as_warning(error, f"{roster.path}, row {row + 1}")] = None
            return None


def _folder_name(group: str) -> str:
    """Return a group's name without the characters that Moodle replaces or removes in a folder's name."""
    return safe_name(re.sub(r"""[&<>"`|':\\/]""", "", group).replace("_", " ")).casefold()


def _group(learner: Learner, match: _Match) -> str:
    """Return a learner's group for a submission, or "" if it is individual work.

    A `group` column may also list tutorial groups, so it counts only if it is meant for this assignment. Moodle's
    worksheet has the column only for group submissions.
    """
    for row in learner.rows_for(match.scope[:2], match.roster):
        if row.group and (match.scope.groups or row.assignment or row.roster.layout.system == "Moodle"):
            return row.group
    return ""


def _newest(matches: list[_Match], left_out: list[LeftOut], warnings: list[GradingWarning]) -> _Match:
    """Return a group's newest submission, and report the others if they differ from it."""

    def order(match: _Match) -> tuple[bool, float, bool]:
        one = match.hand_in
        return one.notebook is not None or one.has_yaml, one.when.timestamp() if one.when else 0, bool(one.late)

    def content(match: _Match) -> bytes:
        one = match.hand_in
        files = [one.notebook] if one.notebook else [file for file in one.files if is_yaml(file.name)]
        return b"".join(file.path.read_bytes() for file in files if file.path.is_file())

    newest = max(matches, key=order)
    group, who = _group(newest.learner, newest), named(newest.learner.name, newest.learner.id)
    others = [match for match in matches if match is not newest]
    left_out += [LeftOut(match.hand_in.place, f"the submission of {who} counts for {group}") for match in others]
    if any(content(match) not in (b"", content(newest)) for match in others):
        text = f"The members of {group} submitted different notebooks, and that of {who} counts."
        warnings.append(GradingWarning(Cause.GROUP_VERSIONS, text, tuple(match.learner.id for match in matches)))
    return newest


def _rules_under_other_names(learners: ClassList, names: set[str]) -> Iterator[GradingWarning]:
    """Yield a warning for each row that gives rules to a learner of another name, which may be a mistyped ID."""
    for learner in learners.learners:
        first = learner.rows[0]
        addresses = {same_id(one) for one in first.roster.ids(first.number) if "@" in one}
        for row in (row for row in learner.rows_for(names) if row.has_rules):
            name, ids = row.roster.name(row.number), map(same_id, row.roster.ids(row.number))
            if are_different(name, learner.name) and addresses.isdisjoint(ids):
                text = f"{row.place} names {name}, but applies to {learner.name}, who has one of its IDs"
                yield GradingWarning(Cause.ROSTER, text, (learner.id,), str(row.roster.path))


def _unused_rules(
    missing: list[Learner], strangers: list[Learner], names: set[str], has_groups: bool
) -> list[GradingWarning]:
    """Return warnings about the rules for learners without a submission, where a list may have a mistake."""
    lines = [
        GradingWarning(
            Cause.ROSTER,
            f"{row.place} was not used: the learning system's list has no {learner.id}; add an ID that it has",
            (learner.id,),
            str(row.roster.path),
        )
        for learner in strangers
        for row in learner.rows_for(names)
        if row.has_rules
    ]
    unused = (row for one in missing for row in one.rows if row.group and not row.assignment and row.roster.is_own_list)
    if not has_groups and (row := next(unused, None)):
        path = str(row.roster.path)
        lines.append(GradingWarning(Cause.UNUSED_GROUPS, f"The groups in {path} were not used.", file=path))
    return lines
