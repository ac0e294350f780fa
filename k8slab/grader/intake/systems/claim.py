"""What a learning system's names for files say, and what describes such a system."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime
from typing import NamedTuple

#: Folders above a download's own; people unpack it anywhere. The fewest that fit are taken.
ABOVE = r"(?:.*?/)??"


#: A learner's key, the assignment and the attempt.
About = tuple[str, str, str]


class Claim(NamedTuple):
    """What the path of one file says: whose it is (``key``, one learner within a download) and its own name.

    ``task`` tells apart what one learner handed in for several assignments; of one task, the greatest ``attempt`` is
    the newest. ``late`` is None where the path does not say it.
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
        """What it belongs to: one attempt of one learner at one assignment."""
        return self.key, self.task, self.attempt


class Person(NamedTuple):
    """What a download's own notes say about who handed something in, and when."""

    id: str = ""
    name: str = ""
    when: datetime | None = None
    receipt: tuple[tuple[str, str], ...] = ()


def _says_nothing(texts: dict[str, str]) -> dict[About, list[Person]]:
    return {}


def _no_way(place: str, file: str) -> str:
    return ""


def _always(claims: Sequence[Claim]) -> bool:
    return True


class System(NamedTuple):
    """A learning system: how it names files, which files are its own notes, and what these say.

    ``people`` takes the notes' texts by path and returns whom they are about. ``plausible`` refuses names that fit by
    accident. ``back`` gives the name that a file needs in a zip of feedback, from the path of what was handed in; empty
    where the system takes no such zip.
    """

    name: str
    claim: Callable[[str], Claim | None]
    is_note: Callable[[str], bool] = lambda path: False
    people: Callable[[dict[str, str]], dict[About, list[Person]]] = _says_nothing
    plausible: Callable[[Sequence[Claim]], bool] = _always
    back: Callable[[str, str], str] = _no_way
