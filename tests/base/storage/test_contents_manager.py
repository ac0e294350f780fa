"""The contents manager's other writes, and the saves that must not count as conflicts."""

import pytest

pytest.importorskip("jupyter_server")

from tests.base.storage import faults
from tests.base.storage.kinds.notebooks import NAME, Server


def names_in(folder):
    return sorted(path.name for path in folder.glob("[!.]*"))


def test_opening_the_other_version_or_renaming_is_no_conflict(tmp_path):
    server = Server(tmp_path)
    server.save_cells("1")
    Server(tmp_path).save_cells("2")
    assert server.first_cell() == "2"
    server.save_cells("3")
    server.rename(NAME, "first.ipynb")
    server.save_cells("4")
    (tmp_path / "first.ipynb").unlink()
    server.rename(NAME, "first.ipynb")
    server.save({"type": "file", "format": "text", "content": "5"}, "first.ipynb")
    assert names_in(tmp_path) == ["first.ipynb"]


def test_a_project_file_keeps_both_versions(tmp_path):
    server, text = Server(tmp_path), {"type": "file", "format": "text"}
    server.save(text | {"content": "first"}, "web.yaml")
    (tmp_path / "web.yaml").write_text("theirs")
    server.save(text | {"content": "我的\n"}, "web.yaml")
    assert [(tmp_path / name).read_bytes() for name in names_in(tmp_path)] == [b"theirs", "我的\n".encode()]


def test_restoring_a_checkpoint_on_a_full_disk_keeps_the_notebook(tmp_path):
    (folder := tmp_path / "disk/work").mkdir(parents=True)
    Server(folder).save_cells("x" * 20_000)
    Server(folder).save_cells("short")
    assert faults.with_free_space(0, folder, lambda: Server(folder).restore_checkpoint("checkpoint", NAME)) == "refused"
    assert Server(folder).first_cell() == "short"
