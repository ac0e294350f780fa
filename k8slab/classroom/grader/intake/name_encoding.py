"""Decoding of file names whose archive or file system does not state their encoding.

Each part of a path is decoded alone, so that a learner's ID does not depend on the other names in an archive.
"""

from __future__ import annotations

import re
import unicodedata
from contextlib import suppress

_BESIDE_ASCII_LETTER = re.compile(r"[A-Za-z][^\x00-\x7f]|[^\x00-\x7f][A-Za-z]")


def decode_path(raw: bytes) -> str:
    """Decode a path as UTF-8, as GBK (Chinese Windows), or as code page 437 (the default of zip).

    >>> decode_path("作业/a".encode("gbk")), decode_path("Größe".encode("cp437")), decode_path("café".encode())
    ('作业/a', 'Größe', 'café')
    """
    return raw.decode() if raw.isascii() else "/".join(map(_decode_name, raw.split(b"/")))


def _decode_name(raw: bytes) -> str:
    utf8, gbk = _decoded(raw, "utf-8"), _decoded(raw, "gbk")
    characters = [one for one in gbk if not one.isascii()]
    if utf8:
        # The GBK bytes of some common names are valid UTF-8 too, but they spell no word there.
        is_chinese = len(characters) > 1 and all(map(_is_common_chinese, characters)) and not _is_word(utf8)
        return gbk if is_chinese else utf8
    # An accented letter of code page 437 and the letter after it can form a rare character of GBK.
    if gbk and (any(map(_is_common_chinese, characters)) or not _BESIDE_ASCII_LETTER.search(gbk)):
        return gbk
    return raw.decode("cp437")


def _decoded(raw: bytes, encoding: str) -> str:
    with suppress(UnicodeDecodeError):
        return raw.decode(encoding)
    return ""


def _is_common_chinese(character: str) -> bool:
    return character.encode("gb2312", "ignore") >= b"\xb0"


def _is_word(text: str) -> bool:
    """Return whether the non-ASCII characters of a text can be a word of one script."""
    letters = "".join(one for one in unicodedata.normalize("NFC", text) if not one.isascii())
    scripts = {unicodedata.name(one, "").partition(" ")[0] for one in letters}
    if scripts == {"LATIN"}:
        return bool(_BESIDE_ASCII_LETTER.search(text))
    return letters.isalpha() and len(scripts) == 1 and (len(letters) > 2 or not letters.islower())
