"""The papermill engine ``k8slab``: cells run in a jailed worker instead of a Jupyter kernel.

The executed notebook is only for reading; no score is ever taken from it.
"""

from __future__ import annotations

import contextlib
import logging
import os
import select
import socket
from pathlib import Path
from typing import IO, Any

from nbformat import NotebookNode, from_dict

from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.jail.meter import Allowance
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.run_cache import Player
from k8slab.classroom.grader.workers.session import Session
from k8slab.course.exercises import stored_files
from k8slab.course.exercises.shell import is_skipped
from k8slab.errors import K8sLabError

#: Seconds of CPU time for a whole notebook, unless ``--execution-timeout`` is given.
TIMEOUT = 300
#: Limits for the copy of the notebook's folder.
MAX_FILES, MAX_BYTES = 1_000, 64 * 2**20
#: papermill's command has no flag for an engine, so this variable takes the place of `--trust`.
TRUST_VARIABLE = "K8SLAB_TRUST"

logger = logging.getLogger("papermill")


def __getattr__(name: str) -> type:
    """Create `LabEngine` on first use.

    Importing papermill loads this entry point, so the module must be complete before it imports papermill.
    """
    if name != "LabEngine":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from papermill.engines import Engine

    engine: type = globals().setdefault(name, type(name, (_CellRunner, Engine), {"__module__": __name__}))
    return engine


class _CellRunner:
    """The part of `LabEngine` that runs a notebook's cells through a Session."""

    @classmethod
    def execute_managed_notebook(
        cls,
        nb_man: Any,
        kernel_name: str,
        session: Session | Player | None = None,
        input_path: Any = None,
        execution_timeout: float | None = None,
        log_output: bool = False,
        stdout_file: IO[str] | None = None,
        stderr_file: IO[str] | None = None,
        **_: Any,
    ) -> None:
        """Run the code cells, except those with the tag ``skip-execution``.

        ``session`` is the grader's worker, in which a cell that fails does not stop the others. Without one, a worker
        starts in a copy of the notebook's folder, and errors and the other arguments are handled as in papermill.
        """
        cells = [(number, cell) for number, cell in enumerate(nb_man.nb.cells, 1) if cell.cell_type == "code"]
        cells = [(number, cell) for number, cell in cells if cell.source.strip() and not is_skipped(cell)]
        # The stored files must exist before any cell reads them, wherever their cell is.
        cells.sort(key=lambda one: not stored_files.is_cell(one[1].source))
        if session is not None:
            for number, cell in cells:
                nb_man.cell_start(cell, number - 1)
                answer = session.run(number, cell.source)
                _complete(nb_man, number, cell, answer["outputs"], number, has_failed=answer["status"] != "ok")
            return
        seconds = execution_timeout if execution_timeout and execution_timeout > 0 else None
        total = seconds * len(cells) if seconds else TIMEOUT
        with Template() as template, contextlib.closing(Session(template, total, is_rich=True)) as own:
            if own.tier == isolation.TIERS[-1] and os.environ.get(TRUST_VARIABLE) != "1":
                raise K8sLabError(
                    "this machine cannot isolate the notebook, which needs Linux with Landlock. It would run with your "
                    f"permissions. If you trust it, set the environment variable {TRUST_VARIABLE}=1"
                )
            if folder := _folder(input_path):
                _provide(own, folder)
            for count, (number, cell) in enumerate(cells, 1):
                nb_man.cell_start(cell, number - 1)
                answer = own.run(number, cell.source, _Deadline(seconds) if seconds else None)
                status, outputs = answer["status"], answer["outputs"]
                for output in outputs:
                    _log(output, log_output, {"stdout": stdout_file, "stderr": stderr_file})
                if seconds and status == "timeout":
                    message = f"The cell did not finish within {seconds:g} seconds (--execution-timeout)."
                    error = {"output_type": "error", "ename": "CellTimeoutError", "evalue": message}
                    printed = [output for output in outputs if output["output_type"] != "error"]
                    outputs = [*printed, {**error, "traceback": [message]}]
                is_expected = status == "error" and "raises-exception" in cell.metadata.get("tags", ())
                has_failed = status != "ok" and not is_expected
                _complete(nb_man, number, cell, outputs, count, has_failed=has_failed)
                if has_failed:
                    break


class _Deadline(Allowance):
    """A limit in wall-clock seconds, which is how papermill measures a cell."""

    def wait(self, channel: socket.socket, pid: int, share: float = 1.0) -> bool:
        return bool(select.select([channel], [], [], self.cpu)[0])


def _complete(
    nb_man: Any, number: int, cell: NotebookNode, outputs: list[dict[str, Any]], count: int, *, has_failed: bool
) -> None:
    cell.outputs = [from_dict(output) for output in outputs]
    cell.execution_count = count
    for output in cell.outputs:
        if output.output_type == "execute_result":
            output.execution_count = count
    if has_failed:
        nb_man.cell_exception(cell, number - 1)
    nb_man.cell_complete(cell, number - 1)


def _log(output: dict[str, Any], log_output: bool, files: dict[str, IO[str] | None]) -> None:
    stream = output.get("name", "")
    text = "".join(output.get("text") or output.get("data", {}).get("text/plain", ""))
    if log_output and text:
        (logger.warning if stream == "stderr" else logger.info)(text)
    if file := files.get(stream):
        file.write(text)
        file.flush()


def _folder(input_path: Any) -> Path | None:
    """Return the folder that ``--cwd`` names, or else the folder of a local notebook."""
    from papermill.iorw import LocalHandler, papermill_io

    handler = papermill_io.get_handler(input_path) if isinstance(input_path, str) else None
    if not isinstance(handler, LocalHandler):
        return None
    # The handler stores the directory in which papermill was started, and returns it only when a new one is set.
    started = handler.cwd(None)
    handler.cwd(started)
    return Path.cwd() if started and Path(started) != Path.cwd() else Path(input_path).resolve().parent


def _provide(session: Session, folder: Path) -> None:
    """Copy a folder into the worker's home, upper levels first, without hidden files and symbolic links."""
    pending, files, room = [folder], MAX_FILES, MAX_BYTES
    for parent in pending:
        for path in sorted(parent.glob("[!.]*")):
            files -= 1
            if files < 0:
                logger.warning(f"The notebook sees only the first {MAX_FILES:,} files of {folder}.")
                return
            if path.is_symlink() or not os.access(path, os.R_OK):
                logger.warning(f"The notebook does not see {path}: it is a symbolic link or unreadable.")
            elif path.is_dir():
                pending.append(path)
            elif path.is_file() and path.stat().st_size > room:
                logger.warning(f"The notebook does not see {path}: the limit is {MAX_BYTES >> 20} MiB in total.")
            elif path.is_file():
                room -= path.stat().st_size
                session.provide(path.relative_to(folder).as_posix(), path.read_bytes())
