"""What somebody who looks for a fault finds on a machine: logs that go on, processes, packages, the network."""

import json
import re

import pytest

from k8slab import Lab

WORKER, MASTER = "worker-1", "control-plane-1"


@pytest.fixture(scope="module")
def begun():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx", echo=False)
    lab.kubectl("run both --image=busybox -- sh -c 'echo fine; echo wrong >&2; sleep 9999'", echo=False)
    lab.run("30s")
    return lab


@pytest.fixture
def lab(begun):
    return begun.fork()


def sh(lab, script, node=WORKER):
    return lab.node(node).sh(script, echo=False)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("printf 'echo in; exit 3; echo never\\n' | bash; echo out $?", "in\nout 3\n"),
        ("echo 'trap \"echo bye\" EXIT; echo hi' | sh; echo after", "hi\nbye\nafter\n"),
        ("systemctl stop kubelet; ps -eo args | grep kubelet", "grep kubelet\n"),
        ("pgrep -l sshd | cut -d' ' -f2; systemctl stop ssh; pidof sshd || echo none", "sshd\nnone\n"),
        ("ip link show eth0 | grep -c $(cat /sys/class/net/eth0/address)", "1\n"),
        ("route | awk 'NR == 3 {print $1}'; route -n | awk 'NR == 3 {print $1}'", "default\n0.0.0.0\n"),
        ("netstat -rn | sed -n 2p", "Destination     Gateway         Genmask         Flags   MSS Window  irtt Iface\n"),
        ("top -bn1 | head -1 | grep -o 'up [^,]*'", "up 1 min\n"),
        ('netstat -tlnp | grep -c " $(pidof sshd)/sshd"', "2\n"),
        ("test -x /opt/cni/bin/loopback; echo $?", "0\n"),
        ("ps -o comm= -p $(ps -o ppid= -p $(pgrep -f 'nginx: master'))", "containerd-shim\n"),
        (
            "ps axf | grep -A1 [m]aster | grep -o '\\\\_ nginx: [a-z]*'",
            "\\_ nginx: master\n\\_ nginx: worker\n",
        ),
        ("cut -d' ' -f2- /var/log/containers/both_*", "stdout F fine\nstderr F wrong\n"),
        ("crictl logs $(crictl ps -q --name both) 2>/dev/null", "fine\n"),
        ("crictl logs $(crictl ps -q --name web) 2>&1 >/dev/null | grep -vc notice", "0\n"),
        ("crictl logs $(crictl ps -q --name web) 2>/dev/null | grep -c notice", "0\n"),
    ],
)
def test_lines(lab, script, expected):
    assert sh(lab, script).stdout == expected


@pytest.mark.parametrize("follower", ["tail -n0 -f /var/log/syslog", "journalctl -u kubelet -n0 -f"])
def test_a_followed_log_tells_again_of_a_broken_manifest(lab, follower):
    sh(lab, "echo 'metadata; x' > /etc/kubernetes/manifests/a.yaml; sleep 30")
    assert sh(lab, f"{follower} | grep a.yaml").stdout.count("Could not process manifest file") in (1, 2)


def test_a_debugging_pod_has_the_connections_and_routes_of_its_machine(lab):
    near = lab.get("pod/web").status.podIP
    script = f"netstat -an | grep -c ESTABLISHED; traceroute {near}"
    said = lab.kubectl(f"debug node/{WORKER} -it --image=nicolaka/netshoot -- sh -c '{script}'", echo=False).stdout
    assert re.search(r"^[1-9]\d*$", said, re.M)
    assert re.findall(r"^ \d  (\S+)", said, re.M) == [near]


@pytest.mark.parametrize("before", ["true", "systemctl restart kubelet; sleep 20"])
def test_the_network_plugins_file_goes_and_comes_with_it(lab, before):
    sh(lab, f"{before}; mv /etc/cni/net.d/* /root; sleep 30")
    assert sh(lab, "ls /etc/cni/net.d").stdout == ""
    sh(lab, "kubectl -n kube-system delete pod -l app=kindnet; sleep 30")
    assert sh(lab, "ls /etc/cni/net.d").stdout == "10-kindnet.conflist\n"


def test_a_kubelet_says_nothing_before_its_start(lab):
    lab.kubectl("run crash --image=busybox -- false", echo=False)
    lab.run("2m")
    before, _, after = sh(lab, "systemctl restart kubelet; sleep 30; journalctl -u kubelet").stdout.partition(
        "Stopping"
    )
    assert set(re.findall(r"kubelet\[(\d+)\]", before)) == {"812"}
    assert after.count("CrashLoopBackOff") > 1


def test_the_kubelet_names_the_port_that_it_tries_now(lab):
    change = "sed -i -E 's/:[0-9]+$/:{}/' /etc/kubernetes/kubelet.conf; systemctl restart kubelet; sleep 20; "
    assert "address 64433333: invalid port" in sh(lab, change.format(64433333) + "journalctl -u kubelet -n1").stdout
    said = sh(lab, change.format(6553) + "journalctl -u kubelet").stdout.rpartition("Started kubelet.service")[2]
    assert ":6553" in said
    assert "64433333" not in said


def test_the_kubelet_is_removed_and_installed_again(lab):
    held = sh(lab, "apt-mark hold kubelet; apt-get remove -y kubelet")
    assert held.exit_code == 100
    gone = sh(lab, "apt-mark unhold kubelet; apt-get remove -y kubelet; systemctl status kubelet; kubelet; sleep 60")
    assert "Unit kubelet.service could not be found." in gone.stderr
    assert "kubelet: command not found" in gone.stderr
    assert "NotReady" in lab.kubectl(f"get node {WORKER}", echo=False).stdout
    assert "kubelet" not in sh(lab, "dpkg -l").stdout
    back = sh(lab, "apt-get install -y kubelet=1.37.2-1.1; systemctl restart kubelet; sleep 20")
    assert "0 upgraded, 1 newly installed" in back.stdout
    assert " Ready" in lab.kubectl(f"get node {WORKER}", echo=False).stdout


def test_a_lost_program_comes_back_only_with_reinstall(lab):
    install = "apt-get install -y {} kubelet=1.37.2-1.1 >/dev/null; kubelet --version"
    assert sh(lab, "rm /usr/bin/kubelet; " + install.format("")).exit_code == 127
    assert sh(lab, install.format("--reinstall")).stdout == "Kubernetes v1.37.2\n"


def test_etcd_logs_where_its_data_are_and_that_it_serves(lab):
    text = lab.kubectl(f"logs -n kube-system etcd-{MASTER}", echo=False).stdout
    said = {line["msg"]: line for line in map(json.loads, text.splitlines())}
    assert said["starting an etcd server"]["data-dir"] == "/var/lib/etcd"
    assert "ready to serve client requests" in said
    assert said["serving client traffic securely"]["address"].endswith(":2379")


def test_without_an_api_server_the_manager_ends_once_and_then_waits_for_its_lease(lab):
    sh(
        lab,
        "sed -i 's/^    - kube-apiserver$/&\\n    - --wrong/' /etc/kubernetes/manifests/kube-apiserver.yaml",
        MASTER,
    )
    lab.run("5m")
    row = sh(lab, "crictl ps --name kube-controller-manager", MASTER).stdout.splitlines()[1].split()
    assert row[row.index("Running") + 1 :][:2] == ["kube-controller-manager", "1"]


def test_crictl_finds_no_shell_in_an_image_without_one(lab):
    said = sh(lab, "crictl exec $(crictl ps -q --name kube-apiserver) /bin/sh -c 'echo hi'", MASTER)
    assert (said.exit_code, said.stdout) == (1, "")
    assert "stat /bin/sh: no such file or directory" in said.stderr


@pytest.mark.parametrize("mending", ["cp /root/kept $F", "kubectl delete pod -n kube-system -l app=kindnet"])
def test_a_garbled_network_configuration_makes_the_node_not_ready_until_it_is_mended(lab, mending):
    status = "kubectl get node worker-1 --no-headers | awk '{print $2}'; head -c 3 $F"
    sh(lab, "F=$(ls /etc/cni/net.d/*); cp $F /root/kept; echo '{ broken' > $F; sleep 30")
    assert sh(lab, status).stdout == "NotReady\n{ b"
    sh(lab, f"{mending}; sleep 60")
    assert sh(lab, status).stdout == "Ready\n{\n "


def test_a_garbled_network_configuration_can_be_removed(lab):
    sh(lab, "F=$(ls /etc/cni/net.d/*); echo '{ broken' > $F; sleep 5; rm $F")
    assert sh(lab, "ls /etc/cni/net.d").stdout == ""
