"""`make windows`: run the course and some commands on Linux and in Python for Windows under Wine, and compare.

Usage: python -m tests.windows [NAME ...], with names of lessons, exercises and the functions in `commands.py`.
"""

import difflib
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

from tests.windows.transcript import NAMES, ROOT

FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "k8slab", "windows")
FONTS = "/usr/share/fonts/truetype/dejavu"
WINE = {
    "WINEPREFIX": str(FOLDER / "prefix"),
    "WINEDEBUG": "-all",
    "WINEDLLOVERRIDES": "mscoree=;mshtml=",  # without this, Wine offers to download .NET and a browser engine
    "PYTHONPATH": f"Z:{ROOT}",
    "PYTHONDONTWRITEBYTECODE": "",
}


def transcripts(python, environment, names):
    """Yield the lines of each name's transcript. All of them come from one process, because Wine starts slowly."""
    command = [*python, "-m", "tests.windows.transcript", *names]
    # Python under Wine does not start if its standard error is a file.
    pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    # IPython under Wine would warn that it does not belong to an activated virtual environment.
    inherited = {name: value for name, value in os.environ.items() if name != "VIRTUAL_ENV"}
    with subprocess.Popen(command, cwd=ROOT, env=inherited | environment, **pipes) as process:
        for line in process.stdout:
            if line.startswith(b'{"lines": '):
                yield json.loads(line)
            else:
                print(f"{Path(python[0]).name}: {line.decode(errors='replace').rstrip()}", flush=True)
    if process.returncode:
        sys.exit(f"{python[0]} exited with code {process.returncode}.")


def main(names):
    if unknown := [name for name in names if name not in NAMES]:
        sys.exit(f"Unknown names: {', '.join(unknown)}. Choose from: {', '.join(NAMES)}")
    if subprocess.run([ROOT / "tests/windows/install", sys.executable, FOLDER], check=False).returncode:
        sys.exit("Wine or Python for Windows could not be installed.")
    # Wine has none of the fonts of Windows, and a video needs one.
    shutil.copytree(FONTS, FOLDER / "prefix/drive_c/windows/Fonts", dirs_exist_ok=True)
    linux = transcripts([sys.executable], {}, names)
    windows = transcripts(["wine", FOLDER / "python/python.exe"], WINE, names)
    equal = 0
    for name, expected, found in zip(names, linux, windows, strict=True):
        problems = list(difflib.unified_diff(expected["lines"], found["lines"], "Linux", "Windows", n=1, lineterm=""))
        # The same exception on both platforms is no success.
        problems += [f"exception on Linux: {error}" for error in expected["errors"]]
        problems += [f"exception on Windows: {error}" for error in found["errors"]]
        equal += not problems
        print(f"{'DIFFERS' if problems else 'equal':7}  {name} ({len(found['lines'])} lines)", flush=True)
        for line in problems:
            print(f"    {line}", flush=True)
    print(f"{equal} of {len(names)} are equal.")
    return equal != len(names)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or NAMES))
