"""Reading of users' text files (manifests, policies, questions, images), with encoding detection.

UTF-8, UTF-16 and files with a byte order mark are supported. A legacy code page is rejected with a message that names
it, because a wrong guess would silently change characters.
"""

from __future__ import annotations

import codecs
from pathlib import Path

from k8slab.errors import K8sLabError

_MARKS = {
    codecs.BOM_UTF8: "utf-8-sig",
    codecs.BOM_UTF32_LE: "utf-32",
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}


class EncodingError(K8sLabError, ValueError):
    """Raised if a file's encoding is unsupported or its content is damaged. The message says what to do."""


def read(path: str | Path) -> str:
    """Read a text file and normalize line endings to ``\\n``. Raises OSError, or EncodingError with the file's name."""
    return decode(Path(path).read_bytes(), str(path))


def decode(content: bytes, name: str = "this text") -> str:
    """Decode a file's content and normalize line endings. Raises EncodingError, which calls the file ``name``."""
    encoding = next((each for mark, each in _MARKS.items() if content.startswith(mark)), "") or _unmarked(content)
    try:
        text = content.decode(encoding)
    except UnicodeDecodeError as error:
        raise EncodingError(_complaint(content, name, encoding, error.start)) from None
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _unmarked(content: bytes) -> str:
    """Detect the encoding of content without a byte order mark: UTF-16 if every other byte is zero, and otherwise
    UTF-8.
    """
    start = content[:64]
    if len(start) >= 4 and not any(start[1::2]):
        return "utf-16-le"
    return "utf-16-be" if len(start) >= 4 and not any(start[::2]) else "utf-8"


def _complaint(content: bytes, name: str, encoding: str, at: int) -> str:
    if encoding not in ("utf-8", "utf-8-sig"):
        return f"{name} is cut off or damaged: it begins as {encoding.upper()} and is not"
    line, letter = content.count(b"\n", 0, at) + 1, content[at : at + 1]
    guess = letter.decode("cp1252", "replace")
    likely = f' (in Windows-1252 it would be "{guess}")' if guess.isprintable() and guess != "\ufffd" else ""
    return f"{name} is not UTF-8: byte 0x{letter.hex()} in line {line}{likely}; save the file as UTF-8"
