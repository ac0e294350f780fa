"""Runs scripts in the real shells and writes down what they print: `python -m tests.programs.shell.record`.

Needs busybox, dash and bash with the GNU tools. `recordings/scripts.txt` holds the scripts, with a line `---` between
them; a first line such as `#! bash dash` says which shells they are for. They run in an empty directory.
"""

import json
import shutil
import subprocess
import tempfile
from pathlib import Path

FOLDER = Path(__file__).parent / "recordings"
PLACE = Path("/tmp/w")
ENVIRONMENT = {"HOME": "/root", "HOSTNAME": "web-0", "A": "abc"}


def scripts():
    """Each shell with each of its scripts."""
    for block in (FOLDER / "scripts.txt").read_text().split("\n---\n"):
        shells, text = ["ash", "dash", "bash"], block.strip("\n")
        if text.startswith("#! "):
            head, _, text = text.partition("\n")
            shells = head[3:].split()
        yield from ((shell, text) for shell in shells)


def real(shell, script, tools):
    """Exit code and output of the real shell."""
    shutil.rmtree(PLACE, ignore_errors=True)
    PLACE.mkdir()
    program, path = (f"{tools}/sh", tools) if shell == "ash" else (shutil.which(shell), "/usr/bin:/bin")
    done = subprocess.run(
        ["bash" if shell == "bash" else "sh", "-c", script], executable=program, cwd=PLACE, timeout=20, check=False,
        env={**ENVIRONMENT, "PATH": path}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
    )  # fmt: skip
    return [done.returncode, done.stdout.decode()]


def main():
    """Write the recordings anew."""
    with tempfile.TemporaryDirectory() as tools:
        subprocess.run(["busybox", "--install", "-s", tools], check=True)
        found = [[shell, script, *real(shell, script, tools)] for shell, script in scripts()]
    (FOLDER / "shells.json").write_text(json.dumps(found, indent=0, ensure_ascii=False) + "\n")


if __name__ == "__main__":
    main()
