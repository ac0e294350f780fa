"""The installation for `make demo`: which builds may lack the front end."""

import runpy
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
