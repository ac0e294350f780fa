"""Packing of records as compressed JSON Lines; versions of an object are similar and compress well."""

from __future__ import annotations

import base64
import binascii
import json
import zlib
from collections.abc import Iterable, Iterator
from typing import Any

from k8slab.cluster.persistence.binary_content import MOST, Contents, Packed
from k8slab.cluster.persistence.formats import FormatError


def pack(records: Iterable[bytes]) -> str:
    """Compress JSON records into a base64 string.

    >>> list(unpack(pack([b'{"kind": "faults"}'])))
    [{'kind': 'faults'}]
    """
    packer = zlib.compressobj()
    parts = [packer.compress(record + b"\n") for record in records]
    return base64.b64encode(b"".join([*parts, packer.flush()])).decode()


def attach(text: str, packed: Packed) -> str:
    """Add the contents that packed records refer to, so that `unpack` needs nothing else."""
    return " ".join([text, *(part for pair in packed.items() for part in pair)])


def unpack(text: str) -> Iterator[dict[str, Any]]:
    """Yield the records in a string from `pack` or `attach` as plain data. Raise FormatError if it is invalid."""
    unpacker = zlib.decompressobj()
    try:
        records, *parts = text.split(" ")
        contents = Contents(dict(zip(parts[::2], parts[1::2], strict=True)))
        lines = unpacker.decompress(base64.b64decode(records, validate=True), MOST)
        if not unpacker.eof:
            raise FormatError("its state is truncated")
        for line in lines.splitlines():
            yield contents.expand(json.loads(line)) if parts else json.loads(line)
    except (binascii.Error, zlib.error, ValueError, TypeError, AttributeError) as error:
        raise FormatError(f"its state cannot be read: {error}") from None
