"""Packing of records as compressed JSON Lines; versions of an object are similar and compress well."""

from __future__ import annotations

import base64
import binascii
import json
import zlib
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from k8slab.engine.cluster.persistence.binary_content import MOST, Contents, Packed
from k8slab.engine.cluster.persistence.formats import FormatError

#: The parts of a zlib stream (RFC 1950 and 1951): its header, an empty last block, and the modulus of its checksum.
_HEADER, _LAST_BLOCK, _ADLER_MODULUS = b"\x78\x9c", b"\x03\x00", 65521
_WINDOW = 1 << zlib.MAX_WBITS


def pack(records: Iterable[bytes]) -> str:
    """Compress JSON records into a base64 string.

    >>> list(unpack(pack([b'{"kind": "faults"}'])))
    [{'kind': 'faults'}]
    """
    packer = zlib.compressobj()
    parts = [packer.compress(record + b"\n") for record in records]
    return base64.b64encode(b"".join([*parts, packer.flush()])).decode()


class Segment(NamedTuple):
    """Compressed records to which more can be added, without compressing the earlier ones again."""

    #: Deflate blocks that end at a byte boundary, and refer to nothing before the segment.
    blocks: bytes = b""
    records: int = 0
    #: The uncompressed data's length, its Adler-32 checksum, and its end, to which later blocks may refer.
    size: int = 0
    checksum: int = 1
    window: bytes = b""

    def extended(self, records: Iterable[bytes]) -> Segment:
        """Return a segment with further JSON records."""
        packer = zlib.compressobj(wbits=-zlib.MAX_WBITS, zdict=self.window)
        blocks, count, size, checksum = [self.blocks], self.records, self.size, self.checksum
        window = bytearray(self.window)
        for record in records:
            line = record + b"\n"
            blocks.append(packer.compress(line))
            count, size, checksum = count + 1, size + len(line), zlib.adler32(line, checksum)
            window += line
            del window[:-_WINDOW]
        if count == self.records:
            return self
        blocks.append(packer.flush(zlib.Z_SYNC_FLUSH))
        return Segment(b"".join(blocks), count, size, checksum, bytes(window))


def join(segments: Iterable[Segment]) -> str:
    """Return the records of several segments in the format of `pack`.

    >>> list(unpack(join([Segment().extended([b"1"]).extended([b"2"]), Segment().extended([b"3"])])))
    [1, 2, 3]
    """
    blocks, low, high = [_HEADER], 1, 0
    for segment in segments:
        blocks.append(segment.blocks)
        # This is zlib's adler32_combine, which Python does not offer.
        high = (high + (segment.checksum >> 16) + segment.size * (low - 1)) % _ADLER_MODULUS
        low = (low + (segment.checksum & 0xFFFF) - 1) % _ADLER_MODULUS
    return base64.b64encode(b"".join([*blocks, _LAST_BLOCK, (high << 16 | low).to_bytes(4, "big")])).decode()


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
