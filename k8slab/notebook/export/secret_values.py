"""SecretValues: the secrets of one export, and the places in a text at which they are masked."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Callable, Iterable, Iterator
from enum import Enum, auto
from functools import cached_property
from typing import NamedTuple

from k8slab.base.i18n import _
from k8slab.explain.analysis.secret_masking import MASK, MIN_LENGTH, MIN_LENGTH_IN_WORD
from k8slab.notebook.export.public_words import PublicWords
from k8slab.notebook.export.secret_patterns import generated_parts, may_have_secret
from k8slab.notebook.export.secret_scan import SecretScan
from k8slab.notebook.export.spellings import Span, Spellings, Text

#: A part of an argument, between the characters that give a command, a URL or a patch its structure.
_PIECE = re.compile(r"""[^\s=,:;/"'{}\[\]()|&<>\\@?\0]+""")
#: A shorter value of lower-case letters may be a word that the file's own format uses.
_MIN_UNIQUE_WORD = 13
#: A shorter value with letters and digits may be a part of a hash.
_MIN_MIXED = 6
#: A shorter word occurs in unrelated text.
_MIN_WORD = 3
#: The uses of a word such as `secret` or `password` as a key, in a path, or as a resource type in kubectl and Events.
_TERM_USES = (
    r"""{0}(?=[\\"']*[:=/]| \\*")|(?<=[./]){0}|\b(?:key|path|subPath)[\\"']*:? *[\\"'`]*{0}"""
    r"|\b(?:get|create|describe|delete|edit|patch|label|annotate|explain) +(?:-\S+ +(?:\S+ +)?)?(?:\w+,)*{0}"
)
#: Unlike `[REDACTED]`, this is a valid word for a shell, a string in YAML, a name in Kubernetes, and base64.
PLACEHOLDER = "redacted"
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
    #: in commands, files, output and messages, but not within a longer word
    AS_WORD = auto()
    #: only where it is set. A file that has a password elsewhere too is not written
    IN_PLACE = auto()


class Place(NamedTuple):
    """An occurrence of a value in a text, and whether it is in base64."""

    start: int
    end: int
    value: str
    is_encoded: bool = False


class Placeholders:
    """The words that replace secrets in a file that must still run.

    Args:
        are_distinct: Whether different values get different words, as two revisions of a Deployment need.
    """

    def __init__(self, are_distinct: bool = False) -> None:
        self._are_distinct = are_distinct
        self._numbers: dict[str, int] = {}

    @property
    def values(self) -> list[str]:
        """The values that have been replaced."""
        return list(self._numbers)

    def __call__(self, place: Place) -> str:
        """Return the word for a place. It is the same in base64, so that a client's password matches its server's."""
        number = self._numbers.setdefault(place.value, len(self._numbers) + 1)
        word = f"{PLACEHOLDER}{number:04}" if self._are_distinct else PLACEHOLDER
        return b64encode(word.encode()).decode() if place.is_encoded else word


class SecretValues:
    """The values that a scan has found.

    Args:
        scan: The finished scan.
        public: A function that returns the public words. It is called only if a text may have a value.
        own: The same for the words that the user has chosen, without those of every cluster.
    """

    def __init__(self, scan: SecretScan, public: Callable[[], PublicWords], own: Callable[[], PublicWords]) -> None:
        self._scan, self._read_public, self._read_own = scan, public, own
        self._described = dict(scan.found)
        # `grep` prints single lines of a file that a Secret holds.
        lines = (line.strip() for value in scan.keys if "\n" in value for line in value.splitlines())
        self._lines = {line for line in lines if len(line) >= MIN_LENGTH and line not in scan.found}
        # Every certificate has the same first and last line.
        self._lines -= {line for line in self._lines if line.startswith(("-----BEGIN ", "-----END "))}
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
                is_long = reach is Reach.EVERYWHERE or (reach is Reach.AS_WORD and not self._public.has(value))
                places += [Place(*span, value, True) for span in spellings.in_base64(searched, is_long)]
        return sorted(set(places), key=lambda place: (place.start, -place.end, not place.is_encoded, place.value))

    def left_in(self, texts: Iterable[str]) -> str | None:
        """Return a password or a distinctive value that the texts of a finished file still have, or None."""
        texts = list(dict.fromkeys(texts))
        whole = Text("\n".join(texts))
        for spellings in (one for one in self._spellings if one.may_be_in(whole)):
            value = spellings.value
            if self.reach(value) is Reach.EVERYWHERE:
                # The end of one text and the start of the next must not form a value.
                searched = (text for text in map(Text, texts) if spellings.may_be_in(text))
                if any(any(spellings.anywhere(text)) or any(spellings.in_base64(text, True)) for text in searched):
                    return value
            elif value in self._scan.passwords:
                is_long = not self._public.has(value)
                if any(self._password_spans(spellings, whole)) or any(spellings.in_base64(whole, is_long)):
                    return value
        return None

    def may_be_in(self, text: str) -> bool:
        """Return False if a long text has no value that is masked everywhere."""
        searched = Text(text)
        return any(one.may_be_in(searched) and self.reach(one.value) is Reach.EVERYWHERE for one in self._spellings)

    def _spans(self, spellings: Spellings, text: Text, reach: Reach) -> Iterator[Span]:
        if reach is Reach.EVERYWHERE:
            yield from spellings.anywhere(text)
            return
        value = spellings.value
        if reach is Reach.AS_WORD and value in self._scan.passwords:
            yield from self._password_spans(spellings, text)
        elif reach is Reach.AS_WORD and (words := list(spellings.as_word(text))):
            names = self._name_spans(value, text.text)
            yield from (word for word in words if not any(start <= word[0] < end for start, end in names))
        if value not in self._lines:
            yield from self._where_set(spellings, text)

    def _password_spans(self, spellings: Spellings, text: Text) -> Iterator[Span]:
        """Yield the occurrences of an ordinary password, except those that do not depend on the user's choice."""
        value = spellings.value
        if _is_term(value):
            uses = {found.end() for found in re.finditer(_TERM_USES.format(value), text.text)}
            yield from (span for span in spellings.as_word(text) if span[1] not in uses)
        elif self._public.has(value) and not self._own.has(value):
            # Every cluster has names such as `kubernetes-admin`.
            yield from spellings.as_word(text)
        else:
            yield from spellings.as_part(text)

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
        is_password = value in self._scan.passwords
        if len(value) < (MIN_LENGTH if value.isdecimal() else _MIN_WORD) or _QUANTITY.fullmatch(value):
            return Reach.IN_PLACE
        if value in self._lines and self._public.has_words_of(value):
            return Reach.IN_PLACE
        if is_password and _is_term(value):
            return Reach.AS_WORD
        if self._public.has(value):
            is_replaceable = not self._own.has(value) if is_password else generated_parts(value)
            return Reach.AS_WORD if is_replaceable else Reach.IN_PLACE
        is_word = value.isascii() and value.isalpha() and value[1:].islower() and len(value) < _MIN_UNIQUE_WORD
        if value.isdecimal() or is_word:
            return Reach.AS_WORD
        is_mixed = len(value) >= _MIN_MIXED and re.search(r"\d", value) and re.search("[A-Za-z]", value)
        return Reach.EVERYWHERE if len(value) >= MIN_LENGTH_IN_WORD or is_mixed else Reach.AS_WORD

    @cached_property
    def _public(self) -> PublicWords:
        return self._read_public()

    @cached_property
    def _own(self) -> PublicWords:
        return self._read_own()


def _is_term(value: str) -> bool:
    """Return whether a password is itself the term for one, which nearly every lab with a password also uses."""
    return value in ("pass", "password", "secret", "token")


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


def replaced(text: str, places: Iterable[Place], placeholders: Placeholders | None = None) -> str:
    """Return a text with a mask at each of the sorted places, and with one mask for places that overlap."""
    parts, end = [], 0
    for place in places:
        if place.start >= end:
            parts += [text[end : place.start], placeholders(place) if placeholders else MASK]
        end = max(end, place.end)
    return "".join(parts) + text[end:]
