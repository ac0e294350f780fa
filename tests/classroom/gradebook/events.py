"""Random events of an assignment, and the marks that follow from them by the manual's rules.

The events leave out two differences between the commands and the pages that the manual describes:
the late penalty on the manual points of a check, and `k8slab return` for a mark that needs attention.
"""

import random
from dataclasses import dataclass, field
from typing import NamedTuple

NOTEBOOK, MANIFEST, REPOSITORY = "notebook", "manifest", "repository"
#: What each learner submits. A repository has the folders `draft` and `final`, so it needs a decision.
LEARNERS = {"a": NOTEBOOK, "b": NOTEBOOK, "c": MANIFEST, "d": REPOSITORY, "e": REPOSITORY, "f": None}
#: The points of the two checks and of the criterion.
COLOR, SIZE, CRITERION = 6, 4, 2
RIGHT_COLOR, RIGHT_SIZE, WRONG_SIZE = "blue", "large", "small"
#: The deadline is the end of this day in March. Each later day costs 10%, up to 50%.
DUE_DAY = 10


class Version(NamedTuple):
    day: int
    color: str
    size: str


class Manual(NamedTuple):
    points: float
    comment: str


class Expected(NamedTuple):
    """A learner's points, or else the state that the term's page shows in their place."""

    mark: float | str
    is_late: bool = False


@dataclass
class Assignment:
    """The facts of an assignment. The keys of `manual` are (learner, "why"), and (learner, "") for the total."""

    weight: int | None
    has_criterion: bool
    #: The size that the second check expects. The check is broken while this is the wrong size.
    checked_size: str
    downloads: int = 0
    versions: dict[str, Version] = field(default_factory=dict)
    manual: dict[tuple[str, str], Manual] = field(default_factory=dict)
    #: The last day of each extension, or None for a waiver.
    extensions: dict[str, int | None] = field(default_factory=dict)
    decisions: dict[str, str] = field(default_factory=dict)
    #: The checks' score when each learner's total was adjusted.
    seen: dict[str, int | None] = field(default_factory=dict)
    #: The version for which each learner's criterion was marked.
    read: dict[str, Version] = field(default_factory=dict)

    @property
    def points(self):
        """The exercise's own maximum, before the weight applies."""
        return COLOR + SIZE + CRITERION * self.has_criterion

    def is_checked(self, learner):
        """Return whether the checks can run on a learner's work."""
        return learner in self.versions and (LEARNERS[learner] != REPOSITORY or learner in self.decisions)

    def score(self, learner):
        """Return the points of the checks, or None if they cannot run."""
        if not self.is_checked(learner):
            return None
        version = self.versions[learner]
        has_color = version.color == RIGHT_COLOR and self.decisions.get(learner) != "draft"
        return COLOR * has_color + SIZE * (version.size == self.checked_size)

    def needs_review(self, learner):
        """Return whether a learner's score has changed since their total was adjusted."""
        return learner in self.seen and self.seen[learner] != self.score(learner)

    def expected(self, learner):
        version, adjustment = self.versions.get(learner), self.manual.get((learner, ""))
        if not version:
            return Expected(self._scaled(adjustment.points) if adjustment else "missing")
        last_day = self.extensions.get(learner, DUE_DAY)
        days = max(0, version.day - (last_day or DUE_DAY))
        criterion = self.manual.get((learner, "why"))
        is_unread = self.has_criterion and self.read.get(learner) != version
        if not self.is_checked(learner) or is_unread or self.needs_review(learner):
            return Expected("undecided", days > 0)
        earned = self.score(learner) + (criterion.points if criterion else 0)
        penalty = min(days / 10, 0.5) if last_day else 0
        return Expected(self._scaled(earned * (1 - penalty) + (adjustment.points if adjustment else 0)), days > 0)

    def _scaled(self, points):
        return min(max(points, 0), self.points) * (self.weight or self.points) / self.points


def draw(seed):
    """Return an assignment, and its events as (name, *arguments). Taking the next event changes the assignment."""
    chance = random.Random(seed)
    # Four seeds in a row have all combinations of a weight and a criterion.
    assignment = Assignment(30 if seed & 1 else None, bool(seed & 2), chance.choice((RIGHT_SIZE, WRONG_SIZE)))
    kinds = [_change_check, *[_download, _extend, _decide, _adjust, _publish] * 2]
    kinds += [_mark_criterion] * 5 * assignment.has_criterion
    chance.shuffle(kinds)
    return assignment, _events(assignment, chance, (_download, *kinds, _publish))


def _events(assignment, chance, kinds):
    for kind in kinds:
        for learner in filter(assignment.needs_review, LEARNERS) if kind is _publish else ():
            points, comment = assignment.manual[learner, ""]
            yield _set_adjustment(assignment, learner, Manual(points, f"{comment} Reviewed.".strip()))
        for learner, version in list(assignment.read.items()) if kind is _publish else ():
            if version != assignment.versions[learner]:
                points, comment = assignment.manual[learner, "why"]
                yield _set_criterion(assignment, learner, Manual(0 if points else CRITERION, comment))
        yield kind(assignment, chance)


def _download(assignment, chance):
    submitting = [learner for learner, form in LEARNERS.items() if form]
    for learner in chance.sample(submitting, 2 if assignment.downloads else 4):
        earlier = assignment.versions.get(learner)
        day = (earlier.day if earlier else DUE_DAY - 2) + chance.choice((1, 2, 3, 4, 8))
        color = chance.choice((RIGHT_COLOR, RIGHT_COLOR, "red"))
        assignment.versions[learner] = Version(day, color, chance.choice((RIGHT_SIZE, RIGHT_SIZE, WRONG_SIZE)))
    assignment.downloads += 1
    return ("download",)


def _change_check(assignment, _):
    assignment.checked_size = RIGHT_SIZE if assignment.checked_size == WRONG_SIZE else WRONG_SIZE
    return ("change_check",)


def _extend(assignment, chance):
    late = [learner for learner, version in assignment.versions.items() if version.day > DUE_DAY]
    learner = chance.choice(late or list(LEARNERS))
    assignment.extensions[learner] = chance.choice((None, DUE_DAY + 1, DUE_DAY + 5))
    return "extend", learner


def _decide(assignment, chance):
    learners = [learner for learner in assignment.versions if LEARNERS[learner] == REPOSITORY]
    learner = chance.choice([one for one in learners if one not in assignment.decisions] or learners)
    assignment.decisions[learner] = chance.choice(("draft", "final", "final"))
    return "decide", learner


def _adjust(assignment, chance):
    learner = chance.choice([one for one, form in LEARNERS.items() if assignment.is_checked(one) or not form])
    manual = Manual(chance.choice((-7, -1, 0.5, 3)), chance.choice(("", "See me, please")))
    return _set_adjustment(assignment, learner, manual)


def _set_adjustment(assignment, learner, manual):
    if assignment.manual.get((learner, "")) != manual:
        assignment.manual[learner, ""], assignment.seen[learner] = manual, assignment.score(learner)
    return "mark", learner, ""


def _mark_criterion(assignment, chance):
    learners = list(filter(assignment.is_checked, LEARNERS))
    learner = chance.choice([one for one in learners if (one, "why") not in assignment.manual] or learners)
    manual = Manual(chance.choice((0, 1.5, CRITERION)), chance.choice(("", "Say more")))
    return _set_criterion(assignment, learner, manual)


def _set_criterion(assignment, learner, manual):
    before = assignment.manual.get((learner, "why"))
    # The same points again are no change, and so show no new look at the work.
    if before is None or before.points != manual.points:
        assignment.manual[learner, "why"], assignment.read[learner] = manual, assignment.versions[learner]
    return "mark", learner, "why"


def _publish(*_):
    return ("publish",)
