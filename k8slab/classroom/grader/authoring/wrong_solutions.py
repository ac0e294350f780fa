"""Sample solutions of an exercise: the wrong ones in ``wrong.yaml`` and the right ones in ``right.yaml``.

Both files are in ``grading/<exercise>/``. Each entry replaces the solution region of some cells of the reference, by
cell id. A list puts its first item there and inserts the others as new cells after it, and
``{replace: [OLD, NEW]}`` changes one place of the reference. A wrong solution also gives the points that it must get
and a part of its feedback:

    bare-pod:
      thought: A Pod is enough, because the cluster will restart it.
      cells:
        manifest: |
          apiVersion: v1
          kind: Pod
          ...
      points: 1
      told: Use a Deployment
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from k8slab.base import textfile
from k8slab.course.structure.release import replace_solution
from k8slab.errors import K8sLabError
from k8slab.kube.api import yaml_reader

FILE, RIGHT_FILE = "wrong.yaml", "right.yaml"

#: A tuple is the old and the new text of a replacement.
Source = str | list[str] | tuple[str, str]
Cells = Mapping[str, Source]
Solution = TypeVar("Solution")


class WrongSolution(NamedTuple):
    """A wrong solution: its name, the sources of its cells by id, its points, and a part of its feedback."""

    name: str
    cells: Cells
    points: float
    told: str

    def notebook(self, reference: dict[str, Any]) -> dict[str, Any]:
        """Return the reference notebook with this solution in it. Raises K8sLabError for an unknown cell id."""
        return _with_cells(reference, self.cells, f"{FILE}: {self.name}")


class RightSolution(NamedTuple):
    """A right solution that differs from the reference: its name, and the sources of its cells by id."""

    name: str
    cells: Cells

    def notebook(self, reference: dict[str, Any]) -> dict[str, Any]:
        """Return the reference notebook with this solution in it. Raises K8sLabError for an unknown cell id."""
        return _with_cells(reference, self.cells, f"{RIGHT_FILE}: {self.name}")


def load_wrong(folder: Path) -> list[WrongSolution]:
    """Load the wrong solutions from an exercise's grading folder; none if there is no file. Raises K8sLabError."""
    return _load(
        folder / FILE,
        lambda name, one: WrongSolution(name, _cells(one), one["points"], one["told"]),
        "each wrong solution needs cells, points and told",
    )


def load_right(folder: Path) -> list[RightSolution]:
    """Load the right solutions from an exercise's grading folder; none if there is no file. Raises K8sLabError."""
    return _load(
        folder / RIGHT_FILE, lambda name, one: RightSolution(name, _cells(one)), "each right solution needs cells"
    )


def _load(path: Path, build: Callable[[str, Any], Solution], advice: str) -> list[Solution]:
    if not path.is_file():
        return []
    text = textfile.read(path)
    with yaml_reader.naming_pasted(text):
        try:
            table = yaml_reader.load(text, on_repeat=yaml_reader.refuse) or {}
            return [build(str(name), one) for name, one in table.items()]
        except yaml_reader.YamlError as error:
            raise K8sLabError(f"{path} is not valid YAML: {error}") from None
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            raise K8sLabError(f"{path}: {advice} ({error})") from None


def _cells(entry: dict[str, Any]) -> Cells:
    return {key: _source(one) for key, one in entry["cells"].items()}


def _source(given: Any) -> Source:
    if isinstance(given, dict) and "replace" in given:
        old, new = given["replace"]
        return str(old), str(new)
    return list(map(str, given)) if isinstance(given, list) else str(given)


def _with_cells(reference: dict[str, Any], sources: Cells, where: str) -> dict[str, Any]:
    unknown = set(sources) - {cell["id"] for cell in reference["cells"]}
    if unknown:
        raise K8sLabError(f"{where} replaces cells that are not there: {', '.join(sorted(unknown))}")
    changed: dict[str, Any] = json.loads(json.dumps(reference))
    cells = []
    for cell in changed["cells"]:
        cells.append(cell)
        given, source = sources.get(cell["id"]), "".join(cell["source"])
        if isinstance(given, tuple):
            if (count := source.count(given[0])) != 1:
                raise K8sLabError(f"{where}: {given[0]!r} must occur once in the cell {cell['id']}, not {count} times")
            cell["source"] = source.replace(*given)
        elif given is not None:
            first, *more = [given] if isinstance(given, str) else given or [""]
            cell["source"] = replace_solution(source, first)
            cells += [{**cell, "id": f"{cell['id']}-{n}", "metadata": {}, "source": one} for n, one in enumerate(more)]
    changed["cells"] = cells
    return changed
