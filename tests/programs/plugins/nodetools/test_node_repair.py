"""Breaking machines as exam guides do, and what a troubleshooter then finds.

The words of the kubelet, the API server, the manager and kubeadm are those of their release 1.34.
"""

import re
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import replay

MANIFESTS, PKI = "/etc/kubernetes/manifests", "/etc/kubernetes/pki"
CONFIGURATION = "/var/lib/kubelet/config.yaml"
WEB = "$(crictl ps -q --name web)"


@pytest.fixture(scope="module")
def begun():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("30s")
    return lab


@pytest.fixture
def lab(begun):
    return begun.fork()


def sh(lab, script, node="worker-1"):
    return lab.node(node).sh(script, echo=False)


@pytest.mark.parametrize(
    ("program", "change", "said"),
    [
        ("kube-apiserver", "s|etcd/ca.crt|ca.crt|", "x509: certificate signed by unknown authority"),
        ("kube-apiserver", "s|apiserver-etcd-client|apiserver-kubelet-client|", "tls: unknown certificate authority"),
        ("kube-apiserver", "s|etcd/ca.crt|etcd/no.crt|", f"error creating storage factory: open {PKI}/etcd/no.crt"),
        ("kube-apiserver", "s|servers=https|servers=hhttps|", "too many colons in address"),
        ("kube-apiserver", "/--etcd-servers/d", "--etcd-servers must be specified"),
        ("kube-apiserver", "s|0.0/12|0.0/99|", "service-cluster-ip-range[0] is not a valid cidr"),
        ("kube-apiserver", "s|port=6443|port=abc|", 'flag: strconv.ParseInt: parsing "abc": invalid syntax'),
        ("kube-apiserver", "/signing-key/s|sa.key|no.key|", "failed to parse service-account-issuer-key-file: open"),
        ("kube-controller-manager", f"s|path: {PKI}$|path: /no|", f"client CA provider: open {PKI}/ca.crt: no such"),
        ("kube-controller-manager", "s|0.0/16|0.0|", "invalid CIDR address: 10.244.0.0"),
        ("etcd", "s|server.crt|no.crt|", f'"error":"open {PKI}/etcd/no.crt: no such file or directory"'),
    ],
)
def test_a_wrong_manifest_ends_its_program(lab, program, change, said):
    log = f"crictl logs $(crictl ps -q --state exited --name {program} | head -1)"
    found = sh(lab, f"sed -i '{change}' {MANIFESTS}/{program}.yaml; sleep 30; {log}", "control-plane-1")
    assert said in found.stderr and not found.stdout


@pytest.mark.parametrize(
    ("file", "change", "then", "said"),
    [
        ("manifests/kube-apiserver.yaml", "s|port=6443|port=6444|", "kubectl get no", "6443 was refused"),
        ("manifests/kube-apiserver.yaml", "/- kube-apiserver$/a\\    - --service-node-port-range=20000-22767",
         "kubectl create svc nodeport a --tcp 80 --node-port 30001", "valid ports is 20000-22767"),
        ("manifests/kube-controller-manager.yaml", "s|tokencleaner|-deployment|",
         "kubectl create deploy a --image=nginx; sleep 5; kubectl get rs", "No resources found"),
        ("manifests/etcd.yaml", "/--listen-client-urls/s/2379/2399/g", "kubectl get no", "6443 was refused"),
        ("pki/apiserver.crt", "/BEGIN/d", "pkill kube-apiserver; sleep 20; kubectl get no", "6443 was refused"),
        ("scheduler.conf", "s|:6443|:6444|", "pkill kube-scheduler; sleep 40; kubectl run a --image=nginx; sleep 9; "
         "kubectl get po a >&2", "Pending"),
    ],
)  # fmt: skip
def test_what_follows_from_a_changed_file(lab, file, change, then, said):
    assert said in sh(lab, f"sed -i '{change}' /etc/kubernetes/{file}; sleep 60; {then}", "control-plane-1").stderr


@pytest.mark.parametrize(
    ("line", "state", "said"),
    [
        ("rotateCertificates: maybe", "activating", "KubeletConfiguration.rotateCertificates of type bool"),
        ("maxPods: 1.5", "activating", "cannot unmarshal number 1.5 into Go struct field"),
        ("evictionHard: {memory.available: 100}", "activating", "KubeletConfiguration.evictionHard of type string"),
        ("authentication: {anonymous: true}", "activating", "of type v1beta1.KubeletAnonymousAuthentication"),
        ("syncFrequency: abc", "activating", "time: invalid duration"),
        ("healthzPort: 99999", "activating", "(--healthz-port) 99999 must be between 1 and 65535, inclusive"),
        ("imageGCHighThresholdPercent: 50", "activating", "80 must be less than imageGCHighThresholdPercent"),
        ("authorization: {mode: Webhok}", "activating", "unknown authorization mode Webhok"),
        ("authentication: {x509: {clientCAFile: /etc/hosts}}", "activating", "any valid RSA or ECDSA certificates"),
        ("maxpods: 5", "active", 'strict decoding error: unknown field \\"maxpods\\"'),
        ("staticPodPath: /etc/none", "active", 'err="path does not exist, ignoring" path="/etc/none"'),
    ],
)
def test_a_line_in_the_kubelets_configuration(lab, line, state, said):
    script = f"echo '{line}' >> {CONFIGURATION}; systemctl restart kubelet; sleep 2; systemctl is-active kubelet"
    assert sh(lab, script).stdout == f"{state}\n"
    assert said in sh(lab, "journalctl -u kubelet").stdout


STATIC = "kubectl run s --image=nginx --dry-run=client -o yaml"
OF_WORKERS = (
    ("A=$(pidof kubelet); systemctl restart kubelet; [ $A != $(pidof kubelet) ] && echo new", "new\n"),
    ("echo KUBELET_EXTRA_ARGS=--v=4 >/etc/default/kubelet; pgrep -fc v=4; systemctl restart kubelet; pgrep -fc v=4",
     "0\n1\n"),
    (f"echo 'readOnlyPort: 10255' >> {CONFIGURATION}; curl -s localhost:10255/healthz; echo $?; "
     "systemctl restart kubelet; curl -s localhost:10255/healthz; ss -ltn | grep -c 10255", "7\nok1\n"),
    (f"rm {CONFIGURATION}; systemctl restart kubelet; journalctl -u kubelet -p err; "
     "journalctl -u kubelet -p warning -o cat; systemctl status kubelet | grep -c 'ExecStart=.*[$]KUBELET'",
     "-- No entries --\nkubelet.service: Failed with result 'exit-code'.\n1\n"),
    ("systemctl reload kubelet 2>&1", ".*Job type reload is not applicable for unit kubelet.service.\n"),
    ("systemctl restart kubelet; sleep 5; journalctl -fu kubelet | wc -l", "10\n"),
    ("systemctl stop kubelet; kubectl logs web 2>&1", r"Error from server: Get .*: connection refused\n"),
    ("useradd bob; su bob -c 'crictl ps' 2>&1 | grep -o 'permission denied'", "permission denied\n"),
    (f"crictl exec {WEB} ls /none 2>&1 | grep -o 'exit code .'; crictl exec {WEB} false; echo $?", "exit code 2\n1\n"),
    ("crictl ps --format x | head -1", "Incorrect Usage: flag provided but not defined: -format\n"),
    ("P=$(crictl pods -q --name web); crictl rmp $P; echo $?; crictl stopp $P >/dev/null; sleep 15; "
     "crictl pods --name web | grep -Eo '(Not)?Ready' | sort", "1\nNotReady\nReady\n"),
    (f"crictl inspect {WEB} | jq -r .info.runtimeSpec.linux.cgroupsPath",
     r"kubepods-besteffort-pod\w+\.slice:cri-containerd:\w{64}\n"),
    (f"{STATIC} > {MANIFESTS}/.s.yaml; sleep 25; crictl pods -q --name s-worker | wc -l", "0\n"),
    (f"{STATIC} | sed 's/dnsPolicy.*/serviceAccountName: a/' > {MANIFESTS}/s.yaml; sleep 25; "
     "journalctl -u kubelet | grep -om1 'may not [a-z ]*'", "may not reference serviceaccounts\n"),
    ("fallocate -l 92G /big; sleep 30; journalctl -u kubelet | grep -om1 'evicted successfully.*'",
     'evicted successfully" pod="default/web"\n'),
    ("ps -ef | grep -c ' /pause$'; crictl pods -q | wc -l", "3\n3\n"),
    ("journalctl -u kubelet -b -1; echo $?; systemctl status $(pidof kubelet) | head -1", r"1\n● kubelet.service.*\n"),
    ("ip -o -4 a show eth0 | awk '{print $2, $4}'", r"eth0 192.168.0.\d+/24\n"),
    (f"{STATIC} | sed s/dnsPolicy/dnsPolice/ > {MANIFESTS}/s.yaml; sleep 25; crictl ps -q --name '^s$' | wc -l", "1\n"),
    (f"{STATIC} | sed s/containers/container/ > {MANIFESTS}/s.yaml; sleep 25; journalctl -u kubelet -n 1",
     r'.*err="invalid pod: \[spec.containers: Required value\]".*\n'),
    ("systemctl stop kubelet; systemctl try-restart kubelet; systemctl is-active kubelet", "inactive\n"),
    (f"echo 'evictionHard: {{nodefs.available: 99%}}' >> {CONFIGURATION}; systemctl restart kubelet; sleep 30; "
     "kubectl get no worker-1 -o jsonpath={.spec.taints[*].key}", "node.kubernetes.io/disk-pressure"),
    (f"echo hostname | crictl exec -i {WEB} sh; ssh 192.168.0.10 hostname", "web\ncontrol-plane-1\n"),
    ("/usr/local/bin/kubelet; echo $?; /usr/bin/kubelet --version", r"127\nKubernetes v.*\n"),
    ("lsmem | grep online; uptime -p", r".* 16G online .*\nTotal online memory: +16G\nup 1 minute\n"),
)  # fmt: skip
OF_MASTERS = (
    ("netstat -anp | grep etcd | grep -c ':2379.*ESTABLISHED'; ip -br a show type bridge", r"\d\d\ncni0 .*\n"),
    (f"cd {PKI}; for f in apiserver-etcd-client front-proxy-client; do openssl x509 -in $f.crt -noout -issuer; done; "
     "openssl verify -CAfile etcd/ca.crt apiserver-etcd-client.crt",
     "issuer=CN = etcd-ca\nissuer=CN = front-proxy-ca\napiserver-etcd-client.crt: OK\n"),
    (f"cd {PKI}; etcdctl --cacert ca.crt --cert etcd/server.crt --key etcd/server.key member list; echo $?", "1\n"),
    (f"cd {PKI}; rm apiserver.*; kubeadm init phase certs apiserver --apiserver-cert-extra-sans=a.test >/dev/null; "
     "openssl x509 -in apiserver.crt -noout -text | grep -o DNS:a.test", "DNS:a.test\n"),
)  # fmt: skip


@pytest.mark.parametrize(("script", "said"), OF_WORKERS)
def test_on_a_worker(lab, script, said):
    assert re.fullmatch(said, sh(lab, script).stdout)


@pytest.mark.parametrize(("script", "said"), OF_MASTERS)
def test_on_a_master(lab, script, said):
    assert re.fullmatch(said, sh(lab, script, "control-plane-1").stdout)


def test_what_is_done_to_a_container_from_its_machine_is_in_the_journal(lab):
    sh(lab, f"kill -9 $(crictl inspect {WEB} | jq .info.pid); sleep 15; crictl exec {WEB} sh -c 'echo hi > /mark'")
    again = replay(Journal.loads(lab.cluster.dump_journal()))
    assert again.history.digest() == lab.cluster.history.digest()
    assert again.kubelets["worker-1"].execute("default", "web", "web", ["cat", "/mark"]) == (0, "hi\n")
    ended = "get pod web -o jsonpath={.status.containerStatuses[0].lastState.terminated.exitCode}"
    assert lab.kubectl(ended, echo=False).stdout == "137"


@pytest.mark.parametrize(
    "path",
    sorted(Path(__file__).parents[3].glob("engine/cluster/persistence/stored/*/fork.k8slab")),
    ids=lambda path: path.parent.name,
)
def test_the_manifests_of_earlier_releases_still_run(path):
    lab = Lab.load(path)
    lab.run("40s")
    phases = lab.kubectl("get pods -n kube-system -l tier=control-plane --no-headers", echo=False).stdout.splitlines()
    assert len(phases) >= 4 and all(" Running " in line for line in phases)


def test_one_of_three_masters_has_its_mirror_pods_again_after_a_reboot():
    lab = Lab(workers=1, control_planes=3)
    lab.run("5s")
    lab.node("control-plane-1").reboot()
    lab.run("200s")
    assert lab.kubectl("get pods -n kube-system -l component=etcd", echo=False).stdout.count("Running") == 3
