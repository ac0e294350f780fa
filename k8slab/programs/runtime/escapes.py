"""Backslash escapes, as `echo -e`, `printf` and other commands read them."""

from __future__ import annotations

import re

_HEX, _OCTAL = re.compile(r"[0-9A-Fa-f]{1,8}"), re.compile(r"[0-7]{1,3}")
LETTERS = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v", "e": "\x1b", "E": "\x1b"}


def unescape(text: str, octal_zero: bool = False) -> tuple[str, bool]:
    r"""Expand backslash escapes such as `\n`, `\x41` and `\101`.

    Returns the expanded text and whether `\c` cut it short.

    With `octal_zero`, octal escapes start with 0.

    >>> unescape(r"a\tb\x41\c never")
    ('a\tbA', True)
    """
    found: list[str] = []
    at = 0
    while at < len(text):
        if text[at] != "\\" or at + 1 >= len(text):
            end = text.find("\\", at + 1)
            end = len(text) if end < 0 else end
            found.append(text[at:end])
            at = end
            continue
        letter = text[at + 1]
        at += 2
        digits = _HEX.match(text, at, at + {"x": 2, "u": 4, "U": 8}.get(letter, 0)) if letter in "xuU" else None
        octal = _OCTAL.match(text, at if letter == "0" else at - 1) if letter in "01234567" else None
        if letter == "c":
            return _joined(found), True
        if letter in LETTERS:
            found.append(LETTERS[letter])
        elif digits:
            found.append(_byte(int(digits[0], 16)) if letter == "x" else _character(int(digits[0], 16)))
            at = digits.end()
        elif letter == "0" and not octal:
            found.append("\0")
        elif octal and (letter == "0" or not octal_zero):
            found.append(_byte(int(octal[0], 8) & 255))
            at = octal.end()
        else:
            found.append(letter if letter in "\\'\"?" else "\\" + letter)
    return _joined(found), False


def _character(number: int) -> str:
    return "\ufffd" if 0xD800 <= number < 0xE000 else chr(min(number, 0x10FFFF))


def _byte(number: int) -> str:
    return bytes([number]).decode("ascii", "surrogateescape")


def _joined(parts: list[str]) -> str:
    """Join the parts, combining separately escaped bytes into UTF-8 characters."""
    text = "".join(parts)
    return text if text.isascii() else text.encode("utf-8", "surrogateescape").decode("utf-8", "surrogateescape")


def quoted(text: str) -> str:
    """Quote a string so that a shell reads it as one word (`printf %q`)."""
    if text and re.fullmatch(r"[\w@%+=:,./-]+", text):
        return text
    if re.search(r"[\n\r\t]", text):
        return "$'" + text.translate({10: r"\n", 13: r"\r", 9: r"\t", 39: r"\'", 92: r"\\"}) + "'"
    return re.sub(r"([^\w@%+=:,./-])", r"\\\1", text) or "''"
