"""Compare the numbers in a translation with those in its English text."""

from __future__ import annotations

import re

from k8slab.base.i18n.matching import PLACEHOLDER

_THOUSANDS_SEPARATOR = re.compile(r"(?<=[0-9])[,.'\u00a0\u202f](?=[0-9]{3}(?![0-9]))")
#: English words that a translation may write in digits. Each row starts with the number.
_WORDS = """
    0 zero no none; 1 one a an once first single january; 2 two both twice second february; 3 three third march;
    4 four fourth april; 5 five fifth may; 6 six sixth june; 7 seven seventh july; 8 eight eighth august;
    9 nine ninth september; 10 ten tenth october; 11 eleven november; 12 twelve dozen december; 13 thirteen;
    14 fourteen; 15 fifteen; 16 sixteen; 17 seventeen; 18 eighteen; 19 nineteen; 20 twenty; 30 thirty; 40 forty;
    50 fifty; 60 sixty; 70 seventy; 80 eighty; 90 ninety; 100 hundred; 1000 thousand
"""
_VALUES = {word: row.split()[0] for row in _WORDS.split(";") for word in row.split()[1:]}


def difference(english: str, translation: str) -> list[str]:
    """Return the numbers that only one of the texts has. Many languages write 1 as a word, so it may be left out.

    >>> difference("Wait 25 seconds for three Pods.", "Warte 10 Sekunden auf 3 Pods.")
    ['10', '25']
    """
    wanted, found = _numbers(english), _numbers(translation)
    spelled = {_VALUES[word] for word in re.findall("[a-z]+", english.lower()) if word in _VALUES}
    added = found - wanted - spelled
    # A 1 counts as written out only if no other number has taken its place.
    lost = wanted - found - (set() if found - wanted else {"1"})
    return sorted(added | lost)


def _numbers(text: str) -> set[str]:
    """Return the numbers of a text in ASCII digits, with a decimal point and without thousands separators."""
    text = re.sub(r"\d", lambda digit: str(int(digit[0])), PLACEHOLDER.sub(" ", text))
    return {number.replace(",", ".") for number in re.findall(r"\d+(?:[.,]\d+)*", _THOUSANDS_SEPARATOR.sub("", text))}
