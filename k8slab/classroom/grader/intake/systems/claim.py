"""Types that describe a learning management system and the data encoded in its file names."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import NamedTuple

#: A pattern for any folders above the download's root, since it can be unpacked anywhere. It matches as few as
#: possible.
ABOVE = r"(?:.*?/)??"
_WEEK_OR_DATE = re.compile(r"\d\d?|0\d+|20\d\d(?:[01]\d[0-3]\d)?")

#: A learner's key, the assignment and the attempt.
About = tuple[str, str, str]


class Claim(NamedTuple):
    """The data parsed from one file's path: the learner (``key``, unique within a download) and the file's own name.

    ``task`` distinguishes a learner's submissions for different assignments. Within one task, the greatest ``attempt``
    is the newest. ``late`` is None if the path does not show it. ``key`` is empty if no roster has the system's number
    for the learner; ``id`` is unique then.
    """

    key: str
    file: str
    id: str = ""
    name: str = ""
    task: str = ""
    attempt: str = ""
    when: datetime | None = None
    late: bool | None = None

    @property
    def about(self) -> About:
        """The submission that the file belongs to: learner, assignment and attempt."""
        return self.key, self.task, self.attempt


class Person(NamedTuple):
    """A submitter and the submission time, as listed in a download's metadata files."""

    id: str = ""
    name: str = ""
    when: datetime | None = None
    receipt: tuple[tuple[str, str], ...] = ()


def _no_submitters(texts: dict[str, str]) -> dict[About, list[Person]]:
    return {}


def _no_feedback_path(place: str, file: str) -> str:
    return ""


def _always(claims: Sequence[Claim]) -> bool:
    return True


def have_user_ids(claims: Sequence[Claim]) -> bool:
    """Return whether the numbers in some names look like a system's IDs, and not like weeks or dates."""
    numbers = (claim.key.rpartition("_")[2] for claim in claims)
    names = {re.sub(r"\d+", "", claim.id) for claim in claims}
    keys = {claim.key for claim in claims}
    return len(names) == len(keys) > 1 or not all(map(_WEEK_OR_DATE.fullmatch, numbers))


class System(NamedTuple):
    """A learning management system: how to parse its file names, and how to find and read its metadata files.

    ``people`` takes the contents of the metadata files by path and returns the submitters. ``plausible`` rejects names
    below another folder that match by accident, which none do if the system ``is_unmistakable``. ``back`` maps a
    submission's path and a file name to a path in the feedback zip, or to "" if the system accepts no such zip.
    """

    name: str
    claim: Callable[[str], Claim | None]
    is_note: Callable[[str], bool] = lambda path: False
    people: Callable[[dict[str, str]], dict[About, list[Person]]] = _no_submitters
    plausible: Callable[[Sequence[Claim]], bool] = _always
    back: Callable[[str, str], str] = _no_feedback_path
    is_unmistakable: bool = False
