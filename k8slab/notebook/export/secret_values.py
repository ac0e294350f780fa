"""SecretValues: the secrets of one export, and the places in a text at which they are masked."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from enum import Enum, auto
from functools import cached_property
from typing import NamedTuple

from k8slab.base.i18n import _
from k8slab.explain.analysis.secret_masking import MIN_LENGTH, MIN_LENGTH_IN_WORD
from k8slab.notebook.export.public_words import PublicWords
from k8slab.notebook.export.secret_patterns import generated_parts, may_have_secret
from k8slab.notebook.export.secret_scan import SecretScan
from k8slab.notebook.export.spellings import Span, Spellings, Text

#: A part of an argument, between the characters that give a command, a URL or a patch its structure.
_PIECE = re.compile(r"""[^\s=,:;/"'{}\[\]()|&<>\\@?\0]+""")
#: A shorter value of lower-case letters may be a word that the file's own format uses.
_MIN_UNIQUE_WORD = 13
#: A shorter number may be a port or a duration.
_MIN_PIN = 6
#: A duration, a quantity or a version, which a scenario's waits and settings have too.
_QUANTITY = re.compile(r"v?(?:[\d.]{1,4}(?:[hms]|ms|[KMG]i?))+|v?\d{1,3}(?:\.\d{1,3}){1,3}")
#: A word stands in for each occurrence of a value, to find out which of them the scan takes for a secret.
_PROBE = "zprobe{}z"
#: Each probe scans the whole text. After this many characters, the remaining occurrences are masked without one.
_MAX_PROBED = 200_000


class Reach(Enum):
    """How widely a value is masked. The more ordinary the value, the more a wide mask would damage the file."""

    #: in the whole file, which is then searched for it
    EVERYWHERE = auto()
    #: in commands, output and messages, as a whole word outside names
    AS_WORD = auto()
    #: only where it is set
    IN_PLACE = auto()


class Place(NamedTuple):
    """An occurrence of a value in a text, and whether it is in base64."""

    start: int
    end: int
    value: str
    is_encoded: bool = False


class SecretValues:
    """The values that a scan has found.

    Args:
        scan: The finished scan.
        public: A function that returns the public words. It is called only if a text may have a value.
    """

    def __init__(self, scan: SecretScan, public: Callable[[], PublicWords]) -> None:
        self._scan, self._read_public = scan, public
        self._described = dict(scan.found)
        # `grep` prints single lines of a file that a Secret holds.
        lines = (line.strip() for value in scan.keys if "\n" in value for line in value.splitlines())
        self._lines = {line for line in lines if len(line) >= MIN_LENGTH and line not in scan.found}
        self._described |= dict.fromkeys(sorted(self._lines), _("a Secret's value"))
        self._spellings = [Spellings(value) for value in self._described]
        self._reach: dict[str, Reach] = {}

    def add_unknown_arguments(self, printed: Iterable[str]) -> None:
        """Add the parts of arguments that are not known to be harmless.

        Harmless are words, numbers, quantities, the cluster's names and hashes, and the IDs that it has ``printed``.
        """
        known = {part for part in printed if part.islower()}
        for piece in dict.fromkeys(piece.strip(".") for one in self._scan.arguments for piece in _PIECE.findall(one)):
            parts = [part for part in generated_parts(piece) if part not in known]
            if not parts or any(part in value for value in self._scan.found for part in parts):
                continue
            if not all(map(self._public.has_identifier, parts)):
                # A password may be attached to its flag, as in `-pVALUE`.
                value = piece[2:] if re.match(r"-[A-Za-z]", piece) else piece
                self._described[value] = _("an argument that may be secret")
                self._spellings.append(Spellings(value))

    def is_of_secret(self, value: str) -> bool:
        """Return whether a Secret holds a value."""
        return value in self._scan.keys or value in self._lines

    def description(self, value: str, text: str = "") -> str:
        """Return what a value is, without quoting it. With the ``text`` that has it, say if another one set it."""
        if text and value in self._scan.found and not self.is_of_secret(value) and value not in _found_in(text):
            return _("a value that looks secret in another command")
        return self._described[value]

    def reach(self, value: str) -> Reach:
        """Return how widely a value is masked."""
        if value not in self._reach:
            self._reach[value] = self._reach_of(value)
        return self._reach[value]

    def places(self, text: str, only: Reach | None = None) -> list[Place]:
        """Return the places at which a text is masked, in their order. They may overlap."""
        searched, places = Text(text), []
        for spellings in (one for one in self._spellings if one.may_be_in(searched)):
            value = spellings.value
            reach = self.reach(value)
            if only in (None, reach):
                places += [Place(*span, value) for span in self._spans(spellings, searched, reach)]
                is_long = reach is Reach.EVERYWHERE
                places += [Place(*span, value, True) for span in spellings.in_base64(searched, is_long)]
        return sorted(set(places), key=lambda place: (place.start, -place.end, not place.is_encoded, place.value))

    def may_be_in(self, text: str) -> bool:
        """Return False if a long text has no value that is masked everywhere."""
        searched = Text(text)
        return any(one.may_be_in(searched) and self.reach(one.value) is Reach.EVERYWHERE for one in self._spellings)

    def _spans(self, spellings: Spellings, text: Text, reach: Reach) -> Iterator[Span]:
        if reach is Reach.EVERYWHERE:
            yield from spellings.anywhere(text)
            return
        value = spellings.value
        if reach is Reach.AS_WORD and (words := list(spellings.as_word(text))):
            names = self._name_spans(value, text.text)
            yield from (word for word in words if not any(start <= word[0] < end for start, end in names))
        if value not in self._lines:
            yield from self._where_set(spellings, text)

    def _name_spans(self, value: str, text: str) -> list[Span]:
        # After "=", a name that equals the value is the value of a variable.
        names = (name for name in self._public.names_with(value) if name in text)
        patterns = ("(?<!=)" * (name == value) + re.escape(name) for name in names)
        return [found.span() for pattern in patterns for found in re.finditer(pattern, text)]

    def _where_set(self, spellings: Spellings, text: Text) -> Iterator[Span]:
        """Yield the occurrences of an ordinary value that are a secret because of their place in the parsed text."""
        value = spellings.value
        if keys := self._scan.keys.get(value):  # a Secret's file, or a line of its environment file
            names = "|".join(map(re.escape, sorted(keys)))
            pattern = rf"\A\s*({re.escape(value)})\s*\Z|^(?:{names})=({re.escape(value)})\r?$"
            # A field of a file may consist of the same word by chance.
            is_field = text.text == value and (_QUANTITY.fullmatch(value) or value in self._public.names_with(value))
            for found in () if is_field else re.finditer(pattern, text.text, re.MULTILINE):
                yield found.span(1) if found[1] else found.span(2)
        if value not in _found_in(text.text):
            return
        attached = re.finditer(rf"(?<=\s-\w){re.escape(value)}(?![\w-])", text.text)
        spans = sorted({*spellings.as_word(text), *(found.span() for found in attached)})
        yield from _probed(text.text, value, spans)

    def _reach_of(self, value: str) -> Reach:
        is_word = value.isascii() and value.isalpha()
        if len(value) < (_MIN_PIN if value.isdecimal() else MIN_LENGTH) or _QUANTITY.fullmatch(value):
            return Reach.IN_PLACE
        if value in self._lines and self._public.has_words_of(value):
            return Reach.IN_PLACE
        if self._public.has(value):
            return Reach.AS_WORD if generated_parts(value) else Reach.IN_PLACE
        if is_word and len(value) < MIN_LENGTH_IN_WORD:
            return Reach.AS_WORD if self.is_of_secret(value) else Reach.IN_PLACE
        if value.isdecimal() or (is_word and value[1:].islower() and len(value) < _MIN_UNIQUE_WORD):
            return Reach.AS_WORD
        is_mixed = len(value) >= _MIN_PIN and re.search(r"\d", value) and re.search("[A-Za-z]", value)
        return Reach.EVERYWHERE if len(value) >= MIN_LENGTH_IN_WORD or is_mixed else Reach.AS_WORD

    @cached_property
    def _public(self) -> PublicWords:
        return self._read_public()


def _found_in(text: str) -> dict[str, str]:
    """Return the secrets in one text, which may be a command."""
    scan = SecretScan()
    if may_have_secret(text):
        scan.text(text)
        scan.command(text)
    return scan.found


def _probed(text: str, value: str, spans: list[Span]) -> list[Span]:
    """Return the occurrences of a value that the scan takes for a secret."""

    def found_with(chosen: list[Span]) -> dict[str, str]:
        parts, end = [], 0
        for span in chosen:
            parts += [text[end : span[0]], _PROBE.format(span[0])]
            end = span[1]
        return _found_in("".join(parts) + text[end:])

    found = found_with(spans)
    confirmed = [span for span in spans if _PROBE.format(span[0]) in found]
    if value not in found_with(confirmed):
        return confirmed
    # The value is also a part of the text's structure, as in `password: password`.
    count = _MAX_PROBED // len(text)
    return [*(span for span in spans[:count] if _PROBE.format(span[0]) in found_with([span])), *spans[count:]]


def replaced(text: str, places: Iterable[Place], mask: str, encoded_mask: str) -> str:
    """Return a text with a mask at each of the sorted places, and with one mask for places that overlap."""
    parts, end = [], 0
    for place in places:
        if place.start >= end:
            parts += [text[end : place.start], encoded_mask if place.is_encoded else mask]
        end = max(end, place.end)
    return "".join(parts) + text[end:]
