"""Typical wrong solutions of an exercise, with the points and the hint that they must get.

`grading/<exercise>/wrong.yaml` names each and says which cells of the reference it replaces:

    bare-pod:
      thought: A Pod is enough, the cluster will look after it.
      cells:
        manifest: |
          manifest = "apiVersion: v1\\nkind: Pod..."
      points: 1
      told: Ask for a Deployment
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from k8slab.course.release import replace_solution
from k8slab.errors import K8sLabError

FILE = "wrong.yaml"


class WrongSolution(NamedTuple):
    """A wrong solution: its name, cells by id with their source, its points, and what its learner must be told."""

    name: str
    cells: dict[str, str]
    points: float
    told: str

    def notebook(self, reference: dict[str, Any]) -> dict[str, Any]:
        """The reference's notebook with this solution in it. Raises K8sLabError where it names no cell of it."""
        unknown = set(self.cells) - {cell["id"] for cell in reference["cells"]}
        if unknown:
            raise K8sLabError(f"{FILE}: {self.name} replaces cells that are not there: {', '.join(sorted(unknown))}")
        changed = json.loads(json.dumps(reference))
        for cell in changed["cells"]:
            if cell["id"] in self.cells:
                cell["source"] = replace_solution("".join(cell["source"]), self.cells[cell["id"]])
        return changed


def load_wrong(folder: Path) -> list[WrongSolution]:
    """The wrong solutions in an exercise's folder of hidden checks; none where there is no file. Raises K8sLabError."""
    path = folder / FILE
    if not path.is_file():
        return []
    try:
        table = yaml.safe_load(path.read_text(encoding="utf-8"))
        return [
            WrongSolution(name, {key: str(value) for key, value in one["cells"].items()}, one["points"], one["told"])
            for name, one in table.items()
        ]
    except yaml.YAMLError as error:
        raise K8sLabError(f"{path} is not YAML: {error}") from None
    except (AttributeError, KeyError, TypeError) as error:
        raise K8sLabError(f"{path}: each wrong solution needs cells, points and told ({error})") from None
