"""Variants of a short task or a prediction for the review: the same item with new names and numbers."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import msgspec

from k8slab.base.sim.seed import Streams

#: The names that `vary: {web: name}` draws from.
NAMES = (
    "atlas",
    "billing",
    "gallery",
    "inbox",
    "ledger",
    "lobby",
    "parcels",
    "quotes",
    "recipes",
    "tickets",
    "weather",
)

#: A whole cell, or replacements to make in the right answer.
Edit = str | dict[str, str]


class Replay(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The `review` field of a short task or a prediction: how to ask it again on a new cluster."""

    ask: str = ""
    setup: str | tuple[str, ...] = ()
    vary: dict[str, str | tuple[str, ...]] = {}
    answer: str = ""
    start: Edit = ""
    run: str | tuple[str, ...] = ()
    shows: str = ""

    def __post_init__(self) -> None:
        if any(not values or (isinstance(values, str) and values != "name") for values in self.vary.values()):
            raise ValueError("each word in `vary` needs a list of values, or `name`")

    def varying(self, draw: str) -> Callable[[str], str]:
        """Return a function that replaces the words in `vary` by the values that the string `draw` selects."""
        random = Streams(0).stream(draw)
        names = random.sample(NAMES, len(NAMES))
        drawn = {word: names.pop() if values == "name" else random.choice(values) for word, values in self.vary.items()}
        # The 5 in `worker-5`, `1.5` and `{5}` is no number of its own, but the `web` in `web-0` is the same name.
        words = [
            rf"(?<![.{{])(?<![a-z]-){word}(?!\.\d)" if word.isdigit() else re.escape(word)
            for word in sorted(drawn, key=len, reverse=True)
        ]
        pattern = re.compile(rf"(?:(?<!\w)|(?<=\\[bnsA]))(?:{'|'.join(words) or '(?!)'})(?!\w)", re.ASCII)
        return lambda text: pattern.sub(lambda found: drawn[found[0]], text)


def cells_of(code: str | tuple[str, ...]) -> tuple[str, ...]:
    """Return a field that holds one cell or a list of cells as a tuple."""
    return (code,) if isinstance(code, str) else code


def edited(answer: str, edit: Edit) -> str:
    """Return the cell that an `Edit` describes. Raises ValueError if the answer lacks a text to replace."""
    if isinstance(edit, str):
        return edit
    for old, new in edit.items():
        if old not in answer:
            raise ValueError(f"the answer does not contain {old!r}")
        answer = answer.replace(old, new)
    return answer


def mapped(data: Any, convert: Callable[[str], str]) -> Any:
    """Return parsed YAML with its keys and scalars as strings, and with `convert` applied to the scalars."""
    if isinstance(data, dict):
        return {str(key): mapped(value, convert) for key, value in data.items()}
    if isinstance(data, list | tuple):
        return [mapped(value, convert) for value in data]
    return data if data is None else convert(str(data))
