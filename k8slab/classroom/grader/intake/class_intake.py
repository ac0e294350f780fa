"""The intake of a batch: from the downloads and rosters to a submission for each learner and exercise."""

from __future__ import annotations

import re
import tempfile
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.base import storage
from k8slab.classroom.grader.intake import earlier_ids, repository_ids
from k8slab.classroom.grader.intake.assignments import assume_exercise, in_title, mismatches
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.cloud_storage import fetch, is_address, name_of
from k8slab.classroom.grader.intake.collect import collect
from k8slab.classroom.grader.intake.conversion import convert, has_markdown_objects, takes_files
from k8slab.classroom.grader.intake.decisions import Decisions
from k8slab.classroom.grader.intake.drafts import leave_out_blocked
from k8slab.classroom.grader.intake.enrol import Enrolment, Scope, enrol
from k8slab.classroom.grader.intake.handin import File, RawSubmission, RawSubmissions
from k8slab.classroom.grader.intake.identification import Identification
from k8slab.classroom.grader.intake.identities import Identities
from k8slab.classroom.grader.intake.instructions import ClassRules
from k8slab.classroom.grader.intake.late_versions import prefer_punctual
from k8slab.classroom.grader.intake.people import Mention, Proposal
from k8slab.classroom.grader.intake.reading import Expected
from k8slab.classroom.grader.intake.repositories import endings
from k8slab.classroom.grader.intake.sources import NOT_INSTALLED
from k8slab.classroom.grader.intake.submissions import student_id, submissions
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.model.result import UNDECIDED, WRONG_EXERCISE, Result
from k8slab.classroom.grader.model.submission import Submission, as_id, claimed, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingError, GradingWarning
from k8slab.errors import K8sLabError


class Batch(NamedTuple):
    """The submissions that are graded together, each at the same position as its raw form.

    ``wrong`` has the exercise or assignment that a submission should have been for, by position. ``usual`` is from
    the function `usual`. ``missing`` has the learners without a submission (ID to name). ``renamed`` is from
    `earlier_ids.renamed`, ``too_late`` from `prefer_punctual`, and ``mentions`` and ``proposals`` from
    `Identification`.
    """

    raw: RawSubmissions
    submissions: list[Submission]
    wrong: dict[int, str]
    usual: str
    learners: ClassList
    identities: Identities
    mentions: list[list[Mention]]
    proposals: list[Proposal]
    missing: dict[str, str]
    renamed: dict[str, str]
    too_late: Collection[tuple[str, str]]
    warnings: list[GradingWarning]

    def exercise_of(self, number: int, rules: ClassRules) -> str:
        """Return the exercise under which a submission is listed. That of an assignment is the first of its own."""
        name = self.wrong.get(number) or self.submissions[number].exercise
        first = (exercise for exercise, one in rules.assignments.items() if one.name == name)
        return rules.exercise or (name if name in rules.rubrics else next(first, self.usual))


def take_in(order: Order, rules: ClassRules, into: Path, regraded: Sequence[Result] = ()) -> Batch:
    """Read the downloads into a folder, match them to the rosters, and give each submission its exercise.

    A regrade keeps the guesses of the ``regraded`` results. Raises K8sLabError, also if a submission is for an
    unavailable exercise.
    """
    exercises = list(dict.fromkeys([*rules.rubrics, *rules.unavailable, *rules.blocked]))
    earlier = {one.origin.place: one for one in regraded if one.origin.place and not one.parts}
    graded_as = {place: one.exercise for place, one in earlier.items() if one.verdict != UNDECIDED}
    recorded = rules.instructions.recorded
    identities = Identities(rules.instructions.login_rows, rules.instructions.logins)
    listed = ClassList(map(Path, order.rosters))

    def read(options: Order, folder: Path) -> RawSubmissions:
        found = _collect(options, folder, rules, {one.id for one in recorded})
        found[:] = [each for one in found for each in _for_each_part(one, options, rules)]
        found[:] = [_with_exercise(one, graded_as.get(one.place), rules) for one in found]
        found.warnings += assume_exercise(found, {*rules.rubrics, *rules.blocked}, graded_as)
        if not order.exercise:
            leave_out_blocked(found, rules.blocked)
        if not order.names:
            found.warnings += repository_ids.assign(found, recorded, lambda one: _is_listed(one, listed))
        return found

    def every_attempt() -> RawSubmissions:
        found = read(options := replace(order, best_attempt=True), Path(tempfile.mkdtemp(dir=into)))
        identification.of_hub_logins(found)
        _enrol(found, learners, identification, identities, options, rules)
        return found

    hand_ins = read(order, into)
    identification = Identification(rules, hand_ins)
    learners = identification.read_lists(map(Path, order.rosters))
    keys = earlier_ids.keep_in_rosters(learners, hand_ins, recorded)
    identification.of_lists(learners)
    identification.of_hub_logins(hand_ins)
    if any(rules.instructions.groups.get(rules.exercise or one.exercise) for one in hand_ins):
        _add_groups(learners, identification, hand_ins, rules, into)
    identities.rename(earlier_ids.renamed(hand_ins, learners, recorded) | identification.aliases)
    enrolment = _enrol(hand_ins, learners, identification, identities, order, rules)
    # A roster may have given a repository's learner yet another ID.
    renamed = earlier_ids.renamed(hand_ins, learners, recorded) | identification.aliases
    decisions = Decisions([row.renamed(renamed) for row in rules.instructions.path_rows])
    too_late = set() if order.best_attempt else prefer_punctual(hand_ins, every_attempt, rules)
    hand_ins[:] = [one._replace(key=one.key or keys.get(one.id, "")) for one in hand_ins]
    hand_ins += _for_decided_parts(hand_ins, decisions, rules)
    compared = [] if order.any_exercise else hand_ins
    claims = ["" if one.is_assumed else one.exercise for one in hand_ins]
    graded = {(one.origin.place, one.exercise) for one in regraded}
    accepted = {at for at, one in enumerate(hand_ins) if (one.place, one.exercise) in graded}
    wrong = mismatches(compared, claims, exercises, order.exercise, rules.assignments, accepted)
    for number, one in enumerate([] if order.exercise else compared):
        # The majority may have changed since the batch was graded, and a regrade must not turn that zero into points.
        known = earlier.get(one.place)
        if known and known.verdict == WRONG_EXERCISE and f"the exercise {one.exercise!r}," in known.message:
            wrong.expected.setdefault(number, known.exercise)
    if {wrong.expected.get(number, claim) for number, claim in enumerate(claims)} & set(rules.unavailable):
        raise K8sLabError(NOT_INSTALLED)
    warnings = [*hand_ins.warnings, *wrong.warnings, *enrolment.warnings, *enrolment.bad_cells, *_shared_ids(hand_ins)]
    warnings += [*identification.warnings, *_unknown_assignments(learners, exercises, rules)]
    found = _submissions(hand_ins, decisions, rules, into)
    present = {one.id for one in hand_ins}
    class_ids = {as_id(one.id) for one in learners.learners} | set(map(student_id, hand_ins))
    proposals = [one for one in identification.proposals(enrolment.proposals) if one.learner in class_ids]
    batch = Batch(
        raw=hand_ins,
        submissions=found,
        wrong=wrong.expected,
        usual=usual(hand_ins, rules),
        learners=learners,
        identities=identities,
        mentions=identification.mentions,
        proposals=proposals,
        missing={learner: name for learner, name in enrolment.missing.items() if learner not in present},
        renamed=renamed,
        too_late=too_late,
        warnings=warnings,
    )
    warnings += decisions.warnings({batch.exercise_of(number, rules) for number in range(len(found))}, rules.rubrics)
    return batch


def _is_listed(one: RawSubmission, learners: ClassList) -> bool:
    return learners.find(one.id, one.repository, *endings(one.repository)) is not None


def _add_groups(
    learners: ClassList, identification: Identification, hand_ins: RawSubmissions, rules: ClassRules, into: Path
) -> None:
    """Add the gradebook's groups as a further roster. If that is the only one, it lists everyone."""
    if not learners.rosters:
        identification.of_submissions(hand_ins)
    others = [] if learners.rosters else [one.id for one in hand_ins]
    storage.write(into / "groups.csv", rules.instructions.roster(others), sync=False)
    learners.add_groups(into / "groups.csv")


def _collect(order: Order, into: Path, rules: ClassRules, learners: Collection[str]) -> RawSubmissions:
    def files_replace(notebook: File) -> bool:
        return takes_files(rules.rubrics.get(rules.exercise or claimed(notebook.path)))

    paths = [
        fetch(place, into / "fetched" / str(number) / name_of(place)) if is_address(place) else Path(place)
        for number, place in enumerate(order.submissions)
    ]
    expected = Expected(rules.rubrics, rules.exercise or "", learners)
    return collect(
        paths,
        into,
        names=order.names,
        every_attempt=order.best_attempt,
        files_replace=files_replace,
        expected=expected,
        seconds=order.timeout,
    )


def _with_exercise(one: RawSubmission, earlier: str | None, rules: ClassRules) -> RawSubmission:
    """Return a hand-in that names no exercise with the assigned one, if that is known without the rest of the class."""
    known = list(dict.fromkeys([*rules.rubrics, *rules.blocked]))
    possible = in_title(one, known) or known
    assigned = (earlier or possible[0]) if len(possible) == 1 else ""
    return one._replace(exercise=one.exercise or rules.exercise or assigned)


def _for_each_part(one: RawSubmission, order: Order, rules: ClassRules) -> list[RawSubmission]:
    """Return files that name no exercise once for each exercise of the assignment that takes files."""
    parts = [name for name, assignment in rules.assignments.items() if assignment.name == order.exercise]
    is_unnamed = bool(parts) and not one.exercise and not in_title(one, parts)
    is_unnamed = is_unnamed and (one.has_yaml or (not one.notebook and has_markdown_objects(one.files)))
    parts = [name for name in parts if is_unnamed and takes_files(rules.rubrics[name])]
    return [one._replace(exercise=name) for name in parts] or [one]


def _for_decided_parts(hand_ins: RawSubmissions, decisions: Decisions, rules: ClassRules) -> list[RawSubmission]:
    """Return a repository again for each exercise of its assignment that has a decision, but no hand-in of its own."""
    submitted = {(student_id(one), one.exercise) for one in hand_ins}
    added: dict[tuple[str, str, int], RawSubmission] = {}
    for one in hand_ins:
        if rules.exercise or one.notebook or one.exercise not in rules.assignments:
            continue
        student, group = student_id(one), one.terms.group
        team = [group, *(student_id(other) for other in hand_ins if other.terms.group == group)] if group else [student]
        for name in rules.assignments[one.exercise].weights:
            is_decided = student in rules.instructions.paths.get(name, {}) or decisions.has(name, team)
            if is_decided and (student, name) not in submitted and takes_files(rules.rubrics.get(name)):
                added.setdefault((student, name, one.attempt), one._replace(exercise=name))
    return list(added.values())


def _enrol(
    hand_ins: RawSubmissions,
    learners: ClassList,
    identification: Identification,
    identities: Identities,
    order: Order,
    rules: ClassRules,
) -> Enrolment:
    """Match hand-ins to learners. Raises K8sLabError for an unreadable roster cell if there is a deadline."""
    listed_under = usual(hand_ins, rules)

    def scope_of(one: RawSubmission) -> Scope:
        exercise = rules.exercise or one.exercise or listed_under
        assignment = rules.assignments.get(exercise)
        return Scope(exercise, assignment.name, assignment.groups) if assignment else Scope(exercise)

    enrolment = enrol(
        hand_ins,
        learners,
        order.date_order,
        scope_of=scope_of,
        accepted=identities.answered(True),
        rejected=identities.answered(False),
        every_attempt=order.best_attempt,
        people=rules.instructions.people,
        identify=identification.of_submissions,
    )
    if enrolment.bad_cells and any(rules.deadline(scope_of(one).exercise) for one in hand_ins):
        more = f" ({len(enrolment.bad_cells)} rows have such a problem)" if enrolment.bad_cells[1:] else ""
        raise GradingError(replace(enrolment.bad_cells[0], text=enrolment.bad_cells[0].text + more))
    return enrolment


def usual(hand_ins: Iterable[RawSubmission], rules: ClassRules) -> str:
    """Return the exercise that most hand-ins are for. Those whose exercise is unknown are listed under it."""
    named = Counter(one.exercise for one in hand_ins if one.exercise in rules.rubrics)
    return rules.exercise or (named.most_common(1)[0][0] if named else "")


def _submissions(hand_ins: RawSubmissions, decisions: Decisions, rules: ClassRules, into: Path) -> list[Submission]:
    pairs = list(zip(hand_ins, submissions(hand_ins), strict=True))
    teams: dict[object, list[Submission]] = {}
    for hand_in, one in pairs:
        teams.setdefault((hand_in.notebook, hand_in.files or one.learner), []).append(one)
    made = []
    for hand_in, one in pairs:
        exercise = rules.exercise or hand_in.exercise
        decided = decisions.paths(exercise, teams[hand_in.notebook, hand_in.files or one.learner])
        decided = rules.instructions.paths.get(exercise, {}).get(one.student, decided)
        one = one._replace(any_login=True, exercise=exercise)
        made.append(convert(one, rules.rubrics.get(exercise), into, decided))
    return made


def _shared_ids(hand_ins: RawSubmissions) -> list[GradingWarning]:
    """Return a warning for each ID that several manually named hand-ins for one exercise have."""
    places: dict[tuple[str, str], set[str]] = {}
    for one in hand_ins:
        if not one.system and not one.terms.group and one.attempt == 1:
            places.setdefault((same_id(re.sub(r" ?\(\d+\)$", "", one.id)), one.exercise), set()).add(
                f"{one.source}/{one.place.partition('/')[0]}"
            )
    return [
        GradingWarning(
            Cause.OWNER,
            f"{' and '.join(sorted(found))} seem to be from one learner, {student}: remove or rename one of them.",
            (student,),
            min(found),
        )
        for (student, _), found in places.items()
        if len(found) > 1
    ]


def _unknown_assignments(learners: ClassList, exercises: list[str], rules: ClassRules) -> list[GradingWarning]:
    """Return a warning for each roster row whose rules are for an assignment that does not exist."""
    known = {same_id(name) for name in (*exercises, *(one.name for one in rules.assignments.values()))}
    rows = (row for learner in learners.learners for row in learner.rows if row.has_rules and row.assignment)
    return [
        GradingWarning(
            Cause.ROSTER,
            f"{row.place} was not used: there is no exercise or assignment {row.assignment!r}",
            file=str(row.roster.path),
        )
        for row in rows
        if same_id(row.assignment) not in known
    ]
