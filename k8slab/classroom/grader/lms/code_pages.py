"""Detection of the legacy code page in which a spreadsheet program saved a table.

General detectors such as charset-normalizer always return a guess, which is often wrong for a table with one short
comment. Here a code page is accepted only if the text consists of letters that are common in its languages.
"""

from __future__ import annotations

import re
from typing import NamedTuple


class CodePage(NamedTuple):
    """An encoding: its display name, Python's codec, and a pattern for the bytes of its common characters."""

    name: str
    codec: str
    common: bytes = b""


WESTERN = CodePage("Windows-1252", "cp1252")
#: The patterns cover punctuation, kana or hangul, and the first level of each national character set.
_EAST_ASIAN = (
    CodePage("GBK", "gb18030", rb"[\xa1-\xa3\xb0-\xd7][\xa1-\xfe]"),
    CodePage("Big5", "cp950", rb"[\xa1\xa2\xa4-\xc6]."),
    CodePage("Shift-JIS", "cp932", rb"[\x81-\x83\x87-\x98]."),
    CodePage("EUC-KR", "cp949", rb"[\xa1-\xa3\xb0-\xc8][\xa1-\xfe]"),
)
#: Minimum share of common characters. It is below 1 because names contain some rare characters.
_COMMON_SHARE = 0.8
#: Minimum number of non-ASCII characters. Fewer match a wrong code page too often.
_ENOUGH = 4
#: The letters that occur together in a word. Central European text read as Windows-1252 mixes them.
_ALPHABETS = "äöüßé", "àâæçéèêëîïôœùûü", "áéíñóúü", "áàâãçéêíóôõú", "àèéìòù", "åäöé", "æøåé"
_WORD = re.compile(r"[^\W\d_]+")
#: Matches a standalone symbol, an opening quote, a closing quote or an apostrophe.
_PUNCTUATION = re.compile(
    r"(?<![^\x00-\x7f])[–—„“”‚‘’…€«»°§¿¡•×\xa0](?![^\x00-\x7f])"
    r"|[„“”«»¿¡]\xa0?(?=\w\w)|(?<=\w\w)[’“”«»…]|(?<=[a-zA-Z])’(?=\w\w)"
)


def candidates(data: bytes) -> list[CodePage]:
    """Return the code pages in which these bytes are plausible text."""
    western = _western_words(data)
    if western and max(map(len, western)) > 2:
        return [WESTERN]
    found = [page for page in _EAST_ASIAN if _is_common(data, page)]
    return found if western is None else [WESTERN, *found]


def certain(data: bytes) -> CodePage | None:
    """Return the code page of these bytes, or None if it is ambiguous."""
    found = candidates(data)
    if len(found) != 1:
        return None
    is_enough = found[0] is WESTERN or sum(not one.isascii() for one in data.decode(found[0].codec)) >= _ENOUGH
    return found[0] if is_enough else None


def _is_common(data: bytes, page: CodePage) -> bool:
    try:
        letters = [one.encode(page.codec) for one in data.decode(page.codec) if not one.isascii()]
    except UnicodeError:
        return False
    return sum(bool(re.fullmatch(page.common, one)) for one in letters) >= _COMMON_SHARE * len(letters)


def _western_words(data: bytes) -> list[str] | None:
    """Return the words that have or touch a non-ASCII character, or None if the text is not Western European."""
    try:
        text = data.decode(WESTERN.codec)
    except UnicodeDecodeError:
        return None
    rest = _WORD.sub(lambda word: "" if _is_western(word[0]) else word[0], _PUNCTUATION.sub(" ", text))
    if not rest.isascii():
        return None
    return [word for part in re.split(r'[\s,;"]', text) if not part.isascii() for word in _WORD.findall(part)]


def _is_western(word: str) -> bool:
    accented = [one for one in word.lower() if not one.isascii()]
    if len(accented) == len(word) > 1 or not any(set(accented) <= set(alphabet) for alphabet in _ALPHABETS):
        return False
    # "McDonald" has a capital after a small letter, but never an accented one.
    return not re.search(r"[a-zß-ÿ][À-Þ]", word)
