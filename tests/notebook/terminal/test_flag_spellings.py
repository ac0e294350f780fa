"""The Go programs accept every spelling of a flag that pflag does, wherever they run."""

import json

import pytest

from k8slab import Lab
from k8slab.engine.kubelet.processes.in_cluster_kubectl import _without_addresses
from k8slab.programs.kubectl.preview import speaks_first
from tests.notebook.terminal.terminal_user import User

MANIFEST = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "piped"}})


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("create rolebinding edit --clusterrole=edit --serviceaccount=default:default", echo=False)
    lab.kubectl("run client --image=bitnami/kubectl --command -- sleep 100000", echo=False)
    lab.kubectl("wait pod/client --for=condition=Ready --timeout=2m", echo=False)
    lab.node("control-plane-1").run(f"helm create chart; echo '{MANIFEST}' > only-on-node.json")
    return lab


@pytest.fixture(params=["node", "pod", "cell", "terminal"])
def enter(request, lab):
    return {
        "node": lambda line: lab.node("control-plane-1").run(line).text,
        "pod": lambda line: lab.kubectl(["exec", "client", "--", "sh", "-c", line], echo=False).text,
        "cell": lambda line: lab.kubectl(line, echo=False).text,
        "terminal": lambda line: User(lab).type(line),
    }[request.param]


@pytest.mark.parametrize("flag", ["-f-", "-f=-", "--filename=-", "--filename -", "-Rf-", "-Rf -"])
def test_kubectl_reads_standard_input(enter, flag):
    assert "configmap/piped" in enter(f"echo '{MANIFEST}' | kubectl create {flag} --dry-run=client -oname")


@pytest.mark.parametrize("flag", ["-f -", "-f-", "-f=-", "--values=-", "--values=chart/values.yaml,-"])
def test_helm_reads_standard_input(lab, flag):
    output = lab.kubectl(f"echo 'replicaCount: 7' | helm template x ./chart {flag}", echo=False)
    assert "replicas: 7" in output.stdout


@pytest.mark.parametrize("flag", ["-in default", "-indefault", "-i=true", "--stdin=1", "-qi"])
def test_exec_passes_standard_input(lab, flag):
    assert lab.kubectl(f"echo hello | kubectl exec {flag} client -- cat", echo=False).stdout == "hello\n"


@pytest.mark.parametrize("command", ["get pods -ojsonpath=i", "get pods -nkube-public", "exec client -- echo -"])
def test_other_commands_leave_standard_input_alone(lab, command):
    output = lab.node("control-plane-1").run(f"echo kept | {{ kubectl {command} > /dev/null; cat; }}")
    assert output.stdout == "kept\n"


@pytest.mark.parametrize("flag", ["-f", "-Rf", "-Rf=", "--filename=", "-f \\\n "])
def test_a_cell_finds_a_file_of_the_node(lab, flag):
    output = lab.kubectl(f"create {flag}only-on-node.json --dry-run=client -oname", echo=False)
    assert output.stdout == "configmap/piped\n"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        # The errors are those of kubectl v1.36.
        ("kubectl get pods -Az", "unknown shorthand flag: 'z' in -z\n"),
        ("kubectl get pods -A=", "unknown shorthand flag: '=' in -=\n"),
        ("kubectl create -f=", 'the path "=" does not exist'),
        ("kubectl get pods --all_namespaces -oname", "pod/client\n"),
        ("kubectl get pods --selector= -oname", "pod/client\n"),
        ("kubectl get pods -Aw -oname | cat & sleep 1", "k8slab: this shows the current state"),
        ("kubeadm version -oshort", "v1."),
        ("kubeadm version -v5 -ojson", '"clientVersion"'),
        ("trivy image -qfcyclonedx nginx", "CycloneDX"),
        ("kube-bench run -smaster -c1.1.1", "1 checks PASS"),
        ("kind create cluster -ndemo", "the context kind-demo "),
        ("minikube --profile=a -pb ssh -pc -- echo -n inside", "inside"),
        ("minikube service list -nkube-system", "kube-dns"),
        ("etcdctl -wjson version", "etcdctl version"),
    ],
)
def test_attached_values(lab, line, expected):
    output = lab.node("control-plane-1").run(line)
    assert expected in output.stdout + output.stderr
    assert "version.Info" not in output.stdout


@pytest.mark.parametrize("flag", ["-fhttps://a.example/x", "-Rf https://a.example/x", "-f=https://a.example/x"])
def test_kubectl_in_a_pod_skips_urls(flag):
    words, urls, has_files = _without_addresses(["apply", *flag.split(), "-fa.yaml"])
    assert (words[0], words[-1], urls, has_files) == ("apply", "--filename=a.yaml", ["https://a.example/x"], True)
    assert "example" not in " ".join(words)


def test_a_command_that_waits_is_recognized_after_any_flags():
    assert not speaks_first("kubectl --context a run b --image=c -itn default".split())
    assert speaks_first("kubectl run b --image=c -- sh -it".split())
