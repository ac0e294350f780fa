"""The copy of the project's files that a notebook carries to grading, in a ``%%recorded`` cell."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from k8slab.course.lessons.exercise import running_shell
from k8slab.course.lessons.rehearsal import notebook_path
from k8slab.course.project.files import CELL_ID, Files, from_cell, to_cell
from k8slab.course.structure.release import read_notebook
from k8slab.errors import K8sLabError
from k8slab.i18n import N_

PASTE = N_(
    "This editor cannot store your files in the notebook. To submit them, paste the text under "
    '"What will be graded" into a code cell, in place of any earlier copy.'
)
_FIRST_LINE = f"%%recorded {CELL_ID}\n"


def source(files: Files) -> str:
    """Return the source of the cell."""
    return _FIRST_LINE + to_cell(files)


def store(files: Files) -> bool:
    """Write the cell into the open notebook. Return False if the front end cannot do that."""
    dock = getattr(running_shell(), "k8slab_dock", None)
    if dock is None or not dock.can_store:
        return False
    dock.store(CELL_ID, to_cell(files))
    return True


def saved(exercise: Path) -> Files:
    """Return the files in the saved notebook; none if it has no valid copy."""
    with suppress(K8sLabError, OSError):
        for cell in read_notebook(notebook_path(exercise, getattr(running_shell(), "user_ns", {})))["cells"]:
            text = "".join(cell["source"]).replace("\r\n", "\n")
            if cell["cell_type"] == "code" and text.startswith(_FIRST_LINE):
                return from_cell(text.removeprefix(_FIRST_LINE))
    return {}
