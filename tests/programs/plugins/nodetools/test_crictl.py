"""What crictl tells of containers, and what a machine tells of its size. Fields are those of the CRI and of OCI."""

import json

import pytest

from k8slab import Lab

POD = """
apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {word: sesame}
---
apiVersion: v1
kind: Pod
metadata: {name: shop, labels: {tier: front}}
spec:
  nodeName: worker-1
  containers:
  - name: web
    image: nginx
    env: [{name: COLOUR, value: red}]
    resources: {limits: {cpu: 500m, memory: 64Mi}}
    securityContext: {capabilities: {add: [NET_ADMIN]}}
    volumeMounts: [{name: key, mountPath: /key, readOnly: true}]
  - name: twice
    image: busybox
    command: [sh, -c, "[ -f /d/ran ] && { echo second; sleep 9999; }; touch /d/ran; echo first; exit 3"]
    volumeMounts: [{name: d, mountPath: /d}]
  volumes: [{name: key, secret: {secretName: key}}, {name: d, emptyDir: {}}]
"""
WEB, TWICE = "$(crictl ps -q --name web)", "$(crictl ps -q --name twice)"


@pytest.fixture(scope="module")
def sh():
    lab = Lab(workers=[{"cpu": "6", "memory": "12Gi", "ephemeral_storage": "50Gi"}])
    lab.apply(POD, echo=False)
    lab.run("1m")
    return lambda script: lab.node("worker-1").sh(script, echo=False)


def test_inspect_tells_how_a_container_was_started(sh):
    found = json.loads(sh(f"crictl inspect {WEB}").stdout)
    spec = found["info"]["runtimeSpec"]
    assert spec["linux"]["resources"]["cpu"] == {"period": 100_000, "quota": 50_000, "shares": 512}
    assert found["status"]["resources"]["linux"]["memoryLimitInBytes"] == "67108864"
    assert "COLOUR=red" in spec["process"]["env"] and "CAP_NET_ADMIN" in spec["process"]["capabilities"]["bounding"]
    mount = next(each for each in found["status"]["mounts"] if each["containerPath"] == "/key")
    assert mount["readonly"] and mount["hostPath"].endswith("/volumes/kubernetes.io~secret/key")
    assert sh(f"cat {mount['hostPath']}/word").stdout == "sesame"


def test_the_run_before_is_still_there(sh):
    ended = "$(crictl ps -q --state exited --name twice)"
    assert sh(f"crictl inspect {ended} | jq -r '.status.exitCode, .status.reason'").stdout == "3\nError\n"
    assert sh(f"crictl logs {ended}; crictl logs -p {TWICE}; crictl logs {TWICE}").stdout == "first\nfirst\nsecond\n"
    assert sh("ls /var/log/pods/default_shop_*/twice").stdout == "0.log\n1.log\n"


@pytest.mark.parametrize(
    ("script", "said"),
    [
        ("crictl ps -q --label io.kubernetes.pod.name=shop | wc -l", "2"),
        ("crictl ps -q --label io.kubernetes.pod.name=shop --label io.kubernetes.container.name=web | wc -l", "1"),
        ("crictl pods --name '^sh.p$' --label tier=front -o json | jq -r '.items[].metadata.name'", "shop"),
        ("crictl ps -v --name web | grep -E '^(Name|State):' | xargs", "Name: web State: Running"),
        (f"crictl logs --since 5s {TWICE}", ""),
        (f"crictl logs --tail 0 {TWICE}", ""),
        (f"crictl exec {WEB} env SIZE=7 printenv SIZE", "7"),
        (f"crictl stats -o json {WEB} | jq -r '.stats[].attributes.metadata.name'", "web"),
        (f"crictl inspect {WEB} {TWICE} | jq length", "2"),
        ("crictl pull redis >/dev/null; crictl rmi --prune", "Deleted: docker.io/library/redis:latest"),
        ("crictl -r unix:///run/crio/crio.sock ps 2>&1 | grep -c 'crio.sock: connect: no such file'", "1"),
        ("ls -l /run/containerd/containerd.sock | cut -c1-10", "srw-rw----"),
        (f"journalctl -u containerd | grep -c StartContainer.*{WEB}", "1"),
        ("nproc; grep -c ^processor /proc/cpuinfo", "6\n6"),
        ("free -m | awk '/Mem/ {print $2}'; awk '/MemTotal/ {print $2}' /proc/meminfo", "12288\n12582912"),
        ("mount | grep -c 'kubernetes.io~secret/key type tmpfs'", "1"),
        ("crictl pods -q --name '^(.*.*)*(.*.*)*!$' | wc -l", "0"),
        ("crictl ps --name '(' 2>&1 | grep -c 'error parsing regexp'", "1"),
        ("top | grep -c ^Tasks", "1"),
        ("iptables -L INPUT | grep -c 0.0.0.0/0; iptables -nL INPUT | grep -c anywhere", "0\n0"),
        ("df -h / | awk 'NR == 2 {print $2}'", "50G"),
        ("ps -eo comm --sort=-rss --no-headers | head -1", "kubelet"),
    ],
)
def test_lines(sh, script, said):
    assert sh(script).stdout.strip() == said


def test_a_capture_without_an_end_is_stopped(sh):
    assert sh("tcpdump -i any port 1").exit_code == 130
