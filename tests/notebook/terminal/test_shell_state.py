"""What goes on between two scripts on a machine: variables, and ports that kubectl holds open."""

import json
import pickle

import pytest

from k8slab import Lab


@pytest.fixture(scope="module")
def started():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    assert lab.run_until_ready("1m")
    return lab


@pytest.fixture
def lab(started):
    return started.fork()


def sh(lab, script):
    return lab.node("control-plane-1").sh(script, echo=False)


def test_what_a_script_sets_is_there_for_the_next(lab):
    sh(lab, "export COLOR=blue; alias k=kubectl; greet() { echo hi $1; }; list=(a b); cd /tmp")
    assert (
        sh(lab, "echo $COLOR ${list[1]}; greet you; pwd; env | grep COLOR").stdout
        == "blue b\nhi you\n/root\nCOLOR=blue\n"
    )
    assert "web" in sh(lab, "k get pods").stdout
    assert lab.node("worker-1").sh("echo [$COLOR]", echo=False).stdout == "[]\n"


def test_a_forwarded_port_stays_open_until_its_kubectl_ends(lab):
    sh(lab, "kubectl port-forward svc/web 8080:80 &")
    assert sh(lab, "curl -sI localhost:8080 | head -1").stdout.strip() == "HTTP/1.1 200 OK"
    assert "kubectl port-forward svc/web 8080:80" in sh(lab, "pgrep -af kubectl").stdout
    assert sh(lab, "pkill kubectl; curl -s localhost:8080").exit_code == 7


def test_a_port_closes_with_its_job(lab):
    ask = "curl -sI localhost:8081 | head -1"
    found = sh(
        lab, f"kubectl port-forward web 8081:80 >/dev/null & sleep 1; {ask}; kill %1; {ask}; echo ${{PIPESTATUS[0]}}"
    )
    assert found.stdout.split() == ["HTTP/1.1", "200", "OK", "7"]


def test_what_waits_in_the_foreground_goes_on_in_the_background(lab):
    assert "keeps running in the background" in sh(lab, "kubectl port-forward web 8082:80").stderr
    assert sh(lab, "curl -sI localhost:8082 | head -1; pkill kubectl").stdout.strip() == "HTTP/1.1 200 OK"


def test_the_proxy_is_the_api_server(lab):
    sh(lab, "kubectl proxy --port=8001 &")
    assert json.loads(sh(lab, "curl localhost:8001/api/").stdout)["versions"] == ["v1"]
    paths = json.loads(sh(lab, "curl localhost:8001/").stdout)["paths"]
    assert paths[:4] == ["/.well-known/openid-configuration", "/api", "/api/v1", "/apis"] and "/apis/apps/v1" in paths
    service = "localhost:8001/api/v1/namespaces/default/services/web:80/proxy/"
    assert "Welcome to nginx!" in sh(lab, f"curl {service}").stdout
    new = '{"kind": "Namespace", "apiVersion": "v1", "metadata": {"name": "made"}}'
    sent = f"curl -X POST -H 'Content-Type: application/json' -d '{new}' localhost:8001/api/v1/namespaces"
    assert json.loads(sh(lab, sent).stdout)["status"] == {"phase": "Active"}


def test_what_a_notebook_opens_is_open_on_the_first_machine(lab):
    assert "also stays open on control-plane-1" in lab.kubectl("port-forward web 8083:80", echo=False).stderr
    assert sh(lab, "curl -sI localhost:8083 | head -1; pkill kubectl").stdout.strip() == "HTTP/1.1 200 OK"


def test_a_proxy_in_a_container_has_its_service_account(lab):
    lab.apply(
        """
apiVersion: v1
kind: Pod
metadata: {name: pair}
spec:
  containers:
  - {name: main, image: curlimages/curl, command: [sleep, infinity]}
  - {name: relay, image: bitnami/kubectl, args: [proxy, --port=8001]}
""",
        echo=False,
    )
    assert lab.run_until_ready("1m")
    asks = "exec pair -c main -- curl -s localhost:8001"
    assert "gitVersion" in lab.kubectl(f"{asks}/version", echo=False).stdout
    refusal = lab.kubectl(f"{asks}/api/v1/nodes", echo=False).stdout
    assert "system:serviceaccount:default:default" in json.loads(refusal)["message"]


@pytest.mark.parametrize(
    ("path", "said"),
    [
        ("/", "/apis/apps/v1"), ("/openapi/v3", "serverRelativeURL"), ("/openapi/v2", '"swagger":"2.0"'),
        ("/metrics", "apiserver_current_inflight_requests"), ("/.well-known/openid-configuration", "jwks_uri"),
        ("/openid/v1/jwks", '"kty":"RSA"'), ("/livez?verbose", "livez check passed"),
        ("/api/v1/nodes/worker-1/proxy/metrics", "kubelet_node_name"),
    ],
)  # fmt: skip
def test_pages_that_belong_to_no_resource(started, path, said):
    assert said in started.kubectl(f"get --raw {path}", echo=False).stdout


def test_the_scheduler_listens_to_its_own_machine_alone(lab):
    """kubeadm starts it with --bind-address=127.0.0.1."""
    path = "/api/v1/namespaces/kube-system/pods/https:kube-scheduler-control-plane-1:10259/proxy/metrics"
    assert "10259: connect: connection refused" in lab.kubectl(f"get --raw {path}", echo=False).stderr


@pytest.mark.parametrize(
    "path", ["nodes/none/proxy/metrics", "namespaces/kube-system/pods/kube-scheduler-none:10259/proxy/metrics"]
)
def test_what_is_not_there_tells_no_metrics(lab, path):
    said = lab.kubectl(f"get --raw /api/v1/{path}", echo=False)
    assert (said.stdout, said.exit_code) == ("", 1) and said.stderr.startswith("Error from server (NotFound): ")


def test_a_copy_has_no_open_ports(lab):
    sh(lab, "kubectl port-forward web 8085:80 & NAME=x")
    other = pickle.loads(pickle.dumps(lab))
    assert sh(other, "curl -s localhost:8085").exit_code == 7 and sh(lab, "curl -s localhost:8085").exit_code == 0


def test_a_job_belongs_to_the_terminal_and_not_to_its_line(lab):
    sh(lab, "kubectl port-forward web 8084:80 >/dev/null &")
    sh(lab, "sleep 600 & LAST=$!")
    assert sh(lab, "jobs").stdout == (
        "[1]-  Running                 kubectl port-forward web 8084:80 &\n"
        "[2]+  Running                 sleep 600 &\n"
    )  # fmt: skip
    assert sh(lab, "test $LAST = $! && kill $! && jobs | wc -l").stdout == "1\n"
    assert sh(lab, "kill %1; curl -s localhost:8084").exit_code == 7


def test_what_a_job_writes_later_is_there_in_its_time(lab):
    sh(lab, "(sleep 20; echo done > made) &")
    assert sh(lab, "sleep 10; ls made").exit_code == 2
    assert sh(lab, "sleep 11; cat made").stdout == "done\n"


@pytest.mark.parametrize("line", ["jobs", "(echo a; echo b) >/dev/null", "[ -d /etc ]", "wait", "wait $!"])
def test_a_notebook_leaves_to_the_terminal_what_is_the_shells(lab, line):
    assert lab.kubectl(line, echo=False).stderr == ""
