"""The origin of a submission: the data needed to return its grade to the learning management system."""

from __future__ import annotations

import msgspec


class Terms(msgspec.Struct, frozen=True, omit_defaults=True):
    """The rules that a roster sets for one learner.

    Each of the ``extensions`` is an ISO 8601 time, or "+3" for three more days. ``is_waived`` refers to the late
    penalty. ``extra_time`` is for exams, such as "25%" or "30 min".
    """

    group: str = ""
    extensions: tuple[str, ...] = ()
    is_waived: bool = False
    extra_time: str = ""


class Origin(msgspec.Struct, frozen=True, omit_defaults=True):
    """The submitter of a notebook, and the submission's identity in the learning management system.

    ``key`` is the learner's ID in the system's lists, and ``place`` the path of their files in the download. ``when``
    is in ISO 8601, and ``days_late`` is rounded up. ``late`` is None if unknown. ``receipt`` has the names and contents
    of files that the system requires with the feedback.
    """

    name: str = ""
    key: str = ""
    system: str = ""
    place: str = ""
    attempt: int = 1
    when: str = ""
    late: bool | None = None
    days_late: int = 0
    receipt: tuple[tuple[str, str], ...] = ()
    terms: Terms = Terms()
