"""The replay of a failed check: its recording, which is untrusted data, and the page that plays it.

The check's process sends only the recording. Every page is built here, from this release's front end and the fields
that `_Recording` declares. The front end shows those as text or numbers. The fields that it would insert as HTML, such
as ``problems`` and ``drawings``, are not declared, so they are dropped.
"""

from __future__ import annotations

import re
import zlib
from base64 import b64decode
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

import msgspec

from k8slab.base import storage
from k8slab.base.i18n import _, language, language_code, using
from k8slab.widgets.protocol import SCHEMA

if TYPE_CHECKING:
    from k8slab.classroom.grader.model.result import Result
    from k8slab.notebook.lab import Lab

#: The maximum size of a recording in bytes.
MAX_BYTES = 2**19
#: The suffixes of a recording and of its page. Every `.html` file in a feedback folder is taken for a feedback page.
RECORDING, PAGE = ".replay", ".replay.htm"
#: The policy with which a server sends a replay. The sandbox gives it an origin of its own, and the page's own policy
#: limits its scripts to the front end.
POLICY = (
    "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)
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


class _Recording(msgspec.Struct):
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
    recording = _read(data)
    return msgspec.json.encode(recording).decode() if recording else ""


def _read(data: str | bytes) -> _Recording | None:
    try:
        recording = msgspec.json.decode(data if len(data) <= MAX_BYTES else "", type=_Recording)
    except (ValueError, RecursionError):
        return None
    recording.language = language_code(recording.language)
    return recording if recording.schema == SCHEMA else None


def has_marks(data: str) -> bool:
    """Return whether a recording has marks. Then its picture has charts, and so shows the past too."""
    recording = _read(data)
    return recording is not None and any(part.marks for part in recording.parts)


def page(data: str | bytes) -> str:
    """Return the page that plays an untrusted recording, or "" if this release cannot play it."""
    if (recording := _read(data)) is None:
        return ""
    from k8slab.notebook.export.options import board_options
    from k8slab.notebook.export.page import page_html

    played = msgspec.to_builtins(recording)
    played["parts"] = [part | {"revision": 0, "events": []} for part in played["parts"]]
    played |= {"drawings": [], "cards": {}, "own": {}, "writes": {}}
    played["options"] = board_options({"paused": False}) | {"details": False}
    with using(recording.language):
        return page_html(_("Replay of a failed check"), played)


def write_pages(result: Result, folder: Path) -> None:
    """Write a result's replays beside its feedback page. A replay that cannot be built is removed from the result."""
    for test in filter(is_shown, result.tests):
        html = ""
        # A replay must never stop a grade.
        with suppress(Exception):
            html = page(test["replay"])
        if html:
            storage.write(folder / page_name(result, test), html, sync=False)
        else:
            del test["replay"]


def recording_in(html: bytes) -> str:
    """Return the recording in a replay's page, or "" if it has none that this release can play."""
    packed = _PACKED.search(html)
    try:
        data = zlib.decompressobj().decompress(b64decode(packed[1] if packed else b""), 4 * MAX_BYTES)
        return validated(msgspec.json.encode(msgspec.json.decode(data, type=_Recording)))
    except (ValueError, RecursionError, zlib.error):
        return ""


def page_name(result: Result, test: Mapping[str, Any]) -> str:
    """Return the file name of a failed check's replay, which is stored next to the feedback page."""
    return f"{result.learner}-{test['name']}{PAGE}"


def recording_name(name: str) -> str:
    """Return the name under which a hub stores the recording for a replay's page."""
    return name.removesuffix(PAGE) + RECORDING


def is_shown(test: Mapping[str, Any]) -> bool:
    """Return whether the learner gets a check's replay. They get it only together with its picture."""
    return bool(test.get("replay") and test.get("picture") and test["status"] != "passed")
