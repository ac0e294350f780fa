"""What grading is told: the instructor's entries in the gradebook, and the course's rules."""

from __future__ import annotations

import csv
import io
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from msgspec import Struct, field
from msgspec.structs import replace

from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.intake.assignment_rules import Assignment, read_assignments
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.cloud_storage import is_address
from k8slab.classroom.grader.intake.decisions import PathRow
from k8slab.classroom.grader.intake.drafts import Drafts, described, refuse_drafts
from k8slab.classroom.grader.intake.identities import LoginRow
from k8slab.classroom.grader.intake.people import People
from k8slab.classroom.grader.intake.repository_ids import Named
from k8slab.classroom.grader.intake.sources import NOT_INSTALLED, Sources
from k8slab.classroom.grader.lms.class_list import merged
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.errors import K8sLabError


class Instructions(Struct):
    """Assignments by exercise; extensions, groups and paths by exercise and learner; logins by learner.

    Only grading needs the rest: the ``recorded`` IDs, the ``people``, and the answered rows of the imported tables.
    """

    assignments: dict[str, Assignment] = {}
    extensions: dict[str, dict[str, Terms]] = {}
    groups: dict[str, dict[str, str]] = {}
    paths: dict[str, dict[str, list[str]]] = {}
    logins: dict[str, dict[str, bool]] = {}
    recorded: list[Named] = []
    people: People = field(default_factory=People)
    login_rows: list[LoginRow] = []
    path_rows: list[PathRow] = []

    def terms(self, exercise: str, learner: str, from_roster: Terms) -> Terms:
        """Return a learner's terms from the rosters together with their extension in the gradebook."""
        extension = self.extensions.get(exercise, {}).get(learner)
        return merged([from_roster, extension]) if extension else from_roster

    def decided(self, exercise: str, learner: str, has_variants: bool) -> str:
        """Return a text that changes whenever a decision changes that needs the learner's work to be graded again."""
        paths, group = self.paths.get(exercise, {}).get(learner), self.groups.get(exercise, {}).get(learner)
        logins = sorted(self.logins.get(learner, {}).items()) if has_variants else []
        return repr((paths, group, logins)) if paths or group or logins else ""

    def roster(self, learners: list[str], *, with_extensions: bool = False) -> str:
        """Return the groups as a file for ``--roster``. It also lists the ``learners``, so that none is unknown."""
        rows = [["login", "assignment", "group", "extension", "penalty"]]
        rows += [[learner, "", "", "", ""] for learner in learners]
        for exercise, groups in self.groups.items():
            rows += [[learner, exercise, group, "", ""] for learner, group in groups.items()]
        for exercise, extensions in self.extensions.items() if with_extensions else ():
            for learner, terms in extensions.items():
                rows += [
                    [learner, exercise, "", until, "waived" * terms.is_waived] for until in terms.extensions or [""]
                ]
        csv.writer(text := io.StringIO()).writerows(map(as_text, row) for row in rows)
        return text.getvalue()


class ClassRules(NamedTuple):
    """The rules of a batch: rubrics and assignments by exercise, its only exercise if it has one, and its deadline.

    ``unavailable`` are the exercises whose hidden checks are not installed.
    """

    rubrics: dict[str, Rubric]
    unavailable: Collection[str]
    assignments: Mapping[str, Assignment]
    instructions: Instructions
    exercise: str | None
    late: Rule | None
    drafts: Drafts = {}

    @property
    def blocked(self) -> dict[str, str]:
        """The reason for each draft, and for the other exercises of its assignment, whose total would lack it."""
        return {
            exercise: described(name, reason)
            for name, reason in self.drafts.items()
            for exercise in (self.assignments[name].weights if name in self.assignments else [name])
        }

    def deadline(self, exercise: str) -> Rule | None:
        """Return the late penalty rule of the gradebook's page, the command line, or ``course.toml``, in this order."""
        if exercise in self.instructions.assignments:
            return self.instructions.assignments[exercise].late
        return self.late or (self.assignments[exercise].late if exercise in self.assignments else None)

    def own_deadline(self, exercise: str, learner: str, from_roster: Terms) -> Rule | None:
        """Return the `deadline` with a learner's extensions and waiver."""
        late = self.deadline(exercise)
        return late.with_terms(self.instructions.terms(exercise, learner, from_roster)) if late else None


def class_rules(
    order: Order, sources: Sources, instructions: Instructions, private: Sequence[Path], needed: Collection[str] = ()
) -> ClassRules:
    """Load the rules of a batch. Its checks can read neither the submissions nor the ``private`` folders.

    Raises K8sLabError if the order's exercise, or a ``needed`` one, has no checks.
    """
    places = [*private, *(Path(place) for place in order.submissions if not is_address(place))]
    hidden = tuple(place.resolve() for place in places)
    rubrics = {name: rubric._replace(private=hidden) for name, rubric in sources.load().items()}
    of_course = read_assignments(sources.settings, [*rubrics, *sources.without_rubric])
    # The course's assignments replace those of the pages that share a name or an exercise with them.
    defined = {*of_course, *(one.name for one in of_course.values())}
    of_pages = {
        exercise: one
        for exercise, one in instructions.assignments.items()
        if defined.isdisjoint([one.name, *one.weights]) and one.weights.keys() <= {*rubrics, *sources.drafts}
    }
    assignments = of_pages | of_course
    parts = [name for name, one in assignments.items() if one.name == order.exercise and one.has_total]
    refuse_drafts(parts or [order.exercise or ""], sources.drafts)
    refuse_drafts([] if rubrics else sources.drafts, sources.drafts)
    for name in filter(None, (*(parts or [order.exercise or ""]), *sorted(set(needed) - {*sources.drafts}))):
        if name in sources.unavailable:
            raise K8sLabError(NOT_INSTALLED)
        if name not in rubrics:
            known = ", ".join(dict.fromkeys([*rubrics, *(one.name for one in assignments.values())]))
            raise K8sLabError(f"there is no rubric for {name!r}, only for {known}: check --course")
    instructions = replace(instructions, assignments=of_pages)
    exercise = None if parts else order.exercise
    return ClassRules(rubrics, sources.unavailable, assignments, instructions, exercise, order.late, sources.drafts)
