"""The front end falls back when a private member of ipywidgets or JupyterLab is missing or has changed."""

import shutil
import subprocess
from pathlib import Path

import pytest

SCRIPT = Path(__file__).with_name("private_members.cjs")


@pytest.mark.skipif(not shutil.which("node"), reason="Node.js is not installed")
@pytest.mark.skipif(
    not (SCRIPT.parents[2] / "frontend/node_modules/@lumino/coreutils").is_dir(),
    reason="the front end's tools are missing: python frontend/build.py --tools",
)
def test_widgets_render_and_kernels_start_without_private_members() -> None:
    done = subprocess.run(["node", SCRIPT], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
