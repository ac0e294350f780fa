"""What lessons begin with, before they have a cluster: their tools find the lab's."""

import re

import pytest

from k8slab import Lab
from k8slab.base.kubernetes_version import GIT_VERSION

LINES = (
    ("minikube start --driver=docker && kubectl config current-context", "minikube\n"),
    ("kind create cluster --name demo; kubectl cluster-info --context kind-demo | head -1",
     r"Kubernetes control plane is running at .*\n"),
    ("kind load docker-image shop:1.0 && kubectl run shop --image=shop:1.0",
     "pod/shop created\n"),
    ("microk8s kubectl get pods -o name; k3s kubectl get pods -o name; k get pods -o name", "pod/shop\n" * 3),
    ("kubectl expose pod shop --port=80 --type=NodePort --name=web; minikube service web",
     r"(?s).*│ default   │ web  │ 80 +│ http://192.168.0.10:3\d+ │.*Opening service default/web in default browser.*"),
    ("kubectl expose pod shop --port=80 --type=LoadBalancer --name=lb; minikube tunnel; "
     "kubectl get svc lb -o jsonpath='{.spec.clusterIP} {.status.loadBalancer.ingress[0].ip}'",
     r"(?s).*\n(10\.\S+) \1"),
    ("kubens kube-system; kubectl config view --minify -o jsonpath={..namespace}; kubens default",
     r"(?s).*Active namespace is \"kube-system\".\nkube-system.*"),
    ("minikube stop; minikube status | grep host", "host: Running\n"),
    ("minikube profile list", f"(?s).* {GIT_VERSION} .*"),
    ("gcloud container clusters list 2>&1", ".*gcloud: command not found\n"),
    ("export WHERE=~/x; echo $WHERE A=~/y", "/root/x A=/root/y\n"),
)  # fmt: skip


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=1)


@pytest.fixture(scope="module")
def outputs(lab):
    """The output of each row. Some rows continue earlier ones, so all run once, in their order."""
    lab = lab.fork()
    return {(line, said): lab.kubectl(line, echo=False) for line, said in LINES}


@pytest.mark.parametrize(("line", "said"), LINES)
def test_lines(outputs, line, said):
    found = outputs[line, said]
    assert re.fullmatch(said, found.stdout), found.stdout + found.stderr


@pytest.mark.parametrize(
    "line",
    [
        "k3d cluster create old --image rancher/k3s:v1.22.2-k3s2", "kind create cluster --image kindest/node:v1.29.4",
        "minikube start --kubernetes-version=v1.29.4", "minikube config set cpus 4", "minikube profile other",
        "minikube update-context", "minikube image rm a:1", "minikube image load a:1", "k3d image import a:1",
        "k3d image list", "kind load", "docker login -u a -p b", "docker compose up", "docker-compose build",
        "docker system prune", "docker image prune", "docker buildx bake", "nerdctl build .",
    ],
)  # fmt: skip
def test_a_command_that_did_nothing_says_so(lab, line):
    assert "k8slab: " in lab.fork().node("control-plane-1").sh(line, echo=False).stderr
