"""The search for a value in a text, in each spelling: escaped, quoted, folded, wrapped, truncated or in base64."""

from __future__ import annotations

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterator
from functools import cached_property
from html import escape
from itertools import takewhile
from urllib.parse import quote, quote_plus

from k8slab.notebook.export.secret_patterns import generated_parts

Span = tuple[int, int]

#: The escapes of JSON, YAML, URLs and HTML. A text in another text has more backslashes.
_ESCAPE = r"\\+(?:u([0-9a-fA-F]{4})|x([0-9a-fA-F]{2})|[nrt])|%([0-9A-F]{2})|&(?:amp|lt|gt|quot|#x?[0-9a-f]+);"
_ESCAPES, _LETTER = re.compile(rf"(?<!\\){_ESCAPE}"), re.compile(rf"(?<!\\){_ESCAPE}|[A-Za-z0-9]")
_OTHER_BYTES = bytes(byte for byte in range(256) if not bytes([byte]).isalnum())
#: What wrapping a line or quoting a part of a shell word adds.
_WRAPPING = re.compile(r"""\s*(?:\n|\\n)[\s#]*|["'\\]""")
_NEEDS_NO_ESCAPE = re.compile(r"[\w./:@-]+", re.ASCII)
#: Base64, which may be wrapped after long lines.
_BASE64 = re.compile(r"(?:[A-Za-z0-9+/]{60,}+(?:\r?\n|\\n) *(?=[A-Za-z0-9+/]))*[A-Za-z0-9+/]{2,}={0,2}")
_MIN_ENCODED = 8
#: A shorter part of a value is not recognized.
_MIN_PART = 6


class Text:
    """A text that is searched for many values.

    Attributes:
        letters: its ASCII letters and digits, which no quoting, escaping or wrapping changes.
    """

    def __init__(self, text: str) -> None:
        self.text, self.letters = text, _letters(text)

    @cached_property
    def positions(self) -> list[Span]:
        """The place of each of the `letters` in the text."""
        return [found.span() for found in _LETTER.finditer(self.text) if len(found[0]) == 1 or _unescaped(found)]

    @cached_property
    def decoded(self) -> list[tuple[Span, bytes]]:
        """The parts that may be base64, each with its content."""
        parts = []
        for found in _BASE64.finditer(self.text):
            if len(found[0]) >= _MIN_ENCODED:
                encoded = re.sub(r"\\n|[\s=]", "", found[0])
                parts.append((found.span(), b64decode(encoded[: len(encoded) - (len(encoded) % 4 == 1)] + "==")))
        return parts


class Spellings:
    """The spellings of one value."""

    def __init__(self, value: str) -> None:
        self.value, self._letters = value, _letters(value)
        self._bytes = value.encode(errors="surrogateescape" if _is_escaped_binary(value) else "replace")
        # `echo` adds a line break before `base64` encodes the value.
        self._encoded = [b64encode(self._bytes + end).decode() for end in (b"", b"\n")]
        # Within longer base64, the value's beginning has one of three forms, depending on its offset.
        shifted = (b64encode(bytes(shift) + self._bytes[:9]).decode()[skip:] for shift, skip in enumerate((0, 2, 3)))
        self._encoded_starts = [_letters(one[:_MIN_PART]) for one in shifted if len(self._bytes) >= _MIN_PART]

    def may_be_in(self, text: Text) -> bool:
        """Return False if no spelling is in a text. This is much faster than the search for their places."""
        return (
            self._letters[:_MIN_PART] in text.letters
            or self.value in text.text
            or any(encoded in text.text for encoded in self._encoded)
            or any(start in text.letters for start in self._encoded_starts)
        )

    def anywhere(self, text: Text) -> Iterator[Span]:
        """Yield the places of a value that is long enough to be recognized within other words."""
        for form in self._forms:
            yield from ((start, start + len(form)) for start in _starts(text.text, form))
        if len(self._letters) >= _MIN_PART:
            yield from self._rewritten(text)
            yield from self._truncated(text.text)

    def as_word(self, text: Text) -> Iterator[Span]:
        """Yield the places at which the value is not a part of a longer word, which may have hyphens."""
        return self._between(text, r"(?<![\w-])", r"(?![\w-])")

    def as_part(self, text: Text) -> Iterator[Span]:
        """Yield the places of `as_word`, and those in `a-VALUE`, `VALUE_1` or `-pVALUE`."""
        # A number is also a part of many hashes and IP addresses.
        before = r"(?<![A-Za-z0-9])(?<!\d\.)" if self.value[0].isdecimal() else "(?<![A-Za-z])"
        after = r"(?![A-Za-z0-9]|\.\d)" if self.value[-1].isdecimal() else "(?![A-Za-z])"
        return self._between(text, rf"{before}|(?<=(?<![\w-])-[A-Za-z])|(?<=%[0-9A-F]{{2}})", after)

    def _between(self, text: Text, before: str, after: str) -> Iterator[Span]:
        for form in self._forms:
            if form in text.text:
                pattern = rf"(?:{before}|(?<=\\[nt])){re.escape(form)}{after}"
                yield from (found.span() for found in re.finditer(pattern, text.text))

    def in_base64(self, text: Text, is_long: bool) -> Iterator[Span]:
        """Yield the places of the value in base64, and with ``is_long`` those of any base64 that contains it."""
        for encoded in self._encoded:
            for start in _starts(text.text, encoded):
                end = start + len(encoded)
                if not (text.text[start - 1 : start].isalnum() or text.text[end : end + 1].isalnum()):
                    yield start, end
        if is_long and any(start in text.letters for start in self._encoded_starts):
            yield from (span for span, content in text.decoded if self._bytes in content)

    @cached_property
    def _forms(self) -> set[str]:
        value = self.value
        in_json = {json.dumps(value, ensure_ascii=is_ascii)[1:-1] for is_ascii in (True, False)}
        in_url = {quote(self._bytes, safe=""), quote_plus(self._bytes)}
        in_quotes = {value.replace("'", "''"), value.replace("'", "'\"'\"'"), value.replace("'", "'\\''")}
        nested = {json.dumps(one)[1:-1] for one in in_json}
        return {value, " ".join(value.split()), escape(value), *in_json, *nested, *in_url, *in_quotes}

    def _rewritten(self, text: Text) -> Iterator[Span]:
        """Yield the places at which only the characters between the value's letters and digits differ."""
        is_plain = _NEEDS_NO_ESCAPE.fullmatch(self.value)
        for first in _starts(text.letters, self._letters):
            start, end = text.positions[first][0], text.positions[first + len(self._letters) - 1][1]
            # The value `app-config` is not in `app: config`.
            unescaped = _ESCAPES.sub(_character, text.text[start:end])
            if not is_plain or _WRAPPING.sub("", unescaped) in self.value:
                yield start, end

    def _truncated(self, text: str) -> Iterator[Span]:
        end = 0
        for start in (one for one in _starts(text, self.value[:_MIN_PART]) if one >= end):
            pairs = zip(self.value, text[start : start + len(self.value)], strict=False)
            part = "".join(own for own, _other in takewhile(lambda pair: pair[0] == pair[1], pairs))
            end = start + len(part)
            # Without an ellipsis, only a generated part is distinct from the beginning of an ordinary word or URL.
            is_cut = part.isalnum() and generated_parts(part) and not text[end : end + 1].isalnum()
            if is_cut or text.startswith(("...", "…"), end):
                yield start, end


def _starts(text: str, part: str) -> Iterator[int]:
    start = text.find(part)
    while start >= 0:
        yield start
        start = text.find(part, start + len(part))


def _character(found: re.Match[str]) -> str:
    code = found[1] or found[2] or found[3]
    return chr(int(code, 16)) if code else "\n" if found[0].startswith("\\") else "&"


def _unescaped(found: re.Match[str]) -> str:
    """Return the letter or digit that an escape stands for, or ""."""
    character = _character(found)
    return character if character.isascii() and character.isalnum() else ""


def _letters(text: str) -> str:
    return _ESCAPES.sub(_unescaped, text).encode("ascii", "ignore").translate(None, _OTHER_BYTES).decode()


def _is_escaped_binary(value: str) -> bool:
    return re.search("[\ud800-\udc7f\udd00-\udfff]", value) is None
