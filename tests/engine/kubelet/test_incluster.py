"""kubectl in a container is its Pod's ServiceAccount."""

import pytest

from k8slab import Lab

JOB = """
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  template:
    spec:
      serviceAccountName: viewer
      restartPolicy: Never
      containers:
      - {name: kubectl, image: bitnami/kubectl, args: [get, serviceaccounts, -o, name]}
"""
WAITING = """
apiVersion: v1
kind: Pod
metadata: {name: waits}
spec:
  serviceAccountName: viewer
  initContainers:
  - {name: wait, image: bitnami/kubectl, command: [kubectl, wait, --for=condition=Ready, pod/late, --timeout=2m]}
  containers:
  - {name: web, image: nginx}
"""
TOOLS = """
apiVersion: v1
kind: Pod
metadata: {name: tools}
spec:
  automountServiceAccountToken: %s
  containers:
  - {name: tools, image: "alpine/k8s:1.34.0", command: [sleep, infinity]}
"""


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.kubectl("create serviceaccount viewer", echo=False)
    lab.kubectl("create rolebinding views --clusterrole=view --serviceaccount=default:viewer", echo=False)
    return lab


def test_a_job_reads_what_its_account_may(lab):
    lab.apply(JOB, echo=False)
    lab.run("20s")
    assert lab.kubectl("logs job/report", echo=False).stdout == "serviceaccount/default\nserviceaccount/viewer\n"


def test_an_init_container_waits_for_another_pod(lab):
    lab.kubectl("cordon worker-1", echo=False)
    lab.kubectl("run late --image=nginx", echo=False)
    lab.apply(WAITING.replace("spec:", "spec:\n  nodeName: worker-1", 1), echo=False)
    lab.run("30s")
    assert lab.get("pod/waits").status.phase == "Pending"
    lab.kubectl("uncordon worker-1", echo=False)
    assert lab.run_until_ready("1m")
    assert lab.kubectl("logs waits -c wait", echo=False).stdout == "pod/late condition met\n"


@pytest.mark.parametrize(
    "mounted, said",
    [
        ("true", 'Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:default:default"'),
        ("false", "The connection to the server localhost:8080 was refused"),
    ],
)
def test_without_rights_or_a_token_it_says_so(lab, mounted, said):
    lab.apply(TOOLS % mounted, echo=False)
    assert lab.run_until_ready("1m")
    output = lab.kubectl("exec tools -- kubectl get pods", echo=False)
    assert output.exit_code == 1
    assert output.stderr.startswith(said)


def test_it_reads_the_containers_files(lab):
    lab.kubectl("create rolebinding edits --clusterrole=edit --serviceaccount=default:default", echo=False)
    lab.apply(TOOLS % "true", echo=False)
    assert lab.run_until_ready("1m")
    script = "kubectl create configmap m --from-literal=a=1 --dry-run=client -o yaml > /m; kubectl apply -f /m"
    assert lab.kubectl(["exec", "tools", "--", "sh", "-c", script], echo=False).stdout == "configmap/m created\n"
    assert lab.get("configmap/m").data == {"a": "1"}


def test_what_lies_on_the_internet_is_left_out_and_said(lab):
    url = "https://example.com/definitions.yaml"
    lab.kubectl(f"create job install --image=bitnami/kubectl -- kubectl apply -f {url}", echo=False)
    lab.run("30s")
    assert lab.get("job/install").status.succeeded == 1
    assert lab.kubectl("logs job/install", echo=False).stdout.splitlines() == [
        f"k8slab: the lab has no internet access; skipped: {url}"
    ]


def test_a_kubeconfig_in_a_container_leads_to_the_cluster(lab):
    lab.apply(TOOLS % "true", echo=False)
    lab.run("20s")

    def sh(script):
        output = lab.kubectl(["exec", "tools", "--", "sh", "-c", script], echo=False)
        return output.stdout + output.stderr

    account = "/var/run/secrets/kubernetes.io/serviceaccount"
    place = f"--server=https://kubernetes.default --certificate-authority={account}/ca.crt"
    assert sh("kubectl config current-context").startswith("error: current-context is not set\n")
    assert 'url="https://10.96.0.1:443/api/' in sh("kubectl get pods --cluster=kubernetes -v=6")
    assert sh(f"kubectl {place} --token=$(cat {account}/token) auth can-i get pods").startswith("no\n")
    assert sh(f"kubectl {place} --token=abc get pods").startswith("error: You must be logged in to the server")
    sh(f"kubectl config set-cluster here {place}; kubectl config set-context here --cluster=here --user=viewer")
    sh("kubectl config use-context here")
    token = lab.kubectl("create token viewer", echo=False).stdout.strip()
    assert sh(f"kubectl config set-credentials viewer --token={token}; kubectl get pods -o name") == (
        'User "viewer" set.\npod/tools\n'
    )
    assert "system:serviceaccount:default:viewer" in sh("kubectl auth whoami")
