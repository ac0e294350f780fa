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
from k8slab.classroom.grader.intake.repositories import endings
from k8slab.classroom.grader.intake.submissions import student_id
from k8slab.classroom.grader.lms.class_list import ClassList, Learner, merged
from k8slab.classroom.grader.lms.dates import DateError, read_time
from k8slab.classroom.grader.lms.identifiers import are_different
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.lms.terms import Row, misspelled_columns
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.result import named
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, as_id, is_lookalike, safe_name, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, as_warning
from k8slab.errors import K8sLabError


class Enrolment(NamedTuple):
    """The result of matching rosters: learners without a submission (ID to name), warnings, and unreadable cells."""

    missing: dict[str, str]
    warnings: list[GradingWarning]
    bad_cells: list[GradingWarning]


class Scope(NamedTuple):
    """What a submission is for: its exercise and assignment, and whether ``course.toml`` makes it group work."""

    exercise: str = ""
    assignment: str = ""
    groups: bool = False


class _Match(NamedTuple):
    hand_in: RawSubmission
    learner: Learner
    roster: Roster
    scope: Scope


def enrol(
    hand_ins: RawSubmissions,
    learners: ClassList,
    date_order: str = "",
    *,
    scope_of: Callable[[RawSubmission], Scope] = lambda one: Scope(),
    accepted: Mapping[str, Sequence[str]] | None = None,
    every_attempt: bool = False,
    others: Mapping[str, Collection[str]] | None = None,
    identify: Callable[[list[RawSubmission], Collection[str]], None] = lambda unlisted, taken: None,
) -> Enrolment:
    """Give each submission its learner's ID, name and rules, and copy a group's submission to each member.

    Some systems renumber learners in each assignment, so only a roster links their exercises. Moodle's worksheet also
    has the submission times, which its downloads lack. ``accepted`` has further logins by ``same_id`` of the learner.
    ``others`` is as in `People`, and ``identify`` is `Identification.of_submissions`. Raises K8sLabError.
    """
    matcher = _Matcher(learners, date_order, accepted or {}, others or {})
    made: list[RawSubmission] = []
    unknown: dict[str, str] = {}
    groups: dict[tuple[str, str, str], list[_Match]] = defaultdict(list)
    found = _without_namesakes([matcher.match(one, scope_of(one)) for one in hand_ins])
    # The gradebook knows further IDs of the listed learners, such as a former address.
    unlisted = {number: one for number, one in enumerate(hand_ins) if found[number] is None}
    identified = list(unlisted.values())
    identify(identified, taken := {as_id(match.learner.id) for match in found if match})
    for number, one in zip(unlisted, identified, strict=True):
        hand_ins[number], found[number] = one, matcher.match_identified(one, scope_of(one), taken)
    for one, match in zip(hand_ins, found, strict=True):
        if match is None or (one.system == HUB_SYSTEM and is_lookalike(one.id, match.learner.logins)):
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
    if matcher.guesses:
        guesses = ", ".join(f"{repository} as {student}" for repository, student in matcher.guesses)
        text = f"Found in the roster by the end of a repository's name: {guesses}"
        warnings.append(GradingWarning(Cause.OWNER, text, tuple(student for _, student in matcher.guesses)))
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
    return Enrolment({one.id: one.name for one in missing}, warnings, list(matcher.bad_cells))


class _Matcher:
    """Finds the learner of a hand-in, and collects the roster cells that it cannot read."""

    def __init__(
        self,
        learners: ClassList,
        date_order: str,
        accepted: Mapping[str, Sequence[str]],
        others: Mapping[str, Collection[str]],
    ) -> None:
        self._others = others
        self._learners, self._date_order, self.accepted = learners, date_order, accepted
        self._aliases = {same_id(login): student for student, logins in accepted.items() for login in logins}
        self.guesses: list[tuple[str, str]] = []
        self.bad_cells: dict[GradingWarning, None] = {}
        self._groups: dict[tuple[Roster, Scope], dict[str, list[Learner]]] = {}
        self._moodle_groups: dict[str, dict[Roster, Row]] = defaultdict(dict)
        for row in (row for learner in learners.learners for row in learner.rows):
            if row.group and row.roster.layout.system == "Moodle":
                self._moodle_groups[_folder_name(row.group)][row.roster] = row

    def match(self, one: RawSubmission, scope: Scope) -> _Match | None:
        """Return the learner of a hand-in, or one member of its group."""
        # Two learning systems may use the same number for different learners.
        same_system = [roster for roster in self._learners.rosters if roster.layout.system == one.system]
        if row := self._moodle_group(one):
            one = one._replace(key=row.roster.ids(row.number)[0])
        for roster in same_system or self._learners.rosters:
            if (number := roster.find(one.key, one.repository, one.id, one.name)) is not None:
                if one.key and not same_system and roster.find("", one.name) not in (None, number):
                    # The system's number is another learner's ID in this list, as the name shows.
                    continue
                listed = self._learners.at(roster, number)
                one = one._replace(own_id=one.own_id or self._learners.merged_ids.get((roster, number), ""))
                if _has_only_name(one, roster, number):
                    if student_id(one) in self._others.get(as_id(listed.id), ()):
                        continue
                    one = one._replace(own_id=student_id(one), matched_name=one.name or one.id)
                one = one._replace(when=one.when or self._time(roster, number), is_draft=roster.is_draft(number))
                return _Match(one, listed, roster, scope)
        learner = self._learners.find(self._aliases.get(same_id(one.id), ""), one.id)
        if learner is None and one.repository:
            learner = self._learners.find(*endings(one.repository))
            self.guesses += [(one.repository, learner.id)] if learner else []
        return _Match(one, learner, learner.rows[0].roster, scope) if learner else None

    def match_identified(self, one: RawSubmission, scope: Scope, taken: Collection[str]) -> _Match | None:
        """Return the learner of a hand-in whom the gradebook has recognized by another ID.

        If they are ``taken`` by other work, it stays out of their group, so that the better of the two counts.
        """
        learner = self._learners.find(one.id) if one.own_id else None
        if learner is None or learner.rows[0].roster.lacks_number(one.system, one.key):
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
            key = own.key or (row.roster.ids(row.number)[0] if row and one.key else "")
            place = own.place
            # Moodle finds the recipients of a feedback file by the number in its folder's name. That is the group's
            # number if the download has a folder for each group, and otherwise the participant's.
            if self._moodle_group(match.hand_in):
                place = match.hand_in.place
            elif one.system == "Moodle" and key:
                place = f"{one.name.replace('_', ' ').replace('/', ' ')}_{key}_assignsubmission_file/exercise.ipynb"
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


def _without_namesakes(matches: list[_Match | None]) -> list[_Match | None]:
    """Replace the matches by name with None where a learning system has several users for one row."""
    users = defaultdict(set)
    for match in filter(None, matches):
        if match.hand_in.system and match.hand_in.matched_name:
            users[match.learner].add(match.hand_in.own_id)
    return [None if match and len(users[match.learner]) > 1 else match for match in matches]


def _has_only_name(one: RawSubmission, roster: Roster, row: int) -> bool:
    """Return whether a submission has none of the IDs of the row that it was matched to."""
    ids = {same_id(form) for each in roster.ids(row) for form in (each, each.partition("@")[0]) if each}
    return ids.isdisjoint(same_id(each) for each in (one.key, one.repository, one.id, one.name) if each)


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
