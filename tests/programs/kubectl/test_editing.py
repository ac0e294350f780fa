"""`kubectl edit` with a program as the editor, which `KUBE_EDITOR` names."""

from __future__ import annotations

import shlex
import sys

import pytest

from k8slab.notebook.terminal.editor import VARIABLE, Editor, EditorError, of_environment

MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata: {colour: red}\n"


def replacing(old: str, new: str) -> Editor:
    """An editor that changes a word."""
    script = "import pathlib, sys; p = pathlib.Path(sys.argv[3]); p.write_text(p.read_text().replace(*sys.argv[1:3]))"
    return Editor(shlex.join([sys.executable, "-c", script, old, new]))


@pytest.fixture
def edit(kubectl, session):
    kubectl("apply -f -", MAP % "a" + "---\n" + MAP % "b")

    def call(command, old, new, stdin=""):
        session.editor = replacing(old, new)
        return kubectl(command, stdin)

    return call


def test_what_was_changed_is_patched(edit, kubectl):
    done = edit("edit cm a --output-patch", "colour: red", "colour: blue")
    assert done.stdout == 'Patch: {"data":{"colour":"blue"}}\nconfigmap/a edited\n'
    assert kubectl("get cm a -o jsonpath={.data.colour}").stdout == "blue"
    assert edit("edit cm/a cm/b", "colour: red", "colour: blue").stdout == "configmap/a skipped\nconfigmap/b edited\n"


def test_nothing_changed(edit):
    done = edit("edit cm a", "green", "blue")
    assert (done.stdout, done.stderr, done.exit_code) == ("", "Edit cancelled, no changes made.\n", 0)


@pytest.mark.parametrize(
    ("old", "new"),
    [("colour: red", "colour: [1]"), ("\ndata:", "\ndat:"), ("data:", "data: ["), ("metadata:", "metadata: 3 #")],
)
def test_what_the_server_refuses_is_kept(edit, old, new, tmp_path, monkeypatch):
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    lines = edit("edit cm a", old, new).stderr.splitlines()
    assert lines[0] == 'error: configmaps "a" is invalid'
    assert lines[-1] == "error: Edit cancelled, no valid changes were saved."
    [kept] = tmp_path.iterdir()
    assert new in kept.read_text() and f'"{kept}"' in lines[-2]


def test_names_stay(edit):
    done = edit("edit cm a", "name: a", "name: c")
    assert done.stderr.endswith("error: At least one of apiVersion, kind and name was changed\n")


def test_before_creation(edit):
    assert edit("create -f - --edit", "red", "blue", MAP % "c").stdout == "configmap/c created\n"
    assert edit("create -f - --edit", "green", "blue", MAP % "d").stderr == "Edit cancelled, no changes made.\n"
    done = edit("apply edit-last-applied cm a", "red", "blue")
    assert done.stdout == "configmap/a edited\n"


def test_the_environment_names_the_program(monkeypatch):
    monkeypatch.delenv(VARIABLE, raising=False)
    assert of_environment() is None
    monkeypatch.setenv(VARIABLE, "/nosuch --wait")
    editor = of_environment()
    assert editor is not None
    with pytest.raises(EditorError, match='there was a problem with the editor "/nosuch --wait"'):
        editor.changed("text", ".yaml")
