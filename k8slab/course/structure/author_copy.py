"""The author's copy of an exercise, which is solved in the workbench and whose solution needs no markers."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

from k8slab.course.structure.marked_cells import (
    BEGIN,
    END,
    INSTRUCTOR,
    MARKER,
    is_recorded,
    kind_of_checks,
    read_notebook,
    solution_spans,
)

#: The key of a notebook's `k8slab` metadata that marks the author's copy of an exercise. A release removes it.
AUTHOR = "author"
#: The tags of the code cells that learners get from an author's copy as they are.
GIVEN = frozenset({"setup", "task", "check", "starter"})

_EXERCISE_FILES = ("exercise.ipynb", "checks.yaml", "checks.py", "scenario.py", "own.py", "task.md", "assessment.json")
_EXERCISE_CALLS = re.compile(r"(?:\s*exercise\.(?:check|task|hint|rehearse|hand_in)\(.*\))+\s*")
_PROPOSE_CALL = re.compile(r"^exercise\.propose\(\).*\n?", re.M)


def is_author_copy(notebook: dict[str, Any]) -> bool:
    """Return whether a notebook is the author's copy of an exercise, whose solution needs no markers."""
    return bool(notebook.get("metadata", {}).get("k8slab", {}).get(AUTHOR))


def with_marked_solution(notebook: dict[str, Any]) -> dict[str, Any]:
    """Return an author's copy with markers around its answers, and the tag ``instructor`` on its other solution cells.

    Any other notebook is returned as it is.
    """
    if not is_author_copy(notebook):
        return notebook
    setup = next((cell for cell in notebook["cells"] if cell["cell_type"] == "code"), None)
    cells = []
    for cell in notebook["cells"]:
        is_own_code = cell["cell_type"] == "code" and not is_recorded(cell) and not kind_of_checks(cell)
        cells.append(_marked(cell, is_setup=cell is setup) if is_own_code else cell)
    return {**notebook, "cells": cells}


def _marked(cell: dict[str, Any], is_setup: bool) -> dict[str, Any]:
    source, metadata = _PROPOSE_CALL.sub("", "".join(cell["source"])), cell.get("metadata", {})
    tags = metadata.get("tags", [])
    is_given = is_setup or not GIVEN.isdisjoint(tags) or _EXERCISE_CALLS.fullmatch(source)
    if is_given or INSTRUCTOR in tags or MARKER.search(source) or re.search(r"(?m)^@check\(", source):
        return {**cell, "source": source}
    if "answer" not in tags:
        return {**cell, "source": source, "metadata": {**metadata, "tags": [*tags, INSTRUCTOR]}}
    # A cell magic must stay in the first line.
    magic, body = source.partition("\n")[::2] if source.startswith("%%") else ("", source)
    return {**cell, "source": f"{magic}\n{BEGIN}\n{body.rstrip()}\n{END}".lstrip("\n")}


def without_author_records(notebook: dict[str, Any]) -> dict[str, Any]:
    """Return an author's copy as an ordinary notebook: with a marked solution, and without recorded cells."""
    if not is_author_copy(notebook):
        return notebook
    cells = [cell for cell in with_marked_solution(notebook)["cells"] if not is_recorded(cell)]
    about = {name: value for name, value in notebook["metadata"]["k8slab"].items() if name != AUTHOR}
    return {**notebook, "metadata": {**notebook["metadata"], "k8slab": about}, "cells": cells}


def solution_files(exercise: Path) -> list[str]:
    """Return the paths of the files beside an author's copy that belong to its solution. A release leaves them out.

    These are the files that the solution reads or names, unless the task links to them or the set-up names them.
    """
    path = exercise / "exercise.ipynb"
    notebook = with_marked_solution(read_notebook(path)) if path.is_file() else {}
    if not is_author_copy(notebook):
        return []
    solution, given = [], [path.read_text("utf-8", "replace") for path in exercise.glob("scenario.py")]
    for cell in notebook["cells"]:
        source, tags = "".join(cell["source"]), cell.get("metadata", {}).get("tags", ())
        if cell["cell_type"] == "markdown":
            given += [] if INSTRUCTOR in tags else re.findall(r"\]\(([^)]*)\)", source)
        elif is_recorded(cell) or solution_spans(source) or INSTRUCTOR in tags:
            solution.append(source)
        elif not kind_of_checks(cell):
            given.append(source)
    found = []
    for path in sorted(filter(Path.is_file, exercise.rglob("*"))):
        name = path.relative_to(exercise).as_posix()
        mention = re.compile(rf"(?<![\w.-]){re.escape(name)}(?![\w-]|\.\w)")
        is_used = any(map(mention.search, solution)) and not any(map(mention.search, given))
        if is_used and name not in _EXERCISE_FILES:
            found.append(name)
    return found


def withheld_note(exercise: Path) -> str:
    """Return a note for the author that names the `solution_files`, or "" if there are none."""
    names = ", ".join(solution_files(exercise))
    return (
        names and f"Learners do not get these files of your solution: {names}. To hand one out, link to it in the task."
    )
