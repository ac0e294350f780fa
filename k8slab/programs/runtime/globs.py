"""Matching of glob patterns (glob(7)) and POSIX regular expressions (regex(7)) in linear time.

`k8slab.base.patterns` does the matching, but it has no backreferences or lookahead. Such patterns use Python's `re`
instead, and are rejected if they could backtrack without bound.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

from k8slab.base.patterns import PatternError, compiled

CLASSES = {
    "alpha": "A-Za-z", "digit": "0-9", "alnum": "A-Za-z0-9", "upper": "A-Z", "lower": "a-z", "space": r" \t\n\r\f\v",
    "blank": r" \t", "punct": r"!-/:-@\[-`{-~", "xdigit": "0-9A-Fa-f", "word": "A-Za-z0-9_", "cntrl": r"\x00-\x1f\x7f",
    "print": r"\x20-\x7e", "graph": r"\x21-\x7e",
}  # fmt: skip
_REFERENCE = re.compile(r"(?<!\\)(?:\\\\)*(?:\\[1-9]|\(\?<?[=!])")
_REPEATED = re.compile(r"[*+}]\)?[*+{]|[*+}][^()]*\)+[*+{]|\|[^()]*\)+[*+{]")
_DOTTED = re.compile(r"\((?:\?:)?(?:\\\.N|N\\\.)\)(?=\{\d\})".replace("N", r"(?:\\d|\[0-9\])(?:\+|\{\d,\d\})"))
"""Matches the dotted number groups of a regex for IP addresses, which cannot backtrack badly."""
MAX_QUICK = 2_000
"""Maximum string length for which simple patterns use Python's `re`, which starts up faster."""
MAX_HARD = 10_000
"""Maximum number of characters that Python's `re` searches with a backtracking pattern."""


class Pattern:
    """A compiled regular expression, whose matches behave like those of `re`."""

    __slots__ = ("_bounded", "_compiled", "_quick", "text")

    def __init__(self, text: str, ignore_case: bool = False, longest: bool = True) -> None:
        """Compile a pattern in Python's syntax. Raise PatternError if it is invalid."""
        self.text = text
        self._quick: re.Pattern[str] | None = None
        self._bounded = bool(_REFERENCE.search(text))
        try:
            if self._bounded:
                if _REPEATED.search(_DOTTED.sub("x", text)):
                    raise PatternError("this pattern repeats what is repeated, which cannot be searched here")
                self._compiled: Any = re.compile(text, re.I if ignore_case else 0)
            else:
                self._compiled = compiled(text, ignore_case, longest)
                if _is_simple(text):
                    self._quick = re.compile(text, re.A | (re.I if ignore_case else 0))
        except PatternError:
            raise
        except Exception as error:
            raise PatternError(str(error)) from None

    @property
    def names(self) -> dict[str, int]:
        """The group number of each named group."""
        return dict(self._compiled.groupindex)

    def search(self, text: str, at: int = 0) -> Any:
        """Return the first match from index `at` on, or None."""
        if self._quick is not None and len(text) <= MAX_QUICK and text.isascii():
            return self._quick.search(text, at)
        if self._bounded:
            return self._compiled.search(text[:MAX_HARD] if len(text) > MAX_HARD else text, at)
        return self._compiled.search(_clean(text), at)

    def fullmatch(self, text: str) -> Any:
        """Return a match of the whole string, or None."""
        return self._compiled.fullmatch(text[:MAX_HARD] if self._bounded else _clean(text))

    def match(self, text: str) -> Any:
        """Return a match at the start of the string, or None."""
        return self._compiled.match(text[:MAX_HARD] if self._bounded else _clean(text))


def _is_simple(text: str) -> bool:
    """Return whether Python's `re` matches like RE2 and as fast: the pattern has at most one repetition.

    >>> _is_simple(r"(?s)^a\\+b.*c"), _is_simple("a?b?"), _is_simple("a|ab")
    (True, False, False)
    """
    plain = re.sub(r"\\.|\[\^?\]?[^\]]*\]|\(\?(?:[a-z]+\)|P<\w+>|:)", "", text)
    return len(re.findall(r"[*+?{]", plain)) <= 1 and "|" not in plain and "\\z" not in text and "\\A" not in text


def _clean(text: str) -> str:
    """Replace each undecodable byte (surrogate) with U+FFFD, so that string indexes stay the same."""
    return text if text.isascii() else re.sub("[\ud800-\udfff]", "\ufffd", text)


_POSIX_ERRORS = {
    "missing )": r"Unmatched ( or \(", "unexpected )": r"Unmatched ) or \)",
    "missing ]": "Unmatched [, [^, [:, [., or [=", "invalid character class range": "Invalid range end",
    "invalid character class": "Invalid character class name", "trailing \\": "Trailing backslash",
    "no argument for repetition": "Invalid preceding regular expression",
    "bad repetition": "Invalid preceding regular expression", "invalid repetition": "Invalid content of \\{\\}",
}  # fmt: skip


def posix_error(why: str) -> str:
    """Translate a regular expression error from `k8slab.base.patterns` to the C library's message.

    >>> posix_error("missing ): (?s)(")
    'Unmatched ( or \\\\('
    """
    return next((said for begins, said in _POSIX_ERRORS.items() if why.startswith(begins)), why)


# -- regular expressions ----------------------------------------------------------------------------------------------


CONTROLS = {"n": "\n", "t": "\t", "r": "\r", "f": "\f", "v": "\v"}
BYTE = re.compile(r"\\x([0-9A-Fa-f]{2})")
"""Matches a hexadecimal character escape."""


@lru_cache(maxsize=512)
def regex(text: str, extended: bool = True, ignore_case: bool = False) -> Pattern:
    """Compile a basic or extended POSIX regular expression, with GNU extensions.

    Raise PatternError if it is invalid.
    """
    return Pattern("(?s)" + translated(text, extended), ignore_case)


def without_digits(text: str) -> str:
    r"""Replace `\d` with the letter d, as glibc reads it; only Alpine's C library treats it as a digit."""
    return re.sub(r"\\.", lambda hit: "d" if hit[0] == r"\d" else hit[0], text)


def translated(text: str, extended: bool) -> str:
    r"""Translate a POSIX regular expression to the syntax of Python and RE2.

    >>> translated(r"\(a\)+[[:digit:]]", False), translated("(a)+", True)
    ('(a)\\+[0-9]', '(a)+')
    """
    found: list[str] = []
    at, special = 0, "(){}+?|"
    while at < len(text):
        here, following = text[at], text[at + 1 : at + 2]
        if byte := BYTE.match(text, at):
            at = byte.end()
            found.append(re.escape(chr(int(byte[1], 16))))
        elif here == "\\":
            at += 2
            found.append(_escape(following, extended))
        elif here == "[":
            bracket, at = _bracket(text, at)
            found.append(bracket)
        elif here == "*" and (not found or found[-1] in ("(", "|") or (found == ["^"])):
            at += 1
            found.append(r"\*")
        elif here in special and not extended:
            at += 1
            found.append("\\" + here)
        elif here == "{" and not re.match(r"\{\d*,?\d*\}", text[at:]):
            at += 1
            found.append(r"\{")
        elif here == "^" and not extended and found and found[-1] not in ("(", "|"):
            at += 1
            found.append(r"\^")
        elif here == "$" and not extended and following and not text.startswith((r"\)", r"\|"), at + 1):
            at += 1
            found.append(r"\$")
        else:
            at += 1
            found.append(here)
    return "".join(found)


def _escape(letter: str, extended: bool) -> str:
    if letter in ("<", ">"):
        return r"\b"
    if letter in ("(", ")", "{", "}", "+", "?", "|") and not extended:
        return letter
    if letter in ("w", "W", "s", "S", "b", "B") or letter.isdigit():
        return "\\" + letter
    if letter == "d":
        return "[0-9]"
    return {**CONTROLS, "": r"\\", "`": r"\A", "'": r"\z"}.get(letter) or re.escape(letter)


def _bracket(text: str, at: int) -> tuple[str, int]:
    """Translate a bracket expression, in which a backslash is literal. Return it and its end index."""
    start, at = at, at + 1
    found = "["
    if text[at : at + 1] in ("^", "!"):
        found += "^"
        at += 1
    first = at
    while at < len(text) and (text[at] != "]" or at == first):
        named = re.compile(r"\[:(\w+):\]|\[[.=](.)[.=]\]").match(text, at)
        if named:
            found += CLASSES.get(named[1], "") if named[1] else re.escape(named[2])
            at = named.end()
            continue
        if text[at] == "\\" and text[at + 1 : at + 2] in (*CONTROLS, "\\", "]"):
            found += CONTROLS.get(text[at + 1], "\\" + text[at + 1])
            at += 2
            continue
        found += "\\" + text[at] if text[at] in "[\\]&~|^" else text[at]
        at += 1
    if at >= len(text):
        return r"\[", start + 1
    return found + "]", at + 1


# -- patterns of file names -------------------------------------------------------------------------------------------


@lru_cache(maxsize=1024)
def glob(pattern: str) -> Pattern:
    """Compile a shell glob pattern, in which a backslash escapes the next character.

    >>> bool(glob("*.tar.??").fullmatch("a.tar.gz")), bool(glob("[!a]").fullmatch("a"))
    (True, False)
    """
    try:
        return Pattern("(?s)" + "".join(_atoms(pattern)))
    except PatternError:  # an invalid range such as `[z-a]` matches literally
        return Pattern("(?s)" + re.escape(pattern))


@lru_cache(maxsize=512)
def _ends(pattern: str, at_end: bool, longest: bool) -> Pattern:
    text = "".join(_atoms(pattern, at_end))
    try:
        return Pattern("(?s)" + (text if longest else text.replace(".*", ".*?")), longest=longest)
    except PatternError:
        return Pattern("(?s)" + re.escape(pattern[::-1] if at_end else pattern))


def trimmed(value: str, pattern: str, at_end: bool, longest: bool) -> str:
    """Remove a matching prefix or suffix, as `${value#pattern}` and `${value%pattern}` do.

    >>> trimmed("/a/b.tar.gz", "*/", False, True), trimmed("b.tar.gz", ".*", True, False)
    ('b.tar.gz', 'b.tar')
    """
    text = value[::-1] if at_end else value
    found = _ends(pattern, at_end, longest).match(text)
    rest = text[found.end() :] if found else text
    return rest[::-1] if at_end else rest


def _atoms(pattern: str, backwards: bool = False) -> list[str]:
    """Translate a glob to regular expression parts. With `backwards`, they match the reversed string."""
    found: list[str] = []
    at = 0
    while at < len(pattern):
        here = pattern[at]
        if here == "\\" and at + 1 < len(pattern):
            found.append(re.escape(pattern[at + 1]))
            at += 2
        elif here == "[":
            bracket, at = _bracket(pattern, at)
            found.append(bracket)
        elif here in "?*+@!" and pattern.startswith("(", at + 1) and (end := closing(pattern, at + 1)) > 0:
            inner = "|".join("".join(_atoms(each, backwards)) for each in _alternatives(pattern[at + 2 : end]))
            at = end + 1
            if here == "!":  # match anything except these alternatives, followed by the rest
                rest = "" if backwards else "".join(_atoms(pattern[at:]))
                found.append(f"(?!(?:{inner}){rest}$).*")
            else:
                found.append(f"(?:{inner})" + here.replace("@", ""))
        else:
            if here != "*" or found[-1:] != [".*"]:
                found.append({"*": ".*", "?": "."}.get(here) or re.escape(here))
            at += 1
    return found[::-1] if backwards else found


def closing(text: str, at: int) -> int:
    """Return the index of the parenthesis that closes the one at `at`, or 0 if there is none."""
    depth = 0
    while at < len(text):
        depth += (text[at] == "(") - (text[at] == ")")
        if not depth:
            return at
        at += 2 if text[at] == "\\" else 1
    return 0


def _alternatives(text: str) -> list[str]:
    """Split a pattern list at each top-level `|`."""
    found, depth, start = [], 0, 0
    for at, letter in enumerate(text):
        depth += (letter == "(") - (letter == ")")
        if letter == "|" and not depth:
            found.append(text[start:at])
            start = at + 1
    return [*found, text[start:]]


def is_pattern(text: str) -> bool:
    """Return whether a word contains unescaped glob characters."""
    found = re.findall(r"(?<!\\)(?:[*?\[]|[+@!]\()", text)
    return bool(found) if "]" in text else any(each != "[" for each in found)  # `[` alone is a command


def literal(text: str) -> str:
    """Escape a string so that, as a glob, it matches only itself."""
    for sign in "\\*?[]":
        text = text.replace(sign, "\\" + sign)
    return text


def unquoted(pattern: str) -> str:
    """Remove the backslash escapes from a glob without wildcards."""
    return re.sub(r"\\(.)", r"\1", pattern, flags=re.S) if "\\" in pattern else pattern
