"""`timeout` ends kubectl and Helm while they wait. GNU coreutils gives the exit code 124."""

import pytest

from k8slab import Lab


@pytest.mark.parametrize(
    "command",
    [
        "kubectl rollout status deployment/broken",
        "kubectl wait deployment/broken --for=condition=Available",
        "helm install app ./app --wait --set image.repository=ngnix",
    ],
)
def test_a_waiting_command_ends_on_time(command, monkeypatch):
    # With this variable, the error that users saw as a crash would reach `timeout` anyway.
    monkeypatch.delenv("K8SLAB_RAISE", raising=False)
    lab = Lab(workers=1)
    node = lab.node("control-plane-1")
    node.run("kubectl create deployment broken --image=ngnix; helm create app")
    start = lab.now
    assert node.run(f"timeout 7 {command}; echo $?").stdout.split()[-1] == "124"
    assert round(lab.now - start) == 7
