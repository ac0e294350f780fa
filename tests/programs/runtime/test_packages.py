"""What is installed in which image."""

import pytest

from k8slab.programs.runtime.packages import commands_of, packages_of
from tests.programs.containers.scenes import Scene, container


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
    from k8slab.programs.runtime.packages import PACKAGES

    names = {name for package in packages_of(image) for name in PACKAGES.get(package, "").split()}
    assert there <= names
    assert not missing & names
    assert "sh" in commands_of(packages_of(image))


def test_an_image_may_say_what_it_has():
    assert packages_of("registry.example.com/shop:v1", ("alpine", "curl")) == ("busybox", "apk", "curl")


@pytest.mark.parametrize(("command", "port"), [("mlflow server", 5000), ("streamlit run a.py --server.port=80", 80)])
def test_an_installed_server_is_stood_in_for_aloud(command, port):
    scene = Scene(container("python:3.12", f"pip install -q mlflow streamlit && {command}"))
    assert scene.log().endswith(f"a placeholder server runs instead of it on port {port}\n")
    assert scene.sh(f"curl -s localhost:{port}/health").endswith("instead of the real program\n")


def test_an_installed_tool_whose_result_is_not_known_fails():
    said = Scene(container("python:3.12", "sleep 999")).sh("pip install -q pytest; pytest; echo $?")
    assert said == "1\nk8slab: pytest is installed, but the lab does not simulate it\n"
