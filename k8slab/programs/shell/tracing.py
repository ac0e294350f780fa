"""The trace of `set -x`."""

from __future__ import annotations

import re
from typing import Any

_QUOTED = {"ash": r"[\s\"'\\!#$%&()*;<=>?\[`|~{}]", "bash": r"[\s\"'\\!#$&()*;<>?\[\]`|{}^]|^~", "dash": r"(?!)"}


def traced(word: str, dialect: str) -> str:
    """Quote a word as the dialect does in a `set -x` trace.

    >>> print(traced("a b", "bash"), traced("it's", "bash"), traced("it's", "ash"), traced("a b", "dash"))
    'a b' 'it'\\''s' 'it'"'"'s' a b
    """
    if dialect != "bash" and not word:
        return ""
    if word and not re.search(_QUOTED[dialect], word):
        return word
    return "'" + word.replace("'", "'\\''" if dialect == "bash" else "'\"'\"'") + "'"


def spelt(words: tuple[Any, ...]) -> str:
    """Return the approximate source text of a simple command, before expansion."""
    return " ".join(map(_word, words))


def _word(word: tuple[Any, ...]) -> str:
    text = ""
    for kind, value, _ in word:
        if kind == "variable":
            text += f"${value[0]}"
        elif kind == "command":
            text += f"$({spelt(value[2]) if value[0] == 'cmd' else '...'})"
        else:
            text += value if kind == "text" else "..."
    if not any(quoted for _, _, quoted in word):
        return text
    return f"'{text}'" if len(word) == 1 else f'"{text}"'
