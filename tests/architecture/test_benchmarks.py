"""The runner of the benchmarks finds every module, and fails for one that does not work."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
HEAD = "from benchmarks.measure import Figure, sized\ndef figures():\n    "


@pytest.fixture
def run(tmp_path):
    """Return a function that runs the runner with other benchmarks, given as the bodies of their `figures`."""
    (folder := tmp_path / "benchmarks").mkdir()
    for name in ("__init__.py", "__main__.py", "measure.py"):
        shutil.copy(ROOT / "benchmarks" / name, folder)

    def run(*arguments, **bodies):
        for name, body in bodies.items():
            (folder / f"{name}.py").write_text(HEAD + body)
        command = [sys.executable, "-m", "benchmarks", *arguments]
        environment = {name: value for name, value in os.environ.items() if not name.startswith("K8SLAB_BENCH")}
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)

    return run


def test_a_new_module_runs_with_its_smallest_input(run):
    body = "return [Figure('size', sized(1000, 2), 'Pods')]"
    done = run("--smallest", new=body, newer=body)
    assert done.returncode == 0 and done.stdout.count("| size | 2 Pods |") == 2
    assert "| size | 1,000 Pods |" in run("new").stdout


def test_each_broken_module_is_named_and_the_others_still_run(run):
    broken = {"crash": "raise OSError", "empty": "return []", "nan": "return [Figure('time', float('nan'), 's')]"}
    done = run("--smallest", **broken, works="return [Figure('last', 1, 's')]")
    assert done.returncode == 1 and "| last | 1 s |" in done.stdout
    assert done.stderr.endswith("these benchmarks failed: crash, empty, nan\n")
