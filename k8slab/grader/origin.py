"""Where a submission came from, as far as its grade must find the way back."""

from __future__ import annotations

import msgspec


class Origin(msgspec.Struct, frozen=True, omit_defaults=True):
    """Who handed something in, and how the learning system names it.

    ``key`` is what the system's own lists call the learner, ``place`` the path of their files within its download.
    ``when`` is in ISO 8601, ``days_late`` counts begun days. ``late`` is None where it is unknown. ``receipt`` has
    the names and contents of files that the system wants back with the feedback.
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
