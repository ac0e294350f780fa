"""The terminal reads typed files beside the notebook, and takes and gives files through the browser."""

import pytest

from k8slab import Lab
from k8slab.errors import CommandError
from tests.notebook.terminal.file_server import config_map
from tests.notebook.terminal.terminal_user import User


def test_only_typed_paths_beside_the_notebook_are_read(tmp_path, monkeypatch):
    (tmp_path / "notebooks").mkdir()
    for path in ("notebooks/a.yaml", "elsewhere.yaml"):
        (tmp_path / path).write_bytes(config_map("a"))
    monkeypatch.chdir(tmp_path / "notebooks")
    lab = Lab(workers=1)
    lab.node("control-plane-1").files["/root/.bashrc"] = "alias rm='kubectl apply'; F=a.yaml"
    user = User(lab)
    user.type("k config set-context --current --namespace=kube-public")
    assert user.type("k apply -f a.yaml") == "configmap/a created\n"
    assert lab.get("configmap/a", namespace="kube-public")
    for line in ("rm -f a.yaml", "k apply -f $F", f"k apply -f {tmp_path}/elsewhere.yaml"):
        assert "does not exist" in user.type(line)


def test_an_upload_goes_to_the_current_node_and_directory_and_keeps_the_old_file():
    user = User(Lab(workers=1))
    user.type("ssh worker-1")
    user.type("cd /tmp; echo mine > a.yaml")
    assert "a.yaml.~1~" in user.session.upload("a.yaml", config_map("a").decode().encode("utf-16"))
    assert user.type("k apply -f a.yaml") == "configmap/a created\n"
    assert user.session.read_file("a.yaml.~1~") == b"mine\n"
    for name, data in (("../a", b""), ("..", b""), ("large", bytes(5_000_001))):
        with pytest.raises(CommandError):
            user.session.upload(name, data)
    user.type("exit")
    with pytest.raises(CommandError, match="does not exist on control-plane-1"):
        user.session.read_file("/tmp/a.yaml")
