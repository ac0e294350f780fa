"""What one learner handed in, once it is known whose it is."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import NamedTuple


class File(NamedTuple):
    """A file under the name that the learner gave it, and where its content lies now."""

    name: str
    path: Path


class LeftOut(NamedTuple):
    """A file that is not used, and why."""

    name: str
    why: str


class HandIn(NamedTuple):
    """One notebook of one learner, with all that came along.

    ``id`` is the learner's in every exercise, ``key`` what the learning system's own lists call them (empty where no
    such system is known), ``logins`` what else a class's list has for them. ``notebook`` is None where none was handed
    in. ``late`` is None where the system does not say it; ``when`` has a time zone where one is known. ``source`` is
    the download, ``place`` the path within it. Every file that was handed in stands in ``notebook``, ``files`` or
    ``left_out``. ``assignment`` is the same for all hand-ins of one assignment, and ends with its title. ``receipt``
    is as in ``Origin``.
    """

    id: str
    name: str = ""
    key: str = ""
    attempt: int = 1
    when: datetime | None = None
    late: bool | None = None
    notebook: File | None = None
    files: tuple[File, ...] = ()
    left_out: tuple[LeftOut, ...] = ()
    system: str = ""
    source: str = ""
    place: str = ""
    logins: tuple[str, ...] = ()
    assignment: str = ""
    receipt: tuple[tuple[str, str], ...] = ()


class HandIns(list[HandIn]):
    """All hand-ins, sorted by learner. ``left_out`` names the files that belong to nobody."""

    def __init__(self, hand_ins: list[HandIn], left_out: list[LeftOut]) -> None:
        super().__init__(hand_ins)
        self.left_out = left_out
