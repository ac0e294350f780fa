"""Records as text: one JSON object a line, compressed, since versions of an object are much alike."""

from __future__ import annotations

import base64
import binascii
import json
import sys
import zlib
from collections.abc import Iterable, Iterator
from typing import Any

from k8slab.cluster.persistence.formats import FormatError

#: A few bytes can stand for any amount of text: no lab that was saved comes near to this. Browsers count to 2 GiB.
MOST = min(4 << 30, sys.maxsize)


def pack(records: Iterable[bytes]) -> str:
    """Records, each as JSON, as base64 text.

    >>> list(unpack(pack([b'{"kind": "faults"}'])))
    [{'kind': 'faults'}]
    """
    packer = zlib.compressobj()
    parts = [packer.compress(record + b"\n") for record in records]
    return base64.b64encode(b"".join([*parts, packer.flush()])).decode()


def unpack(text: str) -> Iterator[dict[str, Any]]:
    """The records that `pack` made a text of, as plain data. Raises FormatError where it is none."""
    unpacker = zlib.decompressobj()
    try:
        lines = unpacker.decompress(base64.b64decode(text, validate=True), MOST)
        if not unpacker.eof:
            raise FormatError("its state is truncated")
        for line in lines.splitlines():
            yield json.loads(line)
    except (binascii.Error, zlib.error, ValueError, TypeError) as error:
        raise FormatError(f"its state cannot be read: {error}") from None
