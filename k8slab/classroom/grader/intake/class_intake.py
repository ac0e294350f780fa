"""The intake of a batch: from the downloads and rosters to a submission for each learner and exercise."""

from __future__ import annotations

import re
import tempfile
from collections import Counter
from collections.abc import Collection, Iterable
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.base import storage
from k8slab.classroom.grader import intake
from k8slab.classroom.grader.intake import earlier_ids, repository_ids
from k8slab.classroom.grader.intake.assignments import assume_exercise, in_title, mismatches
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.cloud_storage import fetch, is_address, name_of
from k8slab.classroom.grader.intake.conversion import convert, takes_files
from k8slab.classroom.grader.intake.decisions import Decisions
from k8slab.classroom.grader.intake.enrol import Enrolment, Scope, enrol
from k8slab.classroom.grader.intake.identities import Identities
from k8slab.classroom.grader.intake.late_versions import prefer_punctual
from k8slab.classroom.grader.intake.repositories import endings
from k8slab.classroom.grader.intake.sources import NOT_INSTALLED
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.model.result import UNDECIDED, WRONG_EXERCISE, Result
from k8slab.classroom.grader.model.submission import Submission, claimed, same_id
from k8slab.classroom.grader.run.grade import Settings
from k8slab.errors import K8sLabError


class Intake(NamedTuple):
    """The hand-ins of a batch, and the submission of each at the same position.

    ``wrong`` has the exercise or assignment that a submission should have been for, by position. ``missing`` has the
    learners without a submission (ID to name). ``renamed`` is from `earlier_ids.renamed`, and ``too_late`` from
    `prefer_punctual`.
    """

    hand_ins: intake.HandIns
    submissions: list[Submission]
    wrong: dict[int, str]
    learners: ClassList
    missing: dict[str, str]
    renamed: dict[str, str]
    warnings: list[str]
    too_late: Collection[tuple[str, str]] = ()


class Records(NamedTuple):
    """What a grades folder already knows: the instructor's decisions, and the results that are being regraded."""

    identities: Identities
    decisions: Decisions
    results: list[Result]


def take_in(order: Order, settings: Settings, unavailable: Collection[str], records: Records, into: Path) -> Intake:
    """Read the downloads into a folder, match them to the rosters, and give each submission its exercise.

    Raises K8sLabError, also if a submission is for one of the ``unavailable`` exercises.
    """
    exercises = [*settings.rubrics, *unavailable]
    earlier = {one.origin.place: one for one in records.results if one.origin.place and not one.parts}
    graded_as = {place: one.exercise for place, one in earlier.items() if one.verdict != UNDECIDED}
    # The gradebook has the newest IDs, but `regrade --diff` does not create one for the folder of an earlier release.
    recorded = settings.instructions.recorded or repository_ids.named_in(records.results)
    listed = ClassList(map(Path, order.rosters))

    def read(options: Order, folder: Path) -> intake.HandIns:
        found = _collect(options, folder, settings, {one.id for one in recorded})
        found[:] = [each for one in found for each in _for_each_part(one, options, settings)]
        found[:] = [_with_exercise(one, graded_as.get(one.place), settings) for one in found]
        found.warnings += assume_exercise(found, settings.rubrics, graded_as)
        if not order.names:
            found.warnings += repository_ids.assign(found, recorded, lambda one: _is_listed(one, listed))
        return found

    def every_attempt() -> intake.HandIns:
        found = read(options := replace(order, best_attempt=True), Path(tempfile.mkdtemp(dir=into)))
        _enrol(found, learners, records.identities, options, settings)
        return found

    hand_ins = read(order, into)
    learners = _with_groups(listed, order, hand_ins, settings, into)
    keys = earlier_ids.keep_in_rosters(learners, hand_ins, recorded)
    records.identities.rename(earlier_ids.renamed(hand_ins, learners, recorded))
    enrolment = _enrol(hand_ins, learners, records.identities, order, settings)
    # A roster may have given a repository's learner yet another ID.
    renamed = earlier_ids.renamed(hand_ins, learners, recorded)
    records.decisions.rename(renamed)
    too_late = set() if order.best_attempt else prefer_punctual(hand_ins, every_attempt, settings)
    hand_ins[:] = [one._replace(key=one.key or keys.get(one.id, "")) for one in hand_ins]
    compared = [] if order.any_exercise else hand_ins
    claims = ["" if one.is_assumed else one.exercise for one in hand_ins]
    graded = {(one.origin.place, one.exercise) for one in records.results}
    accepted = {at for at, one in enumerate(hand_ins) if (one.place, one.exercise) in graded}
    wrong = mismatches(compared, claims, exercises, order.exercise, settings.assignments, accepted)
    for number, one in enumerate([] if order.exercise else compared):
        # The majority may have changed since the batch was graded, and a regrade must not turn that zero into points.
        known = earlier.get(one.place)
        if known and known.verdict == WRONG_EXERCISE and f"the exercise {one.exercise!r}," in known.message:
            wrong.expected.setdefault(number, known.exercise)
    if {wrong.expected.get(number, claim) for number, claim in enumerate(claims)} & set(unavailable):
        raise K8sLabError(NOT_INSTALLED)
    warnings = [*hand_ins.warnings, *wrong.warnings, *enrolment.warnings, *enrolment.bad_cells, *_shared_ids(hand_ins)]
    warnings += _unknown_assignments(learners, exercises, settings)
    submissions = _submissions(hand_ins, records.decisions, settings, into)
    return Intake(hand_ins, submissions, wrong.expected, learners, enrolment.missing, renamed, warnings, too_late)


def _is_listed(one: intake.HandIn, learners: ClassList) -> bool:
    return learners.find(one.id, one.repository, *endings(one.repository)) is not None


def _with_groups(
    listed: ClassList, order: Order, hand_ins: intake.HandIns, settings: Settings, into: Path
) -> ClassList:
    """Return the learners of the rosters. The groups that were entered in the gradebook are a further roster."""
    if not any(settings.instructions.groups.get(settings.exercise or one.exercise) for one in hand_ins):
        return listed
    others = [] if order.rosters else [one.id for one in hand_ins]
    storage.write(into / "groups.csv", settings.instructions.roster(others), sync=False)
    return ClassList([*map(Path, order.rosters), into / "groups.csv"])


def _collect(order: Order, into: Path, settings: Settings, learners: Collection[str]) -> intake.HandIns:
    def files_replace(notebook: intake.File) -> bool:
        return takes_files(settings.rubrics.get(settings.exercise or claimed(notebook.path)))

    paths = [
        fetch(place, into / "fetched" / str(number) / name_of(place)) if is_address(place) else Path(place)
        for number, place in enumerate(order.submissions)
    ]
    expected = intake.Expected(settings.rubrics, settings.exercise or "", learners)
    return intake.collect(
        paths,
        into,
        names=order.names,
        every_attempt=order.best_attempt,
        files_replace=files_replace,
        expected=expected,
        seconds=order.timeout,
    )


def _with_exercise(one: intake.HandIn, earlier: str | None, settings: Settings) -> intake.HandIn:
    """Return a hand-in that names no exercise with the assigned one, if that is known without the rest of the class."""
    possible = in_title(one, settings.rubrics) or list(settings.rubrics)
    assigned = (earlier or possible[0]) if len(possible) == 1 else ""
    return one._replace(exercise=one.exercise or settings.exercise or assigned)


def _for_each_part(one: intake.HandIn, order: Order, settings: Settings) -> list[intake.HandIn]:
    """Return files that name no exercise once for each exercise of the assignment that takes files."""
    parts = [name for name, assignment in settings.assignments.items() if assignment.name == order.exercise]
    is_unnamed = one.has_yaml and not one.exercise and not in_title(one, parts)
    parts = [name for name in parts if is_unnamed and takes_files(settings.rubrics[name])]
    return [one._replace(exercise=name) for name in parts] or [one]


def _enrol(
    hand_ins: intake.HandIns, learners: ClassList, identities: Identities, order: Order, settings: Settings
) -> Enrolment:
    """Match hand-ins to learners. Raises K8sLabError for an unreadable roster cell if there is a deadline."""
    listed_under = usual(hand_ins, settings)

    def scope_of(one: intake.HandIn) -> Scope:
        exercise = settings.exercise or one.exercise or listed_under
        assignment = settings.assignments.get(exercise)
        return Scope(exercise, assignment.name, assignment.groups) if assignment else Scope(exercise)

    enrolment = enrol(
        hand_ins,
        learners,
        order.date_order,
        scope_of=scope_of,
        accepted=identities.accepted(),
        every_attempt=order.best_attempt,
    )
    if enrolment.bad_cells and any(settings.deadline(scope_of(one).exercise) for one in hand_ins):
        more = f" ({len(enrolment.bad_cells)} rows have such a problem)" if enrolment.bad_cells[1:] else ""
        raise K8sLabError(enrolment.bad_cells[0] + more)
    return enrolment


def usual(hand_ins: Iterable[intake.HandIn], settings: Settings) -> str:
    """Return the exercise that most hand-ins are for. Those whose exercise is unknown are listed under it."""
    named = Counter(one.exercise for one in hand_ins if one.exercise in settings.rubrics)
    return settings.exercise or (named.most_common(1)[0][0] if named else "")


def _submissions(hand_ins: intake.HandIns, decisions: Decisions, settings: Settings, into: Path) -> list[Submission]:
    pairs = list(zip(hand_ins, intake.submissions(hand_ins), strict=True))
    teams: dict[object, list[Submission]] = {}
    for hand_in, one in pairs:
        teams.setdefault((hand_in.notebook, hand_in.files or one.learner), []).append(one)
    made = []
    for hand_in, one in pairs:
        exercise = settings.exercise or hand_in.exercise
        decided = decisions.paths(exercise, teams[hand_in.notebook, hand_in.files or one.learner])
        decided = settings.instructions.paths.get(exercise, {}).get(one.student, decided)
        one = one._replace(any_login=True, exercise=exercise)
        made.append(convert(one, settings.rubrics.get(exercise), into, decided))
    return made


def _shared_ids(hand_ins: intake.HandIns) -> list[str]:
    """Return a warning for each ID that several manually named hand-ins for one exercise have."""
    places: dict[tuple[str, str], set[str]] = {}
    for one in hand_ins:
        if not one.system and not one.terms.group and one.attempt == 1:
            places.setdefault((same_id(re.sub(r" ?\(\d+\)$", "", one.id)), one.exercise), set()).add(
                f"{one.source}/{one.place.partition('/')[0]}"
            )
    return [
        f"{' and '.join(sorted(found))} seem to be from one learner, {student}: remove or rename one of them."
        for (student, _), found in places.items()
        if len(found) > 1
    ]


def _unknown_assignments(learners: ClassList, exercises: list[str], settings: Settings) -> list[str]:
    """Return a warning for each roster row whose rules are for an assignment that does not exist."""
    known = {same_id(name) for name in (*exercises, *(one.name for one in settings.assignments.values()))}
    rows = (row for learner in learners.learners for row in learner.rows if row.has_rules and row.assignment)
    return [
        f"{row.place} was not used: there is no exercise or assignment {row.assignment!r}"
        for row in rows
        if same_id(row.assignment) not in known
    ]
