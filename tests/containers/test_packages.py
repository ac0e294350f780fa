"""What is installed in which image."""

from importlib import import_module

import pytest

from k8slab.runtime.command_table import PROGRAMS
from k8slab.runtime.lazy_command import Later
from k8slab.runtime.packages import commands_of, packages_of
from k8slab.shell.builtin.table import COMMANDS
from tests.containers.scenes import Scene, container


@pytest.mark.parametrize(
    ("image", "there", "missing"),
    [
        ("busybox", {"wget", "nslookup", "vi", "ps", "sh"}, {"bash", "curl", "apt-get"}),
        ("nginx", {"bash", "curl", "sh", "ls"}, {"ps", "wget", "ping", "vi", "apk"}),
        ("docker.io/library/nginx:1.27-alpine", {"curl", "wget", "ps", "sh"}, {"bash", "apt-get"}),
        ("curlimages/curl:8.8.0", {"curl", "sh"}, {"bash"}),
        ("postgres:15-alpine", {"bash", "apk"}, {"apt-get"}),
        ("python:3.12-slim", {"bash"}, {"curl", "ps"}),
        ("python:3.12", {"bash", "curl", "ps"}, {"apk"}),
    ],
)
def test_images_have_their_own_tools(image, there, missing):
    from k8slab.runtime.packages import PACKAGES

    names = {name for package in packages_of(image) for name in PACKAGES.get(package, "").split()}
    assert there <= names
    assert not missing & names
    assert "sh" in commands_of(packages_of(image))


def test_an_image_may_say_what_it_has():
    assert packages_of("registry.example.com/shop:v1", ("alpine", "curl")) == ("busybox", "apk", "curl")


def test_every_command_is_there():
    from k8slab.shell.builtin.table import BUILTINS, COMMANDS

    for name, command in {**COMMANDS, **BUILTINS}.items():
        assert callable(getattr(command, "command", command)), name


def test_every_command_leads_to_a_function():
    """Commands are read from their modules when somebody runs them."""
    tables = [COMMANDS, *PROGRAMS.values()]
    later = {name: each for table in tables for name, each in table.items() if isinstance(each, Later)}
    lost = [name for name, each in later.items() if not hasattr(import_module(each.module), each.function)]
    assert len(later) > 100
    assert lost == []


@pytest.mark.parametrize(("command", "port"), [("mlflow server", 5000), ("streamlit run a.py --server.port=80", 80)])
def test_an_installed_server_is_stood_in_for_aloud(command, port):
    scene = Scene(container("python:3.12", f"pip install -q mlflow streamlit && {command}"))
    assert scene.log().endswith(f"a plain server stands in for it on port {port}\n")
    assert scene.sh(f"curl -s localhost:{port}/health").endswith("in place of the real program\n")


def test_an_installed_tool_whose_result_is_not_known_fails():
    said = Scene(container("python:3.12", "sleep 999")).sh("pip install -q pytest; pytest; echo $?")
    assert said == "1\nk8slab: pytest is installed, but the lab does not simulate it\n"
