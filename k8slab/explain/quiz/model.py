"""A quiz question as plain data: what the learner sees, and the key that stays hidden until the answer.

All texts are English, so that a class that mixes languages shares one record. A view translates them.
"""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

#: `predict` asks for the result of an experiment, and `change` for that result after one line has changed. `find` asks
#: which line causes a result. `repair` needs a running lab, in which the learner finds and undoes a change.
Kind = Literal["predict", "change", "find", "repair"]
#: What the learner enters: a whole number, a time in seconds, a line of the listing, or one of the choices.
Form = Literal["number", "seconds", "line", "choice"]
#: A number, a time or a line's number, or the English text of a choice.
Reply = int | str

#: The kinds of a quiz on a running lab, in their order. A longer quiz repeats them.
LIVE_KINDS: tuple[Kind, ...] = ("predict", "change", "find", "repair")
#: The kinds of a quiz on paper or on a page, where the learner has no lab.
WRITTEN_KINDS: tuple[Kind, ...] = ("predict", "change", "find")


class Edit(Struct, frozen=True):
    """A change to a listing: from the line with the number `line`, `removed` lines give way to the lines `added`."""

    line: int
    removed: int
    added: tuple[str, ...]


class Prompt(Struct, frozen=True):
    """All that a learner may see before answering.

    Attributes:
        sentences: the question. Each sentence is translated by itself, and has code between backticks.
        listing: the manifests that the question is about, with masked secrets. Its lines are numbered from 1.
        edit: the change that a question of the kind `change` makes.
        choices: the possible replies of the form `choice`.
        most: for the form `number`, the largest number that can be clicked. It says nothing about the answer. With 0,
            the number is typed.
    """

    kind: Kind
    form: Form
    sentences: tuple[str, ...]
    listing: tuple[str, ...]
    edit: Edit | None = None
    choices: tuple[str, ...] = ()
    most: int = 0


class Key(Struct, frozen=True):
    """The answer of a question, and why it is so.

    Attributes:
        answer: what the lab measured. For the kinds `find` and `repair`, it is the number of a line.
        idea: the title of the idea that the question tests, such as "Rolling updates". Reports group by it.
        explanation: sentences that say why, each translated by itself.
        also: further right replies, such as the other lines of the same field.
        low: with `high`, the range of the right replies of the form `seconds`.
        course: the measured number over time, as pairs of seconds and a value, or nothing if it has no course.
    """

    answer: Reply
    idea: str
    explanation: tuple[str, ...]
    also: tuple[Reply, ...] = ()
    low: int | None = None
    high: int | None = None
    course: tuple[tuple[float, int], ...] = ()

    def accepts(self, reply: Reply | None) -> bool:
        """Return whether a reply is right."""
        if isinstance(reply, int) and self.low is not None and self.high is not None:
            return self.low <= reply <= self.high
        return reply == self.answer or reply in self.also


class Item(Struct, frozen=True):
    """A question with its key, as it is stored."""

    prompt: Prompt
    key: Key
