"""Selection of the attempt to grade, and of the learners it belongs to."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from k8slab.classroom.grader.intake.extraction import Named
from k8slab.classroom.grader.intake.handin import REPLACED, File, LeftOut, NotNeeded, RawSubmission
from k8slab.classroom.grader.intake.owners import Attempt
from k8slab.classroom.grader.intake.reading import Selection
from k8slab.classroom.grader.intake.systems import Claim, Person

_NO_NOTEBOOK = "an attempt with nothing to grade; an older one counts"


def hand_ins(
    attempts: Sequence[Attempt],
    read: Callable[[Named], list[Selection]],
    every_attempt: bool,
    files_replace: Callable[[File], bool] = lambda _: False,
) -> Iterator[RawSubmission]:
    """Yield a learner's hand-ins for one assignment: the newest attempt with a notebook, or all attempts.

    ``attempts`` is ordered oldest first. An attempt with only YAML files counts too, unless an older one has a notebook
    whose exercise cannot be graded from files. ``files_replace`` tells that for a notebook.
    """
    older: list[LeftOut] = []
    made: list[list[RawSubmission]] = []
    for number, (claim, entries, people) in reversed(list(enumerate(attempts, 1))):
        if made and not every_attempt and made[0][0].notebook:
            older += [NotNeeded(name, f"attempt {number}; {REPLACED}") for name, _ in entries]
            continue
        works = read(entries)
        place = entries[0][1].path if entries else ""
        found = [one for work in works for one in _for_each_member(claim, number, work, people)]
        made.insert(0, [one._replace(place=place) for one in found])
    if not every_attempt:
        # If the newest attempt has no notebook, use an older one that has.
        best = next((one for one in made if one[0].notebook), made[-1])
        if best[0].notebook is None or files_replace(best[0].notebook):
            best = next((one for one in reversed(made) if one[0].notebook or one[0].has_yaml), best)
        for one in made:
            if one[0].attempt < best[0].attempt:
                older += [NotNeeded(name, f"attempt {one[0].attempt}; {REPLACED}") for name in _names(one[0])]
            elif one is not best:
                older += [LeftOut(name, _NO_NOTEBOOK) for name in _names(one[0])]
        made = [best]
    for one in made:
        yield from (each._replace(left_out=(*each.left_out, *older)) for each in one)


def _names(one: RawSubmission) -> list[str]:
    return [file.name for file in (one.notebook, *one.files, *one.left_out) if file]


def _for_each_member(claim: Claim, number: int, work: Selection, people: list[Person]) -> Iterator[RawSubmission]:
    """Yield a hand-in of a team's work for each member."""
    for person in people or [Person()]:
        learner = person.id or claim.id or claim.key
        yield RawSubmission(
            id=f"{learner}-{work.part}" if work.part else learner,
            name=person.name or claim.name,
            key=person.id or claim.key,
            attempt=number,
            when=person.when or claim.when,
            late=claim.late,
            notebook=work.notebook,
            files=work.files,
            left_out=work.left_out,
            receipt=person.receipt,
            exercise=work.exercise,
        )
