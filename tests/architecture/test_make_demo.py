"""The installation for `make demo`: the choice of the installer, and which builds may lack the front end."""

import os
import runpy
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize(
    ("version", "skip", "is_built"), [("editable", "1", False), ("editable", "", True), ("standard", "1", True)]
)
def test_only_an_editable_install_can_skip_the_front_end(tmp_path, monkeypatch, version, skip, is_built):
    pytest.importorskip("hatchling")
    monkeypatch.setenv("K8SLAB_SKIP_FRONTEND", skip)
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "frontend").mkdir()
    (tmp_path / "frontend/build.py").write_text("def build(): raise InterruptedError")
    hook = runpy.run_path(str(ROOT / "hatch_build.py"))["CourseHook"](str(tmp_path), {}, None, None, "", "wheel")
    if is_built:
        with pytest.raises(InterruptedError):
            hook.initialize(version, {})
    else:
        hook.initialize(version, {})


@pytest.mark.skipif(os.name == "nt", reason="make needs a POSIX shell")
@pytest.mark.parametrize(
    ("programs", "variables", "expected"),
    [
        (["python"], {}, "python -m pip install"),
        (["python", "uv"], {}, "uv pip install --python"),
        (["python", "uv"], {"UV": ""}, "python -m pip install"),
    ],
)
def test_uv_installs_if_it_is_on_the_path(tmp_path, programs, variables, expected):
    (folder := tmp_path / "bin").mkdir()
    for name in programs:
        (folder / name).write_text(f'#!/bin/sh\necho {name} "$@"\n')
        (folder / name).chmod(0o755)
    command = [ROOT / "tools/install", tmp_path, "--editable", ".[lab]"]
    printed = subprocess.check_output(command, env={"PATH": str(folder), **variables}, text=True)
    assert printed.startswith(expected) and printed.endswith(" --editable .[lab]\n")
