"""Decoding of a response's `Content-Encoding` (RFC 9110, section 8.4). Some servers compress without being asked."""

from __future__ import annotations

import gzip
import io
import zlib
from contextlib import suppress

from k8slab.base.i18n import _
from k8slab.errors import DownloadError
from k8slab.notebook.terminal.downloads import rules

_GZIP = ("gzip", "x-gzip")
#: Other names, such as `identity` or a character set that a server puts in this header, leave the content unchanged.
_COMPRESSIONS = (*_GZIP, "deflate", "br", "zstd", "compress", "x-compress")
_MAX_CODINGS = 5


def decode(data: bytes, header: str, is_archive: bool) -> bytes:
    """Undo the codings that a header lists. Raises DownloadError, and ValueError for damaged data.

    With `is_archive` the file itself is in gzip format, which some servers also call its encoding.
    """
    codings = [name for each in header.lower().split(",") if (name := each.strip()) in _COMPRESSIONS]
    for coding in reversed(codings if data else ()):
        if coding not in (*_GZIP, "deflate") or len(codings) > _MAX_CODINGS:
            text = _(
                "The server compressed the file with {coding}, which k8slab cannot read. Download it in a browser."
            )
            raise DownloadError(text.format(coding=", ".join(codings[: _MAX_CODINGS + 1])))
        if is_archive and coding in _GZIP and not _holds_gzip(data):
            break
        data = _gunzip(data, rules.MAX_BYTES + 1) if coding in _GZIP else _inflate(data)
        rules.check_size(len(data))
    return data


def _holds_gzip(data: bytes) -> bool:
    with suppress(ValueError):
        return _gunzip(data, 2) == b"\x1f\x8b"
    return False


def _gunzip(data: bytes, size: int) -> bytes:
    """Return at most `size` bytes from all members of gzip data."""
    try:
        return gzip.GzipFile(fileobj=io.BytesIO(data)).read(size)
    except (OSError, EOFError, zlib.error):
        raise ValueError("invalid gzip data") from None


def _inflate(data: bytes) -> bytes:
    # The standard asks for zlib's header, but some servers omit it.
    for window in (zlib.MAX_WBITS, -zlib.MAX_WBITS):
        with suppress(zlib.error):
            stream = zlib.decompressobj(window)
            content = stream.decompress(data, rules.MAX_BYTES + 1)
            if stream.eof or len(content) > rules.MAX_BYTES:
                return content
    raise ValueError("invalid deflate data")
