"""The files with recordings of real components. `recordings/README.md` describes them.

A path names the plain file, such as `api/watch.jsonl`, whether or not it is stored as `api/watch.jsonl.xz`.
"""

import json
import lzma
from pathlib import Path

RECORDINGS = Path(__file__).with_name("recordings")


def recordings_in(folder):
    """Return the sorted paths of the recordings in a folder."""
    return sorted({*folder.glob("*.jsonl"), *(path.with_suffix("") for path in folder.glob("*.jsonl.xz"))})


def read_lines(path):
    """Return the lines of a recording."""
    data = path.read_bytes() if path.exists() else lzma.decompress(Path(f"{path}.xz").read_bytes())
    return data.decode().splitlines()


def write_lines(path, lines, compressed):
    """Write JSON values as a recording. The file appears whole or not at all."""
    data = "".join(f"{json.dumps(line)}\n" for line in lines).encode()
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = Path(f"{path}.partial")
    try:
        partial.write_bytes(lzma.compress(data) if compressed else data)
        partial.replace(f"{path}.xz" if compressed else path)
    finally:
        partial.unlink(missing_ok=True)
