"""Running modules with `python -m MODULE`."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.packages import has_package
from k8slab.programs.plugins.apps.python.request_handling import Place, Placed, is_taken
from k8slab.programs.plugins.apps.web.directory_server import Folder
from k8slab.programs.runtime.filesystem import BINARY, Attributes
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
INPUT = """import sys
names = [word for word in sys.argv[1:] if word[0] != '-' and not word.isdigit()]
text = (open(names[0]) if names else sys.stdin).read()
"""
JSON = """import json
given = sys.argv
indent = int(given[given.index('--indent') + 1]) if '--indent' in given else None if '--compact' in given else 4
try:
    print(json.dumps(json.loads(text), indent=indent, sort_keys='--sort-keys' in given,
          ensure_ascii='--no-ensure-ascii' not in given, separators=None if indent else (',', ':')))
except ValueError as error:
    sys.exit(error)
"""
BASE64 = """import base64
sys.stdout.buffer.write((base64.b64decode if {'-d', '-u'} & set(sys.argv) else base64.encodebytes)(text.encode()))
"""
SCRIPTS = {
    "json.tool": INPUT + JSON, "base64": INPUT + BASE64, "platform": "import platform; print(platform.platform())",
    "uuid": "import uuid; print(uuid.uuid4())",
}  # fmt: skip
"""Standard library modules that are implemented as short scripts."""


def run_module(shell: JobContext, start: Argv, words: Argv) -> int:
    """Run a module with its arguments. `start` is the Python command with its own options."""
    name, *rest = words or [""]
    root = name.replace(".", "/")
    if own := next((each for each in (f"{root}.py", f"{root}/__main__.py") if shell.path(each) in shell.files), None):
        with shell.apart():
            shell.vars["PYTHONPATH"] = f"{shell.cwd}:{shell.vars.get('PYTHONPATH', '')}"
            return python(shell, [*start, own, *rest])
    if name in SCRIPTS:
        return python(shell, [*start, "-c", SCRIPTS[name], *rest])
    if name == "http.server":
        return _serve_files(shell, words, "-u" in start)
    if name == "pip" or (name in ("flask", "gunicorn", "uvicorn") and has_package(shell, name)):
        return shell.command(words)
    if name == "venv":
        return _environment(shell, [word for word in rest if not word.startswith("-")])
    if (top := name.partition(".")[0]) in sys.stdlib_module_names or has_package(shell, top):
        shell.complain(not_simulated(f"k8slab: the Python module {name} is not simulated, so it exits with code 1"))
    else:
        shell.complain(f"/usr/local/bin/{start[0].rpartition('/')[2]}: No module named {name}")
    return 1


ACTIVATE = """# Use it with `source bin/activate`.
deactivate () {{
    PATH="$_OLD_PATH"; export PATH
    unset VIRTUAL_ENV _OLD_PATH
    unset -f deactivate
}}
VIRTUAL_ENV={folder}; export VIRTUAL_ENV
_OLD_PATH="$PATH"
PATH="$VIRTUAL_ENV/bin:$PATH"; export PATH
"""


def _environment(shell: Context, folders: Argv) -> int:
    """Run `python -m venv FOLDER`. The programs are copies, and all environments share the same packages."""
    if not folders:
        missing = "venv: error: the following arguments are required: ENV_DIR"
        shell.complain(f"usage: venv [-h] ENV_DIR [ENV_DIR ...]\n{missing}")
        return 2
    for folder in map(shell.path, folders):
        shell.command(["mkdir", "-p", f"{folder}/bin", f"{folder}/include", f"{folder}/lib"])
        for name in ("python", "python3", "pip", "pip3"):
            shell.store(f"{folder}/bin/{name}", f"{BINARY}{name}\0")
            shell.describe(f"{folder}/bin/{name}", Attributes(0o755))
        shell.store(f"{folder}/bin/activate", ACTIVATE.format(folder=folder))
        shell.store(f"{folder}/pyvenv.cfg", "home = /usr/bin\ninclude-system-site-packages = false\n")
    return 0


def _serve_files(shell: JobContext, words: Argv, unbuffered: bool) -> int:
    options = parse(shell, words, "b:d:p:", {"bind": "b", "directory": "d", "protocol": "p"})
    if not (given := next(iter(options.words), "8000")).isdigit():
        shell.complain(f"server.py: error: argument port: invalid int value: '{given}'")
        return 2
    port, host = int(given), options.get("b") or "0.0.0.0"
    if is_taken(shell, port):
        shell.complain("Traceback (most recent call last):\nOSError: [Errno 98] Address already in use")
        return 1
    if unbuffered or shell.vars.get("PYTHONUNBUFFERED") or at_terminal(shell):
        shell.write(f"Serving HTTP on {host} port {port} (http://{host}:{port}/) ...\n")
    served = Placed(Folder(shell.path(options.get("d") or shell.cwd).rstrip("/")), Place.of(shell, host))
    program = Program(ready_after=0, ports=(port,), memory="14Mi", cpu=1, stop_code=None, server=served)
    shell.emit("serve", program, ["python3", "-m", *words])
    shell.block()
    return 0
