"""Runs in Pyodide (`inside.mjs`): does what learners do first, and writes down which modules were asked for."""

import contextlib
import io
import json
import os
import sys
import warnings
from pathlib import Path

#: Some are not in `sys.modules` afterwards: a package may do without a part that cannot be imported.
asked: set[str] = set()
sys.addaudithook(lambda event, about: asked.add(about[0]) if event == "import" else None)
# Importing pyodide_kernel causes this warning, which an instructor who builds a site cannot act on.
warnings.filterwarnings("ignore", "Parsing dates involving")

import piplite.piplite  # noqa: E402, F401  (as each kernel does that starts)
import pyodide_kernel  # noqa: E402
from k8slab_profile import ahead  # noqa: E402

LESSONS = ("01-first-cluster.ipynb", "02-orchestration.ipynb", "04-pods.ipynb")
#: A mistake is explained, a name is completed, and a question is asked about it.
MISTAKES = ("kubectl get nothing", "1 / 0")


def go() -> None:
    """Start as a kernel does, do the first lessons, and make mistakes."""
    shell = pyodide_kernel.ipython_shell
    ahead.start()
    shell.send_comm = lambda *_: None
    pyodide_kernel.kernel_instance._parent_header = {}  # the page sets it before each cell
    os.chdir("/course/lessons")
    for lesson in LESSONS:
        for cell in json.loads(Path(lesson).read_text(encoding="utf-8"))["cells"]:
            if cell["cell_type"] == "code":
                shell.run_cell("".join(cell["source"])).raise_error()
    for mistake in MISTAKES:
        shell.run_cell(mistake)
    pyodide_kernel.kernel_instance.complete("lab.ku", 6)
    pyodide_kernel.kernel_instance.inspect("lab.kubectl", 8, 0)


sys.stdout, sys.stderr = sys.__stdout__, sys.__stderr__  # of the kernel's own nobody hears
with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
    go()
Path("/out/used.json").write_text(json.dumps(sorted(asked | set(sys.modules))))
