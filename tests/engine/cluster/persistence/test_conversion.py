"""`k8slab convert`: a folder of what an earlier release stored."""

from __future__ import annotations

import shutil
from pathlib import Path

from k8slab import Lab
from k8slab.cli import main

STORED = Path(__file__).parent / "stored/13e72d4"


def test_a_folder_is_converted_and_stays(tmp_path, capsys, caplog):
    old, new = tmp_path / "old", tmp_path / "new"
    old.mkdir()
    for name in ("faults", "learners"):
        shutil.copy(STORED / f"{name}.k8slab", old)
    (old / "torn.k8slab").write_text("")
    assert main(["convert", str(old), str(new)]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert lines[0] == f"{old / 'faults.k8slab'} -> {new / 'faults.k8slab'}"
    assert lines[1].startswith(f"{old / 'learners.k8slab'}: not converted: this lab uses the learner's controller")
    assert "is empty" in lines[2]
    caplog.clear()
    assert Lab.load(new / "faults.k8slab").get("configmap/notes").data == {"work": "an hour of it"}
    assert not caplog.text
    assert (old / "faults.k8slab").read_bytes() == (STORED / "faults.k8slab").read_bytes()


def test_learners_code_comes_from_a_file(tmp_path):
    code = tmp_path / "code.py"
    code.write_text(
        "from tests.engine.cluster.persistence.learners import short_names, website\n"
        "controllers, webhooks = [website], {'short.example.com': short_names}\n"
    )
    new = tmp_path / "new.k8slab"
    assert main(["convert", "--code", str(code), str(STORED / "learners.k8slab"), str(new)]) == 0
    assert new.stat().st_size < 200_000


def test_what_cannot_be_converted_says_why(tmp_path, capsys):
    (tmp_path / "there").mkdir()
    for arguments, words in (
        ((tmp_path / "nope", tmp_path / "new"), "does not exist"),
        ((STORED / "fork.k8slab", tmp_path / "there"), "already exists"),
        ((tmp_path / "there", tmp_path / "new"), "has no saved labs"),
    ):
        assert main(["convert", *map(str, arguments)]) == 1
        error = capsys.readouterr().err
        assert words in error and error.count("\n") == 1
