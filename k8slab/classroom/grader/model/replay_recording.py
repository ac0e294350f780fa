"""The recording and the picture of a failed check. Both are untrusted, because the check's process sends them.

A recording keeps only the fields that `Recording` declares, which the front end shows as text or numbers. The fields
that it would insert as HTML, such as ``problems`` and ``drawings``, are not declared, so they are dropped.
"""

from __future__ import annotations

import re
import zlib
from base64 import b64decode
from collections.abc import Mapping
from typing import TYPE_CHECKING, Annotated, Any, Literal

import msgspec
from markupsafe import Markup

from k8slab.base.i18n import language, language_code
from k8slab.widgets.protocol import SCHEMA

if TYPE_CHECKING:
    from k8slab.classroom.grader.model.result import Result
    from k8slab.notebook.lab import Lab

#: The maximum size of a recording in bytes.
MAX_BYTES = 2**19
#: The suffixes of a recording and of its page. Every `.html` file in a feedback folder is taken for a feedback page.
RECORDING, PAGE = ".replay", ".replay.htm"
#: Active HTML elements. A picture that contains one is dropped.
_ACTIVE = re.compile(r"<(script|meta|link|base|i?frame|object|embed|form)\b", re.IGNORECASE)
_PACKED = re.compile(rb'<script type="text/plain" id="recording">([^<]*)<')

_Number = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class _Message(msgspec.Struct, omit_defaults=True):
    """A snapshot or a change of the board (`widgets/protocol.py`). No other kind of message is accepted.

    ``usage`` and ``facts`` are not declared, because they cover objects and times that the picture does not show.
    """

    k: Literal["snap", "d", "names"]
    seq: _Number | None = None
    t: _Number | None = None
    of: _Number | None = None
    reasons: list[str] = []
    sizes: list[tuple[_Number, _Number]] = []
    spaces: list[str] = []
    node_times: list[_Number] = []


class _Part(msgspec.Struct):
    time: _Number
    messages: list[tuple[_Message, list[bytes]]]
    marks: list[tuple[_Number, Literal["command", "fault"], str, str]]


class Recording(msgspec.Struct):
    """The start and the rest of a lab's history. Gradebooks store it, so ``schema`` names its protocol."""

    schema: int
    language: str
    parts: tuple[_Part, _Part]


def record(lab: Lab, picture: str) -> str:
    """Return the recording of a lab that reveals no more than its picture, or "" if it is too large."""
    from k8slab.notebook.export.reduced import reduced_parts

    data = msgspec.json.encode({"schema": SCHEMA, "language": language(), "parts": reduced_parts(lab, picture)})
    return validated(data)


def validated(data: str | bytes) -> str:
    """Return the accepted fields of an untrusted recording, or "" if this release cannot play it."""
    recording = read_recording(data)
    return msgspec.json.encode(recording).decode() if recording else ""


def read_recording(data: str | bytes) -> Recording | None:
    """Return an untrusted recording, or None if this release cannot play it."""
    try:
        recording = msgspec.json.decode(data if len(data) <= MAX_BYTES else "", type=Recording)
    except (ValueError, RecursionError):
        return None
    recording.language = language_code(recording.language)
    return recording if recording.schema == SCHEMA else None


def has_marks(data: str) -> bool:
    """Return whether a recording has marks. Then its picture has charts, and so shows the past too."""
    recording = read_recording(data)
    return recording is not None and any(part.marks for part in recording.parts)


def recording_in(html: bytes) -> str:
    """Return the recording in a replay's page, or "" if it has none that this release can play."""
    packed = _PACKED.search(html)
    try:
        data = zlib.decompressobj().decompress(b64decode(packed[1] if packed else b""), 4 * MAX_BYTES)
        return validated(msgspec.json.encode(msgspec.json.decode(data, type=Recording)))
    except (ValueError, RecursionError, zlib.error):
        return ""


def page_name(result: Result, test: Mapping[str, Any]) -> str:
    """Return the file name of a failed check's replay, which is stored next to the feedback page."""
    return f"{result.learner}-{test['name']}{PAGE}"


def safe_picture(html: str) -> Markup:
    """Return a check's picture for a page that forbids scripts and requests."""
    # The HTML comes from a process that simulated the learner's input. The page's Content-Security-Policy stops scripts
    # and requests in it, but not a redirect or a prefetch.
    return Markup("" if _ACTIVE.search(html) else html)
