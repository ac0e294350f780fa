"""Bootstrap tokens and certificates expire, and a reboot reads /etc/fstab."""

import pytest

from k8slab import Lab

PKI = "/etc/kubernetes/pki"
EXPIRED = "x509: certificate has expired or is not yet valid: current time 2026-01-02T"


def sh(lab, script, node="control-plane-1"):
    return lab.node(node).sh(script, echo=False)


def for_a_day(file, subject, authority="ca"):
    """Return a script that replaces one of kubeadm's certificates with one that lasts a day."""
    return (
        f"cd {PKI}; openssl req -new -key {file}.key -subj {subject} -out /tmp/csr;"
        f"openssl x509 -req -in /tmp/csr -CA {authority}.crt -CAkey {authority}.key -days 1 -out {file}.crt;"
    )


def restart(lab, name):
    sh(lab, f"crictl stop $(crictl ps -q --name {name})")
    lab.run("1m")


def log(lab, name):
    return sh(lab, f"for id in $(crictl ps -a -q --name {name}); do crictl logs $id; done").text


@pytest.fixture(scope="module")
def aged():
    lab = Lab(workers=1)
    sh(
        lab,
        for_a_day("apiserver", "/CN=kube-apiserver")
        + for_a_day("apiserver-etcd-client", "/CN=kube-apiserver-etcd-client", "etcd/ca")
        + "cp apiserver.key jane.key;"
        + for_a_day("jane", "/CN=jane/O=system:masters")
        + "kubeadm kubeconfig user --client-name system:kube-scheduler --validity-period 24h > ../scheduler.conf",
    )
    lab.run("23h")
    assert sh(lab, f"kubectl --client-certificate {PKI}/jane.crt --client-key {PKI}/jane.key get ns").exit_code == 0
    assert sh(lab, "kubeadm certs check-expiration | grep '^apiserver '").stdout.split()[6] == "59m"
    lab.run("2h")
    return lab


def test_clients_refuse_an_expired_server_certificate_until_it_is_renewed(aged):
    lab = aged.fork()
    curl = f"curl -sS --cacert {PKI}/ca.crt https://192.168.0.10:6443/version"
    assert EXPIRED in lab.kubectl("get nodes", echo=False).stderr
    assert "certificate has expired" in sh(lab, curl).stderr
    assert lab.kubectl("get nodes --insecure-skip-tls-verify", echo=False).exit_code == 0
    assert sh(lab, "kubeadm certs check-expiration").stdout.count("<invalid>") == 3
    sh(lab, "kubeadm certs renew all")
    assert "<invalid>" not in sh(lab, "kubeadm certs check-expiration").stdout
    assert (lab.kubectl("get nodes", echo=False).exit_code, sh(lab, curl).exit_code) == (0, 0)


def test_an_expired_client_certificate_is_unauthorized(aged):
    lab = aged.fork()
    sh(lab, "kubeadm certs renew apiserver")
    asked = sh(lab, f"kubectl --client-certificate {PKI}/jane.crt --client-key {PKI}/jane.key get ns")
    assert asked.stderr == "error: You must be logged in to the server (Unauthorized)\n"
    curl = f"curl -sk --cert {PKI}/jane.crt --key {PKI}/jane.key https://192.168.0.10:6443/api"
    assert '"code": 401' in sh(lab, curl).stdout


def test_components_fail_at_their_next_start(aged):
    lab = aged.fork()
    restart(lab, "kube-scheduler")
    assert "kube-system/kube-scheduler: Unauthorized" in log(lab, "kube-scheduler")
    restart(lab, "kube-apiserver")
    assert "tls: expired certificate" in log(lab, "kube-apiserver")


def test_a_join_needs_a_token_that_is_right_and_valid():
    lab = Lab(workers=1)
    short, forever = (sh(lab, f"kubeadm token create --ttl {ttl} --print-join-command").stdout for ttl in ("1m", "0s"))
    sh(lab, "kubeadm reset -f", "worker-1")
    lab.run("2m")
    assert "could not find a JWS signature" in sh(lab, short, "worker-1").stderr
    wrong = forever.replace(forever.split()[4][7:], "0" * 16)
    assert "failed to verify JWS signature" in sh(lab, wrong, "worker-1").stderr
    assert sh(lab, forever, "worker-1").exit_code == 0


@pytest.mark.parametrize(
    ("entry", "is_on"),
    [("/swap none swap sw 0 0", True), ("#/swap none swap sw 0 0", False), ("/swap none swap sw,noauto 0 0", False)],
)
def test_a_reboot_activates_the_swap_files_in_fstab(entry, is_on):
    lab = Lab(workers=1)
    sh(lab, f"fallocate -l 1G /swap; mkswap /swap; echo '{entry}' >> /etc/fstab; reboot", "worker-1")
    lab.run("1m")
    assert ("/swap file 1024M" in sh(lab, "swapon --show", "worker-1").stdout) is is_on
    assert (lab.node("worker-1").services["kubelet"].state == "active") is not is_on
