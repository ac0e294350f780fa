"""What kubectl says while no API server runs, compared with the real one's words."""

import pytest

from k8slab import Lab

REFUSED = "The connection to the server 192.168.0.10:6443 was refused - did you specify the right host or port?\n"
DIALLED = "dial tcp 192.168.0.10:6443: connect: connection refused"
NAMESPACE = '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "x"}}'


@pytest.fixture(scope="module")
def machine():
    lab = Lab(workers=0)
    lab.run("40s")
    machine = lab.node("control-plane-1")
    machine.sh("mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp; sleep 20", echo=False)
    return machine


@pytest.mark.parametrize(
    "command",
    ["get pods", "get --raw=/readyz", "get --raw='/livez?verbose'", "api-resources", "explain pod", "create ns x"],
)
def test_there_is_nobody_to_ask(machine, command):
    said = machine.sh(f"kubectl {command}", echo=False)
    assert (said.stdout, said.stderr, said.exit_code) == ("", REFUSED, 1)


def test_what_a_client_knows_by_itself_it_tells(machine):
    said = machine.sh("kubectl version", echo=False)
    assert "Client Version" in said.stdout and "Server Version" not in said.stdout and said.stderr == REFUSED
    assert "is running at" not in machine.sh("kubectl cluster-info", echo=False).stdout


def test_other_errors_name_the_request(machine):
    said = machine.sh("kubectl create secret generic a --from-literal=a=b", echo=False).stderr
    asked = "/api/v1/namespaces/default/secrets?fieldManager=kubectl-create&fieldValidation=Strict"
    assert said == f'error: failed to create secret Post "https://192.168.0.10:6443{asked}": {DIALLED}\n'
    said = machine.sh(f"kubectl apply -f - <<< '{NAMESPACE}'", echo=False).stderr
    assert said.startswith('error: error validating "STDIN": error validating data: failed to download openapi: Get ')
    said = machine.sh("kubectl get pods -o jsonpath='{.items[0]}'", echo=False).stderr
    assert said.startswith(f"{REFUSED}error executing jsonpath ")
