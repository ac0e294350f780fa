"""Trials of the built wheels in new virtual environments."""

from __future__ import annotations

import csv
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
EXERCISE = "repair-a-manifest"
_SAVE = "lab = Lab(); lab.kubectl('run kept --image=nginx'); lab.run(30); lab.save('old.k8slab')"
_LOAD = "print(Lab.load('old.k8slab').get('pod/kept').status.phase)"
_APPLICATION = """lab = Lab()
lab.kubectl('create deployment web --image=nginx:1.29 --port=80 --dry-run=client -o yaml')
print('---')
lab.kubectl('create service nodeport web --tcp=80 --dry-run=client -o yaml')"""


def run(*command: str | Path, cwd: Path = ROOT, code: int = 0) -> str:
    """Run a command that cannot import the checkout, and return its output. Exit if its code is another."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "JUPYTER"))}
    done = subprocess.run(command, cwd=cwd, env=environment, capture_output=True, text=True, check=False)
    if done.returncode != code:
        raise SystemExit(f"{done.stdout}{done.stderr}\n`{' '.join(map(str, command))}` exited with {done.returncode}")
    return done.stdout


def find_python(version: str) -> str:
    """Return the Python of a version such as `3.14`: that on PATH, or else one that micromamba installs."""
    found = shutil.which(f"python{version}")
    if found and not subprocess.run([found, "-c", "import ensurepip"], capture_output=True, check=False).returncode:
        return found
    prefix = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "k8slab/python", version)
    if not (prefix / "bin/python").exists():
        if not shutil.which("micromamba"):
            raise SystemExit(f"a release is tried with Python {version}: install python{version} or micromamba")
        run(
            "micromamba", "create", "-qy", "-p", prefix, "--override-channels", "-c", "conda-forge", f"python={version}"
        )
    return str(prefix / "bin/python")


class Installation:
    """A new virtual environment, with a working folder beside it."""

    def __init__(self, python: str, folder: Path) -> None:
        run(python, "-m", "venv", folder / "venv")
        self._bin, self._work = folder / "venv/bin", folder / "work"

    def try_release(self, wheel: Path, solutions: Path, old: Path | None = None) -> None:
        """Install the wheels, over `old` if given, and do each main job. Exit at the first that fails."""
        shutil.rmtree(self._work, ignore_errors=True)
        self._work.mkdir()
        if old:
            self._run("pip uninstall --yes k8slab k8slab-solutions")
            self._run("pip install", old)
            self._python(_SAVE)
        # Users install without the repository's constraints, and without --upgrade.
        self._run("pip install", f"{wheel}[lab,grading]", solutions)
        _expect("the version", self._run("k8slab --version").split()[-1], wheel.name.split("-")[1])
        if old:
            _expect("a Pod in a lab of the old release", self._python(_LOAD).split()[-1], "Running")
        self._lesson()
        self._run("k8slab demo")
        self._chaos()
        self._grading()

    def try_pages_workflow(self, wheel: Path) -> None:
        """Run the steps of a new course's workflow for GitHub Pages. They need a network, so no test runs them."""
        run(sys.executable, "-m", "k8slab", "course", "new", self._work)
        shutil.copy(wheel, self._work)
        (workflow,) = self._work.glob(".github/workflows/*.yml")
        variables = f"PATH={self._bin}{os.pathsep}{os.environ['PATH']}", f"RUNNER_TEMP={self._work.parent}"
        for step in re.findall(r"- run: (.*)", workflow.read_text(encoding="utf-8")):
            run("env", *variables, "bash", "-ec", step, cwd=self._work)
        _expect("the own lesson in the site", len(list(self._work.parent.glob("site/files/lessons/*my-lesson*"))), 1)

    def _run(self, line: str, *more: str | Path, code: int = 0) -> str:
        program, *words = line.split()
        return run(self._bin / program, *words, *more, cwd=self._work, code=code)

    def _python(self, code: str) -> str:
        return self._run("python -c", f"from k8slab import Lab\n{code}")

    def _lesson(self) -> None:
        self._run("k8slab course release --bundled --out course")
        first = min((self._work / "course/lessons").glob("*.ipynb"))
        self._run("papermill --kernel python3 --cwd", first.parent, first, "lesson.ipynb")
        _expect("running Pods in the first lesson", b"  Running  " in (self._work / "lesson.ipynb").read_bytes(), True)

    def _chaos(self) -> None:
        (self._work / "web.yaml").write_text(self._python(_APPLICATION), encoding="utf-8")
        rows = json.loads(self._run("k8slab chaos -f web.yaml -o json", code=1))["rows"]
        lost = [row["lost"] > 0 for row in rows if row["experiment"] == "delete-pod"]
        _expect("lost requests after the only Pod is deleted", lost, [True])

    def _grading(self) -> None:
        (self._work / "in").mkdir()
        for name, folder in (("blank", self._work / "course"), ("solved", ROOT)):
            shutil.copy(folder / "exercises" / EXERCISE / "exercise.ipynb", self._work / f"in/{name}.ipynb")
        self._run("k8slab grade in --out grades")
        rows = csv.DictReader((self._work / "grades/grades.csv").read_text(encoding="utf-8").splitlines())
        _expect("the grades", [float(row["score"]) / float(row["max_score"]) for row in rows], [0, 1])


def _expect(subject: str, found: object, expected: object) -> None:
    if found != expected:
        raise SystemExit(f"{subject}: expected {expected}, found {found}")
