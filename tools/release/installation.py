"""Trials of the built wheels in new virtual environments."""

from __future__ import annotations

import csv
import json
import os
import re
import shutil
import subprocess
import sys
import urllib.request
from pathlib import Path

ROOT = Path(__file__).parents[2]
EXERCISE = "repair-a-manifest"
_SAVE = "lab = Lab(); lab.kubectl('run kept --image=nginx'); lab.run(30); lab.save('old.k8slab')"
_LOAD = "print(Lab.load('old.k8slab').get('pod/kept').status.phase)"
_APPLICATION = """lab = Lab()
lab.kubectl('create deployment web --image=nginx:1.29 --port=80 --dry-run=client -o yaml')
print('---')
lab.kubectl('create service nodeport web --tcp=80 --dry-run=client -o yaml')"""


def _environment() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "JUPYTER"))}


def run(*command: str | Path, cwd: Path = ROOT, code: int = 0) -> str:
    """Run a command that cannot import the checkout, and return its output. Exit if its code is another."""
    done = subprocess.run(command, cwd=cwd, env=_environment(), capture_output=True, text=True, check=False)
    if done.returncode != code:
        raise SystemExit(f"{done.stdout}{done.stderr}\n`{' '.join(map(str, command))}` exited with {done.returncode}")
    return done.stdout


def build(project: Path, target: str, out: Path) -> Path:
    """Build a project's sdist or wheel into a folder, and return the new file."""
    out.mkdir(exist_ok=True)
    before = set(out.iterdir())
    run(sys.executable, "-m", "hatchling", "build", "-t", target, "-d", out, cwd=project)
    (built,) = set(out.iterdir()) - before
    return built


def install_python(folder: Path, version: str = "") -> str:
    """Install conda-forge's newest Python, or one of a version such as `3.11`, and return its path."""
    if not shutil.which("micromamba"):
        raise SystemExit(f"Python {version or 'of the newest version'} comes from conda-forge: install micromamba")
    package = f"python={version}" if version else "python"
    run("micromamba", "create", "-qy", "-p", folder, "--override-channels", "-c", "conda-forge", package)
    return str(folder / "bin/python")


def find_python(folder: Path, version: str) -> str:
    """Return the Python of a version such as `3.11`: that on PATH, or else one that is installed into the folder."""
    found = shutil.which(f"python{version}")
    if found and not subprocess.run([found, "-c", "import ensurepip"], capture_output=True, check=False).returncode:
        return found
    return install_python(folder, version)


class Installation:
    """A new virtual environment, with a working folder beside it."""

    def __init__(self, python: str, folder: Path) -> None:
        run(python, "-m", "venv", folder / "venv")
        self._bin, self._work = folder / "venv/bin", folder / "work"

    def try_release(self, wheel: Path, solutions: Path, old: Path | None = None, is_pinned: bool = False) -> None:
        """Install the wheels, over `old` if given, and do each main job. Exit at the first that fails."""
        shutil.rmtree(self._work, ignore_errors=True)
        self._work.mkdir()
        if old:
            self._run("pip uninstall --yes k8slab k8slab-solutions")
            self._run("pip install", old)
            self._python(_SAVE)
        # Users of pip install without --upgrade, and only those of `make lab` get the repository's constraints.
        pins = ["--constraint", str(ROOT / "constraints.txt")] if is_pinned else []
        self._run("pip install", *pins, f"{wheel}[lab,grading]", solutions)
        _expect("the version", self._run("k8slab --version").split()[-1], wheel.name.split("-")[1])
        if old:
            _expect("a Pod in a lab of the old release", self._python(_LOAD).split()[-1], "Running")
        self._lesson()
        self._run("k8slab demo")
        self._chaos()
        self._grading()
        self._gradebook()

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

    def _gradebook(self) -> None:
        command = [str(self._bin / "k8slab"), "gradebook", "grades", "--no-browser"]
        with subprocess.Popen(command, cwd=self._work, env=_environment(), stdout=subprocess.PIPE, text=True) as server:
            try:
                addresses = (re.search(r"http://127\.0\.0\.1\S+", line) for line in server.stdout or ())
                address = next(filter(None, addresses), None)
                if not address:
                    raise SystemExit("the gradebook did not start")
                with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(address[0], timeout=60) as page:
                    _expect("the graded exercise in the gradebook", EXERCISE.encode() in page.read(), True)
            finally:
                server.terminate()


def _expect(subject: str, found: object, expected: object) -> None:
    if found != expected:
        raise SystemExit(f"{subject}: expected {expected}, found {found}")
