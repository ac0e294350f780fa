"""The account, environment and folder of the process that grades on a hub."""

import json
import os
import subprocess
import sys

import pytest

from benchmarks import homework
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.hub.grader_account import ACCOUNT_VARIABLE, FOLDER, process_options
from k8slab.errors import K8sLabError
from tests.classroom.hub import mount_namespace
from tests.classroom.hub.real_hub import ROOT

pytestmark = pytest.mark.skipif(
    sys.platform != "linux" or os.geteuid() != 0 or not mount_namespace.is_possible(),
    reason="needs root on Linux, with mount namespaces",
)

SERVICE = """
import pathlib, subprocess, sys
from k8slab.classroom.hub.grader_account import process_options
subprocess.run([sys.executable, "-P", *sys.argv[1:]], check=True, **process_options(pathlib.Path("class-data")))
"""
REPORT = """
import json, os, tempfile
try:
    service = open(f"/proc/{os.getppid()}/environ").read()
except PermissionError:
    service = ""
print(json.dumps({
    "ids": [*os.getresuid(), *os.getresgid()],
    "groups": os.getgroups(),
    "umask": os.umask(0),
    "folders": [os.getcwd(), os.path.expanduser("~"), tempfile.gettempdir()],
    "has_token": "the-token" in service + str(os.environ),
    "reads_data": os.access("../class-data", os.R_OK),
}))
"""


def as_grader(folder, *arguments):
    """Run Python as a service with root's permissions would start its grader, and return the output."""
    environment = {ACCOUNT_VARIABLE: mount_namespace.ACCOUNT, "JUPYTERHUB_API_TOKEN": "the-token", "PYTHONPATH": ROOT}
    command = [*mount_namespace.command_prefix(folder), sys.executable, "-c", SERVICE, *arguments]
    return subprocess.check_output(command, cwd=folder, env=environment, extra_groups=[0], text=True)


def test_the_grader_has_no_root_no_token_and_a_folder_of_its_own(tmp_path):
    (tmp_path / "class-data").mkdir(mode=0o700)
    found, folder = json.loads(as_grader(tmp_path, "-c", REPORT)), tmp_path / FOLDER
    assert 0 not in found.pop("ids") and folder.stat().st_mode & 0o777 == 0o700
    assert found.pop("folders") == [str(folder), str(folder / "home"), str(folder / "tmp")]
    assert found == {"groups": [], "umask": 0o077, "has_token": False, "reads_data": False}


def test_a_service_without_root_hides_its_token(tmp_path):
    # The first grader, which is not root, takes the place of the service.
    with_token = "import os, sys; os.environ['TOKEN'] = 'the-token'; os.execv(sys.argv[1], sys.argv[1:])"
    found = json.loads(as_grader(tmp_path, "-c", with_token, sys.executable, "-c", SERVICE, "-c", REPORT))
    assert not found["has_token"]


@pytest.mark.skipif(not isolation.shuts_in(), reason="needs Landlock")
def test_the_jail_works_for_the_grader(tmp_path):
    homework.hand_in(tmp_path / "work", 1)
    as_grader(tmp_path, "-m", "k8slab", "grade", tmp_path / "work", "--out", "grades")
    grades = (tmp_path / FOLDER / "grades/grades.json").read_text()
    assert '"isolation": "full"' in grades or '"isolation": "landlock"' in grades


@pytest.mark.parametrize(
    ("account", "message"),
    [("k8slab-typo", "useradd --system"), ("root", "has root's user ID"), ("nobody", "Permission denied.*let that")],
)
def test_an_unusable_account_is_explained(tmp_path, monkeypatch, account, message):
    monkeypatch.setenv(ACCOUNT_VARIABLE, account)
    with pytest.raises(K8sLabError, match=message):
        process_options(tmp_path / "class-data")


def test_a_folder_of_another_account_is_not_taken_over(tmp_path, monkeypatch):
    monkeypatch.setenv(ACCOUNT_VARIABLE, "nobody")
    (tmp_path / FOLDER).mkdir()
    with pytest.raises(K8sLabError, match="move it away"):
        process_options(tmp_path / "class-data")
    assert (tmp_path / FOLDER).stat().st_uid == 0
