"""Cells that beginners write either work or get one helpful line."""

from __future__ import annotations

import pytest

pytest.importorskip("IPython")

from tests.kernel.test_kernel import shell  # noqa: F401

# ruff: noqa: F811


@pytest.fixture
def run(shell, capsys):
    shell.run_cell("from k8slab import Lab\nlab = Lab(workers=1)").raise_error()

    def cell(text):
        capsys.readouterr()
        shell.run_cell(text).raise_error()
        return "".join(capsys.readouterr())

    return cell


@pytest.mark.parametrize(
    "text",
    [
        "$ kubectl get nodes",
        "$ kubectl get nodes\nNAME       STATUS   AGE\nminikube   Ready    3d",
        "$ kubectl get \\\n    nodes",
        "$ kubectl get nodes | grep worker",
    ],
)
def test_a_command_pasted_with_its_prompt_runs(run, text):
    printed = run(text)
    assert "worker-1" in printed and "minikube" not in printed


def test_a_pasted_here_document_keeps_its_body(run):
    body = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n"
    printed = run(f"$ kubectl apply -f - <<EOF\n{body}EOF\nnamespace/other created")
    assert "namespace/shop created" in printed and "other" not in printed


@pytest.mark.parametrize("kind", ["kind: Pod", "kind:Pod"])
def test_a_missing_space_after_api_version_is_named(run, kind):
    assert 'a space is missing after "apiVersion:"' in run(f"apiVersion:v1\n{kind}\nmetadata:\n  name: web")


def test_an_annotated_variable_called_kind_stays_python(run):
    assert run('kind:str = "Pod"\nprint(kind)') == "Pod\n"


def test_the_paused_clock_is_explained_once(run):
    assert "paused" not in run("kubectl run a --image=nginx\nkubectl get pods\nlab.run('30s')")
    assert "paused" not in run("kubectl get pods")
    assert "Lab time is paused" in run("kubectl run b --image=redis\nkubectl get pods")
    assert "paused" not in run("kubectl get pods")


def test_a_cell_that_lets_time_pass_gets_no_hint_about_the_clock(run):
    assert "paused" not in run("lab.run('1s')\nkubectl run a --image=nginx\nkubectl get pods")


def test_an_error_is_called_harmless_only_when_the_same_command_has_succeeded(run):
    assert "harmless" not in run("kubectl delete pod a")
    assert "harmless" not in run("kubectl run a --image=nginx")
    assert "harmless" in run("kubectl run a --image=nginx")
    assert "harmless" not in run("kubectl run a --image=redis")


def test_an_ssh_line_runs_between_lines_of_python(run):
    assert run('lab.run("1s")\nssh worker-1 hostname\nprint("done")') == "worker-1\ndone\n"
