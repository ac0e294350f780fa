"""The files that JupyterLab's kernel keeps for the sandbox."""

import errno
import gzip
import os
import random
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.notebook.sandbox.folder import FILE, PREVIOUS_FILE, FolderSandbox
from k8slab.notebook.sandbox.limits import SandboxError

STORED = Path(__file__).with_name("stored")


@pytest.fixture
def open_sandbox(tmp_path):
    """Return a function that opens the folder's sandbox, as one more kernel does."""
    opened = []

    def start():
        opened.append(sandbox := FolderSandbox(tmp_path))
        sandbox.notice = (sandbox.restore_file(FILE) or sandbox.create())["notice"]
        return sandbox

    yield start
    for sandbox in opened:
        sandbox.close()


def work(sandbox, name):
    """Create a namespace, and save. Return the name of the conflict's file, if there is one."""
    sandbox.lab.kubectl(f"create namespace work-{name}", echo=False)
    return sandbox.save_file(FILE, "")


def works(lab):
    return {one.metadata.name[5:] for one in lab.list("namespaces") if one.metadata.name.startswith("work-")}


def stored(name):
    return gzip.decompress((STORED / f"{name}.k8slab.gz").read_bytes())


@pytest.mark.parametrize("name", ["format-2", "format-3"])
def test_a_stored_sandbox_opens_whole_and_is_saved_again(open_sandbox, tmp_path, name):
    (tmp_path / FILE).write_bytes(stored(name))
    assert work(open_sandbox(), "new") == ""
    sandbox = open_sandbox()
    assert works(sandbox.lab) == {"new"}
    for lab in (sandbox.lab, sandbox._widget("board").branches["earlier"]):
        assert lab.get("namespace/stored")
        file = lab.cluster.kubelets["control-plane-1"].files["/root/tool.zip"]
        assert file.encode(errors="surrogateescape") == random.Random(1).randbytes(2000)


def test_the_second_writer_continues_in_a_file_of_its_own(open_sandbox, tmp_path):
    work(idle := open_sandbox(), "a")
    work(active := open_sandbox(), "b")
    idle.lab.run(5)
    assert idle.save_file(FILE, "") == "sandbox.conflict.k8slab"
    assert (work(active, "c"), work(idle, "d")) == ("", "sandbox.conflict.k8slab")
    assert works(Lab.load(tmp_path / FILE)) == {"a", "b", "c"}
    assert works(Lab.load(tmp_path / "sandbox.conflict.k8slab")) == {"a", "d"}
    idle.restore_file(FILE)
    assert (work(idle, "e"), works(idle.lab)) == ("", {"a", "b", "c", "e"})


def test_a_running_clock_does_not_take_the_file_from_the_learner(open_sandbox):
    work(idle := open_sandbox(), "a")
    active = open_sandbox()
    idle.lab.run(5)
    assert (idle.save_file(FILE, ""), work(active, "b")) == ("", "")


def test_a_change_of_the_editors_text_alone_is_work(open_sandbox):
    work(first := open_sandbox(), "a")
    open_sandbox().save_file(FILE, "kind: Draft")
    assert work(first, "b") == "sandbox.conflict.k8slab"


def test_two_new_sandboxes_in_one_folder_are_both_kept(open_sandbox):
    first, second = open_sandbox(), open_sandbox()
    assert (work(first, "a"), work(second, "b")) == ("", "sandbox.conflict.k8slab")


@pytest.mark.parametrize("damage", [lambda data: b"", lambda data: data[:-500], lambda data: b"\xff" + data])
def test_a_damaged_sandbox_opens_from_its_backup(open_sandbox, tmp_path, damage):
    sandbox = open_sandbox()
    work(sandbox, "a")
    work(sandbox, "b")
    (tmp_path / FILE).write_bytes(damaged := damage((tmp_path / FILE).read_bytes()))
    sandbox = open_sandbox()
    assert works(sandbox.lab) == {"a"}
    assert "its backup is open" in sandbox.notice and "sandbox.damaged.k8slab" in sandbox.notice
    assert (tmp_path / "sandbox.damaged.k8slab").read_bytes() == damaged
    assert (work(sandbox, "c"), open_sandbox().notice) == ("", "")


@pytest.mark.parametrize(("copy_length", "notice"), [(None, "its backup is open"), (-500, "was cut off")])
def test_a_file_that_release_1_0_cut_off_opens(open_sandbox, tmp_path, copy_length, notice):
    (tmp_path / FILE).write_bytes(stored("format-2")[:-500])
    (tmp_path / f".~{FILE}").write_bytes(stored("format-2")[:copy_length])
    sandbox = open_sandbox()
    assert notice in sandbox.notice
    assert sandbox.lab.get("namespace/stored") and sandbox._widget("board").branches["earlier"].now == 1
    assert Lab.load(tmp_path / FILE).get("namespace/stored")


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b'{"kind": "lab", "format": 99}', "newer release"),
        (stored("format-2").replace(b"stored", b"stared"), "damaged"),
    ],
    ids=["newer", "edited"],
)
def test_a_file_that_cannot_be_opened_is_unchanged_until_it_is_set_aside(tmp_path, content, message):
    (tmp_path / FILE).write_bytes(content)
    if message == "newer release":
        (tmp_path / "sandbox.backup.k8slab").write_bytes(stored("format-2"))
    sandbox = FolderSandbox(tmp_path)
    with pytest.raises(SandboxError, match=message):
        sandbox.restore_file(FILE)
    assert sandbox.read_file(FILE).encode() == content
    sandbox.set_file_aside()
    sandbox.create()
    assert work(sandbox, "a") == ""
    sandbox.close()
    assert (tmp_path / "sandbox.damaged.k8slab").read_bytes() == content


@pytest.mark.parametrize("failing_rename", [1, 2, 3, 4, None])
def test_a_swap_that_fails_at_any_step_keeps_both_sandboxes(tmp_path, monkeypatch, failing_rename):
    (tmp_path / FILE).write_bytes(b"current")
    (tmp_path / PREVIOUS_FILE).write_bytes(b"previous")
    renames, replace = [], os.replace

    def rename(source, target):
        renames.append(target)
        if len(renames) == failing_rename:
            raise OSError(errno.ENOSPC, "No space left on device")
        replace(source, target)

    monkeypatch.setattr(os, "replace", rename)
    if failing_rename:
        with pytest.raises(OSError, match="No space"):
            FolderSandbox(tmp_path).swap_files()
        assert {path.read_bytes() for path in tmp_path.glob("sandbox*") if "backup" not in path.name} == {
            b"current",
            b"previous",
        }
    else:
        FolderSandbox(tmp_path).swap_files()
        assert [(tmp_path / name).read_bytes() for name in (FILE, PREVIOUS_FILE)] == [b"previous", b"current"]
