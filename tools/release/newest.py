"""`python -m tools.release.newest [PYTHON]`: the wheel's main jobs with conda-forge's newest Python, or another one."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tools.release.installation import ROOT, Installation, build, install_python, run


def main(python: str = "") -> None:
    """Build and install the wheels, and run a lesson, the demo, a chaos experiment, a grading and the gradebook."""
    with tempfile.TemporaryDirectory(prefix="k8slab-newest-") as folder:
        work = Path(folder)
        python = python or install_python(work / "python")
        wheel, solutions = build(ROOT, "wheel", work / "wheels"), build(ROOT / "solutions", "wheel", work / "wheels")
        Installation(python, work).try_release(wheel, solutions, is_pinned=True)
        print(f"The wheel does its main jobs with {run(python, '--version').strip()}.")


if __name__ == "__main__":
    main(*sys.argv[1:])
