"""gzip compression that gives the same bytes on every operating system, so replays match."""

from __future__ import annotations

import zlib

_GZIP = 16 + zlib.MAX_WBITS
_UNIX = b"\x03"


def compress(data: bytes, level: int = zlib.Z_DEFAULT_COMPRESSION) -> bytes:
    """Return gzip data without a time stamp. zlib names the operating system in byte 9, which is set to Unix here."""
    packed = zlib.compress(data, level, _GZIP)
    return packed[:9] + _UNIX + packed[10:]
