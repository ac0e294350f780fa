"""Charts in `.` and `..`, which exist both on the node and on the user's computer."""

from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.command_line import run_script
from tests.notebook.terminal.terminal_user import User


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.node("control-plane-1").run("echo 'place: node' > values.yaml; helm create own")
    return lab


@pytest.fixture(autouse=True)
def chart(tmp_path, monkeypatch):
    (tmp_path / "c/templates").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "c")
    Path("Chart.yaml").write_text("apiVersion: v2\nname: c\nversion: 1.0.0\n")
    Path("values.yaml").write_text("place: host\n")
    Path("extra").write_text("file")
    Path("templates/a.yaml").write_text(
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "{{ .Values.place }}-{{ .Files.Get `extra` }}"}\n'
    )


@pytest.fixture(params=["terminal", "cell"])
def enter(request, lab):
    return User(lab).type if request.param == "terminal" else lambda line: run_script(lab, line).text


@pytest.mark.parametrize(("folder", "path"), [(".", "."), (".", "./"), ("templates", ".."), ("templates", "../")])
def test_all_files_come_from_the_disk_with_the_chart(enter, monkeypatch, folder, path):
    monkeypatch.chdir(folder)
    assert '"host-file"' in enter(f"helm template x {path}")


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("helm lint", "1 chart(s) linted, 0 chart(s) failed"),
        ("helm lint .", "1 chart(s) linted, 0 chart(s) failed"),
        ("helm show values .", "place: host"),
        ("helm install x . && helm upgrade x .; helm uninstall x", "REVISION: 2"),
        ("(cd own; helm show chart .)", "name: own"),
    ],
)
def test_commands(enter, line, expected):
    assert expected in enter(line)


@pytest.mark.parametrize("link", ["templates/b.yaml", "values.yaml", "charts"])
def test_a_link_cannot_leave_the_chart(enter, tmp_path, link):
    (tmp_path / "private").write_text("place: secret\n")
    Path(link).unlink(missing_ok=True)
    Path(link).symlink_to(tmp_path / "private")
    output = enter("helm template x . -f ../private")
    assert "links that lead out of a chart" in output and "secret" not in output
