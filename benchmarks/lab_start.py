"""The start of ``k8slab lab`` on an existing copy of the course, beside plain ``jupyter lab`` in the same run."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, suppress
from http.client import HTTPConnection
from pathlib import Path

import psutil

from benchmarks.measure import Figure, Times, compared, free_port, sized
from k8slab.course.records.progress import Progress

REPEATS = sized(5, 1)
PATIENCE_SECONDS = 900
_PROGRAMS = Path(sys.executable).parent
_OURS, _PLAIN = [_PROGRAMS / "k8slab", "lab"], [_PROGRAMS / "jupyter", "lab", "--allow-root"]


def figures() -> Iterator[Figure]:
    """Start both servers in turn, with a learner's session before each start of ours."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        # The first starts copy the course and compile the modules.
        for command in (_OURS, _PLAIN):
            _start(command, folder)
        pairs = []
        for number in range(REPEATS):
            _finish_lesson(folder / "k8slab-course", number)
            pairs.append((_start(_OURS, folder), _start(_PLAIN, folder)))
    yield from compared("`k8slab lab`: a later start, until the server answers", "plain `jupyter lab`", pairs)


def _finish_lesson(copy: Path, number: int) -> None:
    """Edit a lesson and pass its checks, so that the next start has progress to show."""
    parts = json.loads((copy / ".k8slab/outline.json").read_bytes())["parts"]
    lesson = [one for part in parts for one in part["lessons"]][number]
    Progress(copy).note(lesson["names"][0], lesson["checks"])
    notebook = json.loads((copy / lesson["path"]).read_bytes())
    notebook["cells"].append({"cell_type": "markdown", "id": "note", "metadata": {}, "source": ["My note"]})
    (copy / lesson["path"]).write_text(json.dumps(notebook), encoding="utf-8")


def _start(command: list[Path | str], folder: Path) -> Times:
    return time_start([*command, "--no-browser", f"--port={free_port()}"], folder, os.environ)


def time_start(command: Sequence[Path | str], folder: Path, variables: Mapping[str, str]) -> Times:
    """Return the time until a command's Jupyter server answers a request, and its processes' CPU time until then."""
    names = ("JUPYTER_CONFIG_DIR", "JUPYTER_RUNTIME_DIR", "IPYTHONDIR")
    environment = {**variables, **dict.fromkeys(names, str(folder)), "K8SLAB_LANGUAGE": "en"}
    # An installed package has compiled modules, so a checkout may write them too.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    start = time.perf_counter()
    with (
        (folder / "log").open("w") as log,
        subprocess.Popen(command, cwd=folder, env=environment, stdout=log, stderr=log) as process,
    ):
        try:
            while not any(map(_answers, folder.glob("jpserver-*.json"))):
                if process.poll() is not None or time.perf_counter() - start > PATIENCE_SECONDS:
                    raise RuntimeError((folder / "log").read_text(encoding="utf-8"))
                time.sleep(0.02)
            return Times(time.perf_counter() - start, _cpu_of_tree(psutil.Process(process.pid)))
        finally:
            process.terminate()


def _answers(runtime_file: Path) -> bool:
    """Tell whether the server that wrote a runtime file answers. The file may still be incomplete."""
    with suppress(OSError, ValueError):
        port = json.loads(runtime_file.read_bytes())["port"]
        with closing(HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)) as connection:
            connection.request("GET", "/api")
            return connection.getresponse().status == 200
    return False


def _cpu_of_tree(root: psutil.Process) -> float:
    """Return the CPU time of a process and its descendants, including those that have exited."""
    times = [process.cpu_times() for process in (root, *root.children(recursive=True))]
    return sum(one.user + one.system + one.children_user + one.children_system for one in times)
