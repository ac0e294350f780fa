"""Conversion of hand-ins to the grader's submissions, and the report on how each file was used."""

from __future__ import annotations

import csv
import io
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path, PurePath

from k8slab import storage
from k8slab.grader.intake.entries import is_zip
from k8slab.grader.intake.file_names import is_notebook, why_no_work
from k8slab.grader.intake.handin import HandIn, HandIns
from k8slab.grader.origin import Origin
from k8slab.grader.reports.plaintext import as_text, clean
from k8slab.grader.submission import Submission, safe_name


def submissions(hand_ins: list[HandIn]) -> list[Submission]:
    """Return a submission for each hand-in, with names that are unique even if case is ignored."""
    often = Counter(safe_name(one.id).casefold() for one in hand_ins)
    used: set[str] = set()
    return [_submission(one, often[safe_name(one.id).casefold()] > 1, used) for one in hand_ins]


def _submission(one: HandIn, several: bool, used: set[str]) -> Submission:
    student = safe_name(one.id)
    stem = f"{student}-{PurePath(one.notebook.name).stem}" if several and one.notebook else student
    name = first = safe_name(stem)
    number = 1
    while name.casefold() in used:
        number += 1
        name = f"{first}-{number}"
    used.add(name.casefold())
    origin = Origin(
        name=clean(one.name),
        key=clean(one.key),
        system=one.system,
        place=clean(one.place),
        attempt=one.attempt,
        when=one.when.isoformat(" ", "minutes") if one.when else "",
        late=one.late,
        receipt=one.receipt,
        terms=one.terms,
    )
    files = tuple((file.name, file.path) for file in one.files)
    # A learner's feedback does not list earlier attempts, which are normal and would look like mistakes.
    current = (left for left in one.left_out if not left.why.endswith("a newer one counts"))
    left_out = tuple((left.name, left.why) for left in current if not why_no_work(left.name))
    # A group's members try the same logins in the same order, so that their notebook runs only once.
    own = () if one.terms.group else (one.id,)
    logins = tuple(dict.fromkeys(filter(None, (*own, *one.logins, one.key))))
    if one.notebook:
        return Submission(name, one.notebook.path, one.notebook.name, files, left_out, student, "", origin, logins)
    spoilt = next((f"{file}: {why}" for file, why in left_out if is_notebook(file) or is_zip(file)), "")
    seen = ", ".join([file for file, _ in (*files, *left_out)][:5])
    missing = spoilt or f"no notebook was handed in, only {seen}: hand in the .ipynb file"
    return Submission(name, files[0][1] if files else Path(one.source), "", files, left_out, student, missing, origin)


def write_list(
    hand_ins: HandIns, path: Path, missing: Mapping[str, str] | None = None, found: Sequence[Submission] = ()
) -> None:
    """Write a CSV file with the owner and use of every submitted file, and the missing learners (ID to name).

    ``found`` has the submission of each hand-in, which tells the graded files of one without a notebook.
    """
    with io.StringIO() as file:
        table = csv.writer(file)
        table.writerow(["student_id", "name", "attempt", "handed_in", "late", "file", "use", "source"])
        nobodys = [(*one, "", "", "", "", "not handed in", "") for one in (missing or {}).items()]
        for row in (*_rows(hand_ins, found), *nobodys):
            table.writerow([as_text(clean(str(cell))) for cell in row])
        storage.write(path, file.getvalue(), sync=False)


def _rows(hand_ins: HandIns, found: Sequence[Submission]) -> Iterator[tuple[object, ...]]:
    for number, one in enumerate(hand_ins):
        graded = found[number].graded_files if found else ()
        late = "" if one.late is None else "late" if one.late else "on time"
        who = safe_name(one.id), one.name, one.attempt, one.when or "", late
        if one.notebook:
            yield (*who, one.notebook.name, "graded", one.source)
        for file in one.files:
            use = "beside the notebook" if one.notebook else "graded" if file.name in graded else "not graded"
            yield (*who, file.name, use, one.source)
        for left in one.left_out:
            yield (*who, left.name, f"left out: {left.why}", one.source)
    for left in hand_ins.left_out:
        yield ("", "", "", "", "", left.name, f"left out: {left.why}", "")
