"""A hub starts no server in a home folder that other accounts can read."""

import os
import shutil
import struct
import subprocess
import sys

import pytest

from k8slab.classroom.hub.permissions import require_private, require_private_server
from k8slab.errors import K8sLabError
from k8slab.kernel import hub
from tests.classroom.hub import mount_namespace
from tests.classroom.hub.real_hub import COURSE

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="a hub needs Linux")


@pytest.fixture
def home(tmp_path, monkeypatch):
    (home := tmp_path / "home").mkdir(0o700)
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.delenv("JUPYTER_IMAGE_SPEC", raising=False)
    monkeypatch.chdir(home)
    return home


@pytest.mark.parametrize("mode", [0o755, 0o711, 0o704])
def test_the_servers_command_refuses_before_it_writes_the_course(home, mode, monkeypatch):
    home.chmod(mode)
    monkeypatch.setattr(hub, "prepare", lambda *_: pytest.fail("the course was written"))
    with pytest.raises(SystemExit, match=f"run `chmod 700 {home}`"):
        hub.main()


def test_a_root_folder_counts_only_outside_the_home_folder(home, tmp_path):
    for folder in (home / "notebooks", tmp_path / "notebooks"):
        folder.mkdir()
        folder.chmod(0o755)
    require_private_server(home / "notebooks")
    require_private_server(home.parents[-1])
    with pytest.raises(K8sLabError, match=f"chmod 700 {tmp_path}/notebooks"):
        require_private_server(tmp_path / "notebooks")


def test_a_server_in_a_container_of_its_own_has_no_neighbours(home, monkeypatch):
    home.chmod(0o777)
    monkeypatch.setenv("JUPYTER_IMAGE_SPEC", "notebook:1")
    require_private_server(home)


def test_an_acl_that_names_another_account_opens_a_folder(home):
    # The tags are those of the owner, a named user, the group, the mask and all others in linux/posix_acl.h.
    entries = (0x01, 7, -1), (0x02, 5, 12345), (0x04, 0, -1), (0x10, 5, -1), (0x20, 0, -1)
    acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *one) for one in entries)
    try:
        os.setxattr(home, "system.posix_acl_access", acl)
    except OSError:
        pytest.skip("the file system has no ACLs")
    with pytest.raises(K8sLabError):
        require_private(home)
    home.chmod(0o700)
    require_private(home)


ACCOUNTS = """
import asyncio, os, subprocess, sys
from types import SimpleNamespace
from jupyterhub.spawner import LocalProcessSpawner
from k8slab.classroom.hub.authenticator import LocalAccounts
from k8slab.classroom.hub.lti_authenticator import LtiAccounts

def start(authenticator, login, mode=0):
    if mode:
        os.chmod(f"{sys.argv[1]}/home/{login}", mode)
    try:
        asyncio.run(authenticator.pre_spawn_start(SimpleNamespace(name=login), LocalProcessSpawner()))
        print("starts")
    except Exception as error:
        print("refused" if f"chmod 700 {sys.argv[1]}/home/{login}" in error.jupyterhub_message else error)

local = LocalAccounts(add_user_cmd=["/usr/sbin/useradd", "-mU", "-K", "UMASK=022"])
lti = LtiAccounts(course=sys.argv[1] + "/course")
local.add_system_user(SimpleNamespace(name="learner1"))
start(local, "learner1")
start(local, "learner1", 0o755)
start(local, "learner1", 0o750)
subprocess.run(["/usr/sbin/useradd", "-m", "--gid", "learner1", "learner2"], check=True)
start(local, "learner1")
start(local, "learner2", 0o750)
start(lti, "lti-" + "a" * 26)
start(lti, "lti-" + "a" * 26, 0o755)
"""


def test_the_hub_creates_private_homes_and_tells_a_learner_why_an_open_one_gets_no_server(tmp_path):
    pytest.importorskip("ltiauthenticator")
    if os.geteuid() != 0 or not shutil.which("/usr/sbin/useradd") or not mount_namespace.is_possible():
        pytest.skip("needs root, useradd and a mount namespace, to create accounts")
    (tmp_path / "course").mkdir()
    (tmp_path / "course/course.yaml").write_text(COURSE)
    command = [*mount_namespace.with_private_accounts(tmp_path), sys.executable, "-c", ACCOUNTS, tmp_path]
    answers = subprocess.check_output(command, text=True, cwd=tmp_path).splitlines()
    assert answers == ["starts", "refused", "starts", "refused", "refused", "starts", "refused"]
