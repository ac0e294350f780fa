"""Packs the simulation of a released commit, so that what it stored can be lived through in every later release.

    python tools/freeze_engine.py 13e72d4

Writes `k8slab/engine/cluster/persistence/frozen/<commit>.tar.gz` from the project's own history: the same commit always
gives the same bytes. What no stored journal needs (pages, kernels, grading, the course) is left out.
"""

from __future__ import annotations

import gzip
import io
import subprocess
import sys
import tarfile
from pathlib import Path

ROOT = Path(__file__).parents[1]
FOLDER = ROOT / "k8slab/engine/cluster/persistence/frozen"
LEFT_OUT = (
    *("k8slab/widgets/static/", "k8slab/kernel/", "k8slab/course/", "k8slab/classroom/", "k8slab/notebook/demo/"),
    *("k8slab/grader/", "k8slab/demo/"),  # Releases before 1.3 have them here.
)


def pack(commit: str) -> bytes:
    """The archive of a commit's package."""
    tree = subprocess.run(["git", "archive", commit, "k8slab"], capture_output=True, check=True, cwd=ROOT)
    packed = io.BytesIO()
    with (
        tarfile.open(fileobj=io.BytesIO(tree.stdout)) as source,
        # No name and no time of packing.
        gzip.GzipFile(filename="", fileobj=packed, mode="wb", mtime=0) as stream,
        tarfile.open(fileobj=stream, mode="w", format=tarfile.USTAR_FORMAT) as target,
    ):
        for member in source:
            if member.isfile() and not member.name.startswith(LEFT_OUT):
                member.mtime, member.uname, member.gname, member.mode = 0, "", "", 0o644
                target.addfile(member, source.extractfile(member))
    return packed.getvalue()


def main() -> None:
    """Write the archive of the commit that the command line names."""
    (commit,) = sys.argv[1:]
    path = FOLDER / f"{commit}.tar.gz"
    path.write_bytes(pack(commit))
    print(f"{path}: {path.stat().st_size} bytes")


if __name__ == "__main__":
    main()
