"""The IDs that k8slab 1.1 gave, which stored grades and the instructor's tables may still have.

That release replaced the punctuation in a login, and removed whatever prefix all repositories of a class shared.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from k8slab.grader.gradebook.class_list import ClassList
from k8slab.grader.intake.downloads import top_of
from k8slab.grader.intake.handin import HandIn
from k8slab.grader.intake.submissions import student_id
from k8slab.grader.reports.result import Result
from k8slab.grader.submission import HUB_SYSTEM, safe_name, same_id
from k8slab.hub_client.logins import folder_name


def keep_for_repositories(hand_ins: list[HandIn], results: Sequence[Result]) -> None:
    """Give each repository the ID that it has in the results that are being regraded."""
    known = {top_of(one.origin.place): one.student for one in results}
    for number, one in enumerate(hand_ins):
        student = known.get(top_of(one.place))
        if student and f"-{one.repository}".endswith(f"-{student}"):
            hand_ins[number] = one._replace(id=student)


def renamed(hand_ins: Sequence[HandIn], learners: ClassList) -> dict[str, str]:
    """Return current IDs by `same_id` of the former ones, unless a former one may mean another learner.

    An ID that is compared exactly is also listed under its own `same_id`, so that its other spellings still find it.
    """
    current = {*map(student_id, hand_ins), *(one.id for one in learners.learners)}
    exact = current - {student_id(one) for one in hand_ins if one.system != HUB_SYSTEM}
    found: dict[str, set[str]] = {}
    for student in current:
        for former in (student, safe_name(student), safe_name(folder_name(student))):
            found.setdefault(same_id(former), set()).add(student)
    return {
        former: student
        for former, (student, *others) in found.items()
        if not others and (student in exact or former != same_id(student))
    }


def common_prefix(hand_ins: Sequence[HandIn]) -> list[str]:
    """Return a warning if the IDs of all repositories still begin with what may be the assignment's name."""
    ids = sorted({one.id for one in hand_ins if one.repository})
    starts = [ids[0][: dash.start()] for dash in re.finditer("-", ids[0])] if ids[1:] else []
    prefix = max((start for start in starts if all(one.startswith(f"{start}-") for one in ids)), default="")
    if not prefix or all(one.removeprefix(f"{prefix}-").isdigit() for one in ids):
        return []
    removed = next(one.repository.rpartition(one.id)[0] for one in hand_ins if one.repository)
    return [
        f"The IDs of all repositories begin with `{prefix}-`. To get only the logins, give a --roster, or rename "
        f"their folder to `{removed}{prefix}-submissions`."
    ]
