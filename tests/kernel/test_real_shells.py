"""A cell does not run the computer's own kubectl or helm on its default cluster. No test here starts a program."""

import pytest
from IPython.core.inputtransformer2 import TransformerManager
from IPython.core.interactiveshell import InteractiveShell

from k8slab.course.exercises.shell import make_shell
from k8slab.kernel import magics, real_shells


def is_refused(cell):
    lines = TransformerManager().transform_cell(cell).splitlines(keepends=True)
    return real_shells._refused_cell(lines) != lines


@pytest.mark.parametrize(
    "cell",
    [
        "%%bash\nkubectl delete namespace shop",
        "%%sh\nfor n in a b; do kubectl delete ns $n; done",
        "%%script bash\nkubectl --context a get pods\nkubectl delete pod web",
        "!cat web.yaml | kubectl apply -f -",
        "for name in 'ab':\n    found = !cd app && sudo kubectl apply -k .",
        "!helm -n shop uninstall web",
        "%sx helm upgrade --install web chart",
    ],
)
def test_a_command_for_the_default_cluster_is_refused(cell):
    assert is_refused(cell)


@pytest.mark.parametrize(
    "cell",
    [
        "%%bash\nexport KUBECONFIG=lab.kubeconfig\nkubectl get pods",
        "%%bash\nkubectl get pods \\\n  --context kind\n# (kubectl delete pod web)",
        "!helm --kubeconfig {server.kubeconfig} list -A",
        "!helm template web chart",
        "!which kubectl && echo kubectl is installed",
        "%%node worker-1\nkubectl get pods",
        "%kubectl get pods | kubectl apply -f -",
        'text = """\n!helm install web chart\n"""',
    ],
)
def test_other_cells_run(cell):
    assert not is_refused(cell)


def test_a_kernel_runs_nothing_of_a_refused_cell(monkeypatch):
    shell, started = make_shell(), []
    monkeypatch.setattr(InteractiveShell, "system", lambda _shell, command: started.append(command))
    monkeypatch.setattr("k8slab.kernel.inspection.teach", lambda *_: None)
    shell.kernel = object()
    magics.load(shell)
    error = shell.run_cell("!echo first\n!helm uninstall web").error_in_exec
    assert "this computer's own helm" in str(error)
    shell.run_cell("!echo second")
    assert started == ["echo second"]
