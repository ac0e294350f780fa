"""The files with recordings of real components. `recordings/README.md` describes them.

A path names the plain file, such as `api/watch.jsonl`, whether or not it is stored as `api/watch.jsonl.xz`.
"""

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
