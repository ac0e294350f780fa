"""`k8slab serve` and `lab.serve()`."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from k8slab import Lab
from k8slab.cli import main
from k8slab.engine.serve.server import ServeError
from tests.engine.serve.conftest import until


def test_the_command_serves_until_it_is_told_to_end(tmp_path: Path) -> None:
    file = tmp_path / "kubeconfig"
    command = [sys.executable, "-m", "k8slab.cli", "serve", "--port", "0", "--workers", "1", "--kubeconfig", str(file)]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=os.environ | {"PYTHONUNBUFFERED": "1"})
    try:
        text = ""
        while "Ctrl-C" not in text:
            line = process.stdout.readline()
            assert line, "the command has ended"
            text += line
        url = re.search(r"https://127\.0\.0\.1:\d+", text).group()
        assert f"export KUBECONFIG={file}" in text
        assert yaml.safe_load(file.read_text())["clusters"][0]["cluster"]["server"] == url
        process.send_signal(signal.SIGTERM)
        assert process.wait() == 0
    finally:
        process.kill()


@pytest.mark.parametrize(
    ("arguments", "words"),
    [(["--bind", "0.0.0.0"], "--expose"), (["--speed", "0"], "positive"), (["--bind", "x"], "'x'")],
)
def test_mistakes_are_one_line(capsys: pytest.CaptureFixture[str], arguments: list[str], words: str) -> None:
    assert main(["serve", "--port", "0", *arguments]) == 1
    said = capsys.readouterr().err
    assert said.startswith("error: ")
    assert words in said
    assert len(said.splitlines()) == 1


def test_a_lab_serves_in_the_background() -> None:
    lab = Lab(workers=1)
    server = lab.serve(speed=20)
    try:
        assert server.url == f"https://127.0.0.1:{server.port}"
        assert server.kubeconfig.exists()
        before = lab.now
        until(lambda: lab.now > before)
        fork = lab.fork()
        assert fork.now >= before
        again = lab.serve()
        assert again is not server
        assert not server.kubeconfig.exists()
        again.stop()
        again.stop()
    finally:
        server.stop()


@pytest.mark.parametrize("text", ["clusters: [{name: k8slab}, {name: production}]\n", "notes\n", "a: [\n"])
def test_only_a_labs_kubeconfig_is_replaced(tmp_path: Path, text: str) -> None:
    lab, own, other = Lab(workers=0), tmp_path / "own", tmp_path / "other"
    other.write_text(text)
    with pytest.raises(ServeError, match="would be lost"):
        lab.serve(kubeconfig=other).stop()
    assert other.read_text() == text
    own.write_text("clusters: [{name: k8slab}]\n")
    with lab.serve(kubeconfig=own) as server:
        assert server.url in own.read_text()
