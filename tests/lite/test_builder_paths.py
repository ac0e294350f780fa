"""The site names no folder of the machine that built it, also not in its archives and snapshots."""

import gzip
import io
import zipfile
from collections.abc import Iterator

from tests.lite.conftest import ROOT, SITE


def unpacked(name: str, data: bytes) -> Iterator[tuple[str, bytes]]:
    yield name, data
    if data.startswith(b"\x1f\x8b"):
        yield from unpacked(name, gzip.decompress(data))
    elif data.startswith(b"PK\3\4"):
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            for inner in archive.namelist():
                yield from unpacked(f"{name}/{inner}", archive.read(inner))


def naming_this_checkout() -> list[str]:
    files = [path for path in SITE.rglob("*") if path.is_file()]
    assert files
    parts = (part for path in files for part in unpacked(str(path.relative_to(SITE)), path.read_bytes()))
    return [name for name, data in parts if bytes(ROOT) + b"/" in data]


def test_no_file_of_the_site_names_the_checkout(address):
    assert naming_this_checkout() == []
