"""Our contents manager and Jupyter's own get the same requests, and must leave the same files."""

import base64
import errno
import json
import os
import tempfile
from contextlib import chdir, contextmanager
from pathlib import Path

import pytest

pytest.importorskip("jupyter_server")

from jupyter_server.services.contents.largefilemanager import AsyncLargeFileManager
from tornado.web import HTTPError

from tests.base.storage.kinds.notebooks import NAME, Server

FILE, NOBODY = Path(NAME), 65534


def content(text):
    return json.dumps({"cells": [], "metadata": {"text": text}, "nbformat": 4, "nbformat_minor": 5})


def save(server, text="new", name=NAME):
    server.save({"type": "file", "format": "text", "content": content(text)}, name)


def upload(server, *chunks):
    for chunk in chunks:
        data = base64.b64encode(f"chunk {chunk};".encode()).decode()
        server.save({"type": "file", "format": "base64", "content": data, "chunk": chunk}, NAME)


def link_to(*names):
    FILE.rename(names[-1])
    for link, target in zip((NAME, *names), names, strict=False):
        Path(link).symlink_to(target)


def set_attribute():
    try:
        os.setxattr(FILE, "user.course", b"week 3")
    except OSError:
        pytest.skip("needs a file system with extended attributes")


def give_away(owner, group):
    if os.getuid():
        pytest.skip("needs root, to create another user's file")
    os.seteuid(0)
    os.chown(FILE, owner, group)
    FILE.chmod(0o666)
    os.seteuid(NOBODY)


#: What happens to an ordinary file before the server starts.
STATES = {
    "plain": lambda: None,
    "missing": FILE.unlink,
    "private": lambda: FILE.chmod(0o600),
    "executable": lambda: FILE.chmod(0o755),
    "read-only": lambda: FILE.chmod(0o444),
    "read-only folder": lambda: Path().chmod(0o555),
    "link": lambda: link_to("target"),
    "two links": lambda: link_to("middle", "target"),
    "dangling link": lambda: (link_to("target"), os.remove("target")),
    "hard link": lambda: os.link(FILE, "target"),
    "attribute": set_attribute,
    "other owner": lambda: give_away(1, 1),
    "other group": lambda: give_away(NOBODY, 1),
}


def change_after_each_save(server):
    server.manager.register_post_save_hook(lambda os_path, **_: Path(os_path).write_text(content("formatted")))


STEPS = {
    "open": lambda server: server.get(NAME),
    "save": save,
    "save-notebook": lambda server: server.save({"type": "notebook", "content": json.loads(content("商"))}, NAME),
    "save-target": lambda server: save(server, "other", "target"),
    "upload": lambda server: upload(server, 1, 2, -1),
    "begin-upload": lambda server: upload(server, 1, 2),
    "delete": lambda server: server.delete(NAME),
    "rename": lambda server: server.rename(NAME, "renamed"),
    "rename-target": lambda server: server.rename("target", NAME),
    "copy": lambda server: server.copy(NAME, "copy.ipynb"),
    "checkpoint": lambda server: server.create_checkpoint(NAME),
    "restore": lambda server: server.restore_checkpoint("checkpoint", NAME),
    "hook": change_after_each_save,
}
JOURNEYS = (
    "open save-notebook save copy",
    "open upload upload save",
    "begin-upload upload",
    "open delete save",
    "open rename save",
    "open save-target save delete rename-target save-notebook",
    "checkpoint save restore save-notebook",
    "hook save save-notebook upload",
)


@contextmanager
def as_ordinary_user(monkeypatch):
    """Give up root's rights for a moment, because permissions do not apply to root."""
    user, access = os.geteuid(), os.access
    with monkeypatch.context() as patch:
        patch.setattr(os, "access", lambda path, mode, **_: access(path, mode, effective_ids=True))
        os.seteuid(user or NOBODY)
        try:
            yield
        finally:
            os.seteuid(user)


def describe(path):
    if path.is_symlink():
        return os.readlink(path)
    found = path.stat()
    data = path.read_bytes() if path.is_file() else None
    return data, oct(found.st_mode), found.st_uid, found.st_gid, found.st_nlink, os.listxattr(path)


def outcome(manager, state, journey):
    """Return the steps that failed, and all files afterwards."""
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        FILE.write_text(content("old"))
        STATES[state]()
        server, failed = Server(folder, manager), []
        for step in journey.split():
            try:
                STEPS[step](server)
            except (HTTPError, OSError) as error:
                failed.append((step, getattr(error, "status_code", 500)))
        return failed, {str(path): describe(path) for path in Path().rglob("*")}


@pytest.fixture(scope="module")
def _imported():
    """Load all modules and schemas, which an ordinary user may be unable to read."""
    for journey in JOURNEYS:
        assert outcome(None, "plain", journey)[0] == []


@pytest.mark.usefixtures("_imported")
@pytest.mark.parametrize("journey", JOURNEYS)
@pytest.mark.parametrize("state", STATES)
def test_both_managers_leave_the_same_files(state, journey, monkeypatch):
    monkeypatch.chdir("/")
    with as_ordinary_user(monkeypatch):
        ours, theirs = outcome(None, state, journey), outcome(AsyncLargeFileManager, state, journey)
    assert ours == theirs


@pytest.mark.parametrize("journey", JOURNEYS)
def test_a_bind_mount_is_written_in_place(journey, monkeypatch):
    def refuse(source, target):
        if os.path.exists(target):
            raise OSError(errno.EBUSY, os.strerror(errno.EBUSY))
        os.rename(source, target)

    monkeypatch.setattr(os, "replace", refuse)
    assert outcome(None, "plain", journey) == outcome(AsyncLargeFileManager, "plain", journey)


@pytest.mark.parametrize("state", ["plain", "link"])
def test_only_ours_keeps_the_earlier_file_if_an_upload_breaks_off(state):
    name = NAME if state == "plain" else "target"
    assert outcome(None, state, "begin-upload")[1][name][0] == content("old").encode()
    assert outcome(AsyncLargeFileManager, state, "begin-upload")[1][name][0] == b"chunk 1;chunk 2;"
