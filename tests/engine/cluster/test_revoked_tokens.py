"""A token stops working with its ServiceAccount or the object it is bound to, whichever program sends it."""

import pytest

from k8slab import Lab

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
CURL = f'curl -sk -o /dev/null -w %{{http_code}} -H "Authorization: Bearer $(cat {ACCOUNT}/token)" '
PODS = "https://kubernetes.default.svc/api/v1/namespaces/default/pods"
UNAUTHORIZED = "You must be logged in to the server (Unauthorized)"
MANIFESTS = """
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  serviceAccountName: robot
  containers: [{name: client, image: "alpine/k8s:1.37.2", command: [sleep, infinity]}]
"""
SCHEDULER = """
apiVersion: v1
kind: ConfigMap
metadata: {name: second}
data:
  config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    profiles: [{schedulerName: second}]
    leaderElection: {leaderElect: false}
---
apiVersion: v1
kind: Pod
metadata: {name: second}
spec:
  serviceAccountName: robot
  containers:
  - name: scheduler
    image: registry.k8s.io/kube-scheduler:v1.37.2
    command: [kube-scheduler, --config=/etc/second/config.yaml]
    volumeMounts: [{name: config, mountPath: /etc/second}]
  volumes: [{name: config, configMap: {name: second}}]
"""
DELETE, CREATE = "delete serviceaccount robot", "create serviceaccount robot"


@pytest.fixture(scope="module")
def prepared():
    lab = Lab(workers=1)
    lab.apply(MANIFESTS, echo=False)
    run(lab, "create clusterrolebinding robot --clusterrole=cluster-admin --serviceaccount=default:robot")
    run(lab, "create secret generic anchor")
    assert lab.run_until_ready("1m")
    return lab


@pytest.fixture
def lab(prepared):
    return prepared.fork()


def run(lab, *commands):
    for command in commands:
        output = lab.kubectl(command, echo=False)
        assert not output.exit_code, output.stderr
    return output.stdout.strip()


def in_pod(lab, script):
    return lab.kubectl(["exec", "client", "--", "sh", "-c", script], echo=False)


@pytest.mark.parametrize("commands", [[DELETE], [DELETE, CREATE]])
def test_a_pods_programs_lose_access_with_the_service_account(lab, commands):
    assert "client" in in_pod(lab, "kubectl get pods").stdout and in_pod(lab, CURL + PODS).stdout == "200"
    run(lab, *commands)
    assert in_pod(lab, CURL + PODS).stdout == "401"
    for command in ("kubectl get pods", "kubectl delete secret anchor", "kubectl auth can-i get pods"):
        assert UNAUTHORIZED in in_pod(lab, command).stderr


def test_the_kubelets_next_token_belongs_to_the_new_service_account(lab):
    run(lab, DELETE, CREATE)
    lab.run("50m")
    assert "client" in in_pod(lab, "kubectl get pods").stdout


def test_a_controller_in_a_pod_loses_access_too(lab):
    lab.apply(SCHEDULER, echo=False)
    pod = """run {} --image=nginx --overrides='{{"spec": {{"schedulerName": "second"}}}}'"""
    run(lab, pod.format("before"))
    lab.run("30s")
    run(lab, DELETE, pod.format("after"))
    lab.run("30s")
    assert lab.get("pod/before").spec.nodeName and not lab.get("pod/after").spec.nodeName


@pytest.mark.parametrize(
    ("bound", "commands"),
    [
        ("", [DELETE]),
        ("", [DELETE, CREATE]),
        ("", ["""patch serviceaccount robot -p '{"metadata":{"finalizers":["a.io/b"]}}'""", f"{DELETE} --wait=false"]),
        ("--bound-object-kind=Pod --bound-object-name=client", ["delete pod client --now"]),
        ("--bound-object-kind=Secret --bound-object-name=anchor", ["delete secret anchor"]),
    ],
)
def test_a_requested_token_ends_with_its_objects(lab, bound, commands):
    token = run(lab, f"create token robot {bound}")
    run(lab, f"--token={token} get services", *commands)
    lab.run("70s")  # an object that is being deleted has a minute's leeway
    assert UNAUTHORIZED in lab.kubectl(f"--token={token} get services", echo=False).stderr
