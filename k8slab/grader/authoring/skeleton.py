"""The skeleton of a new exercise: a small one that works, to change into one's own."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

from k8slab.errors import K8sLabError

_NAME = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*")

INTRO = """# Exercise: {title}

Belongs to the [lesson](../../notebooks/en/03-pod.ipynb) that this notebook's metadata names, under `k8slab`.

**You will** write a manifest whose Pod runs.

Give your answer to the name `manifest`. Nothing else in this notebook is graded, so try whatever you like."""

SETUP = """%load_ext k8slab
from k8slab import Lab
from k8slab.course import Exercise

exercise = Exercise("{name}")
lab = Lab(workers=2, seed=1)"""

ANSWER = '''manifest = ""
### BEGIN SOLUTION
manifest = """
apiVersion: v1
kind: Pod
metadata: {name: hello}
spec: {containers: [{name: hello, image: "nginx:1.29"}]}
"""
### END SOLUTION'''

END = """## Before you hand it in

Save this notebook, then run the last cell. It runs everything once more from the top, as grading does, so it finds
answers that only live in your session."""

PUBLIC = '''"""The public checks of this exercise: what a learner can try as often as they like.

If answers must not be passed on, give each learner other numbers and names. A file `own.py` beside this one draws them:

    def own(random):
        return {"copies": random.randint(2, 9), "name": random.choice(["shop", "bank", "farm"])}

`exercise.task()` shows the text of `task.md` with them ("{copies} copies of {name}"); checks find them in `case.own`.
"""

from k8slab.course import check


@check(
    "The manifest is accepted",
    answers=("manifest",),
    hint="Which command would you look at?\\nWhat does its answer mean?\\nThe worked solution.",
)
def accepted(case):
    lab = case.lab(workers=1)
    lab.apply(case.manifest(), echo=False)
'''

HIDDEN = '''"""Hidden checks of the exercise: other clusters, other failures."""

from k8slab.course import check


@check("Its Pod runs", points=2, answers=("manifest",), hint="kubectl describe pod says what it waits for.")
def runs(case):
    lab = case.lab(workers=3)
    lab.apply(case.manifest(), echo=False)
    lab.run_until_ready("2m")
    phases = [pod.status.phase for pod in lab.list("pods", namespace="default")]
    case.expect(phases == ["Running"], f"one running Pod was wanted, there are: {', '.join(phases) or 'none'}")
'''

WRONG = '''# Typical wrong solutions: the points that they get, and words that their learner must be told.
no-such-image:
  thought: Any name of an image will do.
  cells:
    manifest: |
      manifest = """
      apiVersion: v1
      kind: Pod
      metadata: {name: hello}
      spec: {containers: [{name: hello, image: "nginx:nope"}]}
      """
  points: 0
  told: one running Pod was wanted
'''

TABLE = """
[exercises.{name}]
title = "{title}"
answers = ["manifest"]
"""


def new_exercise(name: str, exercises: Path, rubrics: Path) -> list[Path]:
    """Write the skeleton of an exercise; returns its files. Nothing is written where one of them exists already.

    Raises K8sLabError for a name that cannot be one, and where there is such an exercise.
    """
    if not _NAME.fullmatch(name):
        raise K8sLabError(f"{name!r} cannot name an exercise: use small letters, digits and '-', as in slow-starter")
    if (exercises / name).exists() or (rubrics / name).exists():
        raise K8sLabError(f"there is an exercise {name} already")
    title = name.replace("-", " ").capitalize()
    course = rubrics / "course.toml"
    known = course.read_text(encoding="utf-8") if course.exists() else '[course]\ntitle = "My course"\n'
    files = {
        exercises / name / "exercise.ipynb": json.dumps(_notebook(name, title), indent=1, ensure_ascii=False) + "\n",
        exercises / name / "checks.py": PUBLIC,
        rubrics / name / "checks.py": HIDDEN,
        rubrics / name / "wrong.yaml": WRONG,
        course: known.rstrip("\n") + "\n" + TABLE.format(name=name, title=title),
    }
    for path, text in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    return list(files)


def _notebook(name: str, title: str) -> dict[str, Any]:
    cells = [
        _cell("markdown", "intro", INTRO.format(title=title)),
        _cell("code", "setup", SETUP.format(name=name)),
        _cell("markdown", "task1", "## 1. A Pod that runs\n\nPut a manifest into `manifest`."),
        _cell("code", "manifest", ANSWER),
        _cell("code", "check1", "exercise.check(manifest=manifest)"),
        _cell("markdown", "end", END),
        _cell("code", "rehearse", "exercise.rehearse()"),
    ]
    kernel = {"display_name": "K8s Lab", "language": "python", "name": "k8slab"}
    about = {"exercise": name, "lesson": "03-pod", "minutes": 20}
    metadata = {"k8slab": about, "kernelspec": kernel, "language_info": {"name": "python"}}
    return {"cells": cells, "metadata": metadata, "nbformat": 4, "nbformat_minor": 5}


def _cell(kind: str, name: str, source: str) -> dict[str, Any]:
    cell = {"cell_type": kind, "id": name, "metadata": {}, "source": source.splitlines(keepends=True)}
    return cell if kind == "markdown" else {**cell, "execution_count": None, "outputs": []}
