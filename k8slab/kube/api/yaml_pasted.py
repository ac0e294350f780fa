"""Markdown fences and invisible characters, which come along when YAML is pasted from a web page or a chat.

Both are valid inside a value, so they are reported only where YAML has its own syntax. The search goes line by line,
because a parser stops at the first error.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator
from typing import NamedTuple

from k8slab.base.i18n import _, ngettext
from k8slab.kube.api.libyaml import lines_of

_SPACES = "\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000"
_ZERO_WIDTH = "\u00ad\u180e\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff"
_GAP = f"[ \t{_SPACES}{_ZERO_WIDTH}]"
_INVISIBLE = re.compile(f"[{_SPACES}{_ZERO_WIDTH}]")
_FENCE = re.compile(rf"{_GAP}*+(?P<marks>```|~~~)[`~]*+(?:(?!: ).)*$")
_STRING = r"""(?:"(?:[^"\\]|\\.)*+"|'(?:[^']|'')*+')"""
#: The part of a line before its value: the indentation with the dashes of lists, and a key with its colon.
_HEAD = re.compile(
    rf"""(?P<indent>{_GAP}*+(?:-(?:{_GAP}++|$))*+)"""
    rf"""(?P<key>(?:(?P<quoted>{_STRING}){_GAP}*+|[^"'#\[{{](?:(?! #).)*?):(?:{_GAP}++|$))?(?:[&!]\S*+{_GAP}*+)*+"""
)
#: A string, which may continue on the next line, or a comment.
_TEXT = re.compile(rf"""(?<!\w)(?:{_STRING}|(?P<open>["']).*)|(?<![^ \t])#.*""")
_COMMENT = re.compile(r"(?<![^ \t])#.*")
_CLOSING = {'"': re.compile(r'(?:[^"\\]|\\.)*+"'), "'": re.compile(r"(?:[^']|'')*+'")}
_GAPS = re.compile(f"{_GAP}+")


class Pasted(NamedTuple):
    """An invisible character or the three marks of a fence, at a line and column that count from 1."""

    line: int
    column: int
    characters: str


def find(text: str) -> list[Pasted]:
    """Return the fences and invisible characters that are not part of a value or a comment."""
    text = text.removeprefix("\ufeff")
    if "```" not in text and "~~~" not in text and (text.isascii() or not _INVISIBLE.search(text)):
        return []
    found: list[Pasted] = []
    quote = ""  # The quote that opened a string on an earlier line.
    parent: int | None = None  # Lines that are indented more than this belong to a block scalar.
    for number, line in enumerate(lines_of(text), 1):
        if quote:
            quote = "" if _CLOSING[quote].match(line) else quote
            continue
        if parent is not None and (not line.strip(" ") or len(line) - len(line.lstrip(" ")) > parent):
            continue
        parent = None
        if fence := _FENCE.match(line):
            found.append(Pasted(number, fence.start("marks") + 1, fence["marks"]))
        elif head := _HEAD.match(line):
            value = line[head.end() :]
            found += [Pasted(number, at + 1, line[at]) for at in _misplaced(line, head)]
            if value.startswith(("|", ">")):
                parent = head.end("indent") if head["key"] else max(head["indent"].rfind("-"), 0)
            elif value.startswith(('"', "'", "[", "{")):
                quote = "".join(one["open"] or "" for one in _TEXT.finditer(value))
    return found


def _misplaced(line: str, head: re.Match[str]) -> Iterator[int]:
    """Yield the positions of the invisible characters before a line's value, after it, or next to flow syntax."""
    for one in _INVISIBLE.finditer(line, 0, head.end()):
        if not head.start("quoted") <= one.start() < head.end("quoted"):
            yield one.start()
    value = line[head.end() :]
    is_flow = value.startswith(('"', "'", "[", "{"))
    value = (_TEXT if is_flow else _COMMENT).sub(lambda one: "" if one[0][0] == "#" else "x" * len(one[0]), value)
    for gap in _GAPS.finditer(value):
        before, after = value[gap.start() - 1], value[gap.end() : gap.end() + 1]
        if after in ("", "#") or (is_flow and (before in ",:[{" or after in ",:]}")):
            yield from (head.end() + one.start() for one in _INVISIBLE.finditer(value, *gap.span()))


def removed(text: str, found: list[Pasted]) -> str:
    """Return a text as it would have been typed, with the same line numbers."""
    lines = [list(line) for line in lines_of(text.removeprefix("\ufeff"))]
    for line, column, characters in found:
        if is_invisible(characters):
            lines[line - 1][column - 1] = " " if characters.isspace() else ""
        else:
            lines[line - 1] = []
    return "\n".join(map("".join, lines))


def without_invisible(text: str) -> str:
    """Replace all unusual spaces with normal ones, and delete all characters that have no width."""
    return _INVISIBLE.sub(lambda one: " " if one[0].isspace() else "", text)


def is_invisible(characters: str) -> bool:
    """Check whether a string is one of the invisible characters."""
    return bool(_INVISIBLE.fullmatch(characters))


def describe(one: Pasted) -> str:
    """Return what was pasted, where it is, and what to do."""
    if not is_invisible(one.characters):
        text = _("line {line}: {marks} is a Markdown code fence, which is not YAML. Delete this line.")
        return text.format(line=one.line, marks=one.characters)
    if one.characters.isspace():
        text = _("line {line}, column {column}: there is an invisible character ({name}). Type a normal space instead.")
    else:
        text = _("line {line}, column {column}: there is an invisible character ({name}). Delete it.")
    name = "byte order mark" if one.characters == "\ufeff" else unicodedata.name(one.characters).lower()
    return text.format(line=one.line, column=one.column, name=f"U+{ord(one.characters):04X}, {name}")


def summary(found: list[Pasted]) -> str:
    """Describe the first of several findings in one line, and list the first few lines of the others."""
    others = [str(line) for line in dict.fromkeys(one.line for one in found)][1:]
    if not others:
        return describe(found[0])
    more = ngettext("Also check line {lines}.", "Also check lines {lines}.", len(others))
    return f"{describe(found[0])} {more.format(lines=', '.join(others[:8] + ['...'] * (len(others) > 8)))}"
