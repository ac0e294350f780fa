"""The parser for jq's input: a stream of JSON values, with jq's error messages."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.values import finite

_BLANK = re.compile(r"[ \t\r\n\ufeff]*")
_LITERAL = re.compile(r'[^\s\[\]{}:,"]*')


class InputFault(ValueError):
    """Raised for invalid JSON. The message gives the position."""


def _number(text: str) -> int | float | None:
    return int(text) if len(text) < 16 and text.isdigit() else finite(float(text))


_DECODER = json.JSONDecoder(strict=False, parse_int=_number, parse_float=_number, parse_constant=_number)


def documents(text: str) -> Iterator[tuple[int, Any]]:
    """Yield the number of lines read so far, and the value, for each JSON value. Raises InputFault."""
    at, lines = _end(_BLANK, text, 0), 0
    counted = 0
    while at < len(text):
        try:
            value, end = _DECODER.raw_decode(text, at)
        except json.JSONDecodeError as error:
            raise InputFault(_complaint(text, error.pos)) from None
        except RecursionError:
            raise InputFault("Exceeds depth limit for parsing") from None
        if not isinstance(value, str | list | dict) and _end(_LITERAL, text, end) > end:
            raise InputFault(_complaint(text, at))
        line = text.find("\n", end) + 1 or len(text)
        lines += text.count("\n", counted, line)
        counted = max(counted, line)
        yield lines, value
        at = _end(_BLANK, text, end)


def _end(pattern: re.Pattern[str], text: str, at: int) -> int:
    found = pattern.match(text, at)
    return found.end() if found else at


def _complaint(text: str, at: int) -> str:
    end = _end(_LITERAL, text, at)
    word = text[at:end]
    if (not text[_end(_BLANK, text, end) :] and (not word or end == len(text))) or text[at : at + 1] == '"':
        said, end = ("Unfinished string" if text[at : at + 1] == '"' else "Unfinished JSON term") + " at EOF", len(text)
        return f"{said} at {_place(text, end)}"
    if word and not re.fullmatch(r"-?\d+(\.\d+)?([eE][+-]?\d+)?|true|false|null", word):
        # jq treats a three-letter word that starts with `n` as a number, because of `nan`.
        kind = "" if word[0] in "tf" or (word[0] == "n" and len(word) != 3) else "numeric "
        return f"Invalid {kind}literal at {_place(text, end + 1)}"
    return f"Expected separator between values at {_place(text, end + 1)}"


def _place(text: str, end: int) -> str:
    before = text[:end]
    return f"line {before.count(chr(10)) + 1}, column {len(before) - before.rfind(chr(10)) - 1}"
