"""A trial run of grading: run a learner's notebook in a new process, and collect its answers.

The running kernel may still hold variables from cells that were since changed or deleted. On Linux the new process is
sandboxed as in grading (``k8slab.grader.rehearsal``). It also runs the public checks.
"""

# i18n: results

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.course.lessons.learner_values import LEARNER, learner_here
from k8slab.course.lessons.shell import is_skipped, make_shell, plain_answers
from k8slab.course.structure.content import is_handed_out
from k8slab.errors import K8sLabError

#: The timeout for the whole notebook in seconds, as in grading.
LIMIT = 60
#: The maximum number of files, and of bytes, that are copied from the notebook's folder.
MAX_FILES, MAX_BYTES = 1_000, 64 * 2**20
RESTART = "Choose Kernel > Restart Kernel and Run All Cells, then look at the results of the checks again."


class CannotRehearse(K8sLabError):
    """Raised if there is no saved notebook or no process can be started. The message suggests an alternative."""


class Rehearsed(NamedTuple):
    """The result of a trial run of a notebook: answers, cell errors and the public checks' results."""

    answers: dict[str, Any]
    errors: list[str]
    verdicts: dict[str, tuple[bool, str]]
    hints: dict[str, str] = {}


def session_notebook(namespace: dict[str, Any]) -> Path | None:
    """Return the path of the running notebook as reported by JupyterLab or VS Code, or None if it is unknown."""
    named = (os.environ.get("JPY_SESSION_NAME"), namespace.get("__vsc_ipynb_file__"))
    paths = [Path(one) for one in named if isinstance(one, str) and one]
    return next((path for path in paths if path.suffix == ".ipynb" and path.is_file()), None)


def notebook_path(folder: Path, namespace: dict[str, Any]) -> Path:
    """Return the path of the running notebook, or else of the exercise's own notebook.

    Raises CannotRehearse if neither is found.
    """
    own = folder / "exercise.ipynb"
    path = session_notebook(namespace) or (own if own.is_file() and not is_handed_out(folder) else None)
    if path is not None:
        return path.resolve()
    raise CannotRehearse(f"The saved notebook cannot be found from here. {RESTART}")


def rehearse(notebook: Path, names: Iterable[str], exercise: Path, learner: str = "") -> Rehearsed:
    """Run a saved notebook in a new process, in a copy of its folder, and then run the exercise's checks.

    Raises CannotRehearse if the process cannot run or times out.
    """
    with tempfile.TemporaryDirectory(prefix="k8slab-") as home:
        work, out = Path(home, notebook.parent.name or "notebook"), Path(home, "rehearsed.json")
        public = Path(home, exercise.name)
        is_linux = sys.platform == "linux"
        module = "k8slab.grader.rehearsal" if is_linux else "k8slab.course.lessons.rehearsal"
        command = [sys.executable, "-P", "-m", module, str(work / notebook.name), str(out), str(public), learner]
        try:
            _copy(notebook.parent, work)
            _copy(exercise, public)
            shutil.copyfile(notebook, work / notebook.name)
            env = _environment(home) if is_linux else None
            subprocess.run([*command, *names], cwd=work, env=env, capture_output=True, timeout=LIMIT, check=False)
            return Rehearsed(**json.loads(out.read_text(encoding="utf-8")))
        except subprocess.TimeoutExpired:
            raise CannotRehearse(
                f"The notebook and its checks did not finish within {LIMIT} seconds, the time limit in grading. "
                "Look for a loop that never ends."
            ) from None
        except (OSError, ValueError, TypeError):
            # A browser cannot start processes. For any other failure, a kernel restart shows the cause.
            raise CannotRehearse(f"Your notebook could not be run in a separate process here. {RESTART}") from None


def _environment(home: str) -> dict[str, str]:
    """Return the environment variables that Python needs to import this k8slab, plus the learner's login."""
    installed = [one for one in sys.path if Path(one).name in ("site-packages", "dist-packages")]
    path = [str(Path(__file__).parents[3]), *installed]
    inherited = {name: os.environ[name] for name in ("LANG", "LD_LIBRARY_PATH", "PYTHONHOME") if name in os.environ}
    return inherited | {"HOME": home, "PYTHONPATH": os.pathsep.join(path), LEARNER: learner_here()}


def _copy(source: Path, target: Path) -> None:
    """Copy a folder up to the limits, upper levels first, without notebooks and hidden files."""
    pending, files, room = [(source, target)], MAX_FILES, MAX_BYTES
    for folder, copy in pending:
        copy.mkdir(exist_ok=True)
        for path in sorted(folder.glob("[!.]*")):
            files -= 1
            if files < 0:
                return
            if path.is_dir():
                pending.append((path, copy / path.name))
            elif path.suffix != ".ipynb" and path.is_file() and os.access(path, os.R_OK):
                size = path.stat().st_size
                if size <= room:
                    room -= size
                    shutil.copyfile(path, copy / path.name)


def main(notebook: str, out: str, public: str, learner: str, *names: str) -> None:
    """Run all cells in order, continuing after errors, and write the result as JSON. This runs in the new process."""
    from k8slab.course.lessons import exercise
    from k8slab.lab import Lab

    # The checks run afterwards, on the state that the cells leave behind.
    exercise.REHEARSING = True
    opened = exercise.Exercise(Path(public).name, public, learner)
    cells = json.loads(Path(notebook).read_text(encoding="utf-8-sig"))["cells"]
    shell = make_shell()
    shell.display_pub.publish = lambda *args, **options: None
    # Modules beside the notebook can be imported, as in a kernel.
    sys.path.insert(0, "")
    errors = []
    code = ["" if is_skipped(cell) else cell["source"] for cell in cells if cell["cell_type"] == "code"]
    for number, source in enumerate(code, 1):
        text = source if isinstance(source, str) else "".join(source)
        result = shell.run_cell(text, store_history=True)
        error = result.error_before_exec or result.error_in_exec
        if error is not None:
            errors.append(f"Code cell {number} ended with {type(error).__name__}: {str(error)[:300]}")
    answers, _ = plain_answers(shell.user_ns, names)
    lab = shell.user_ns["lab"] if isinstance(shell.user_ns.get("lab"), Lab) else None
    verdicts, hints = {}, {}
    try:
        for one in opened.judge(answers, lab, replay=lab is None or not lab.cluster.extensions.brought):
            verdicts[one.name] = one.passed, one.reason
            hints[one.name] = one.hint
    except Exception as error:
        errors.append(f"A check ended with {type(error).__name__}: {str(error)[:300]}")
    Path(out).write_text(json.dumps(Rehearsed(answers, errors, verdicts, hints)._asdict()), encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
