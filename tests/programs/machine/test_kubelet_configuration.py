"""Kubelets that a wrong file on their machine keeps from their work."""

import pytest

from k8slab import Lab


@pytest.mark.parametrize(
    ("file", "old", "new", "said"),
    [
        (
            "/var/lib/kubelet/config.yaml",
            "pki/ca.crt",
            "pki/CA.crt",
            "unable to load client CA file /etc/kubernetes/pki/CA",
        ),
        ("/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf", "/usr/bin", "/usr/local/bin", "status=203/EXEC"),
        ("/etc/kubernetes/kubelet.conf", ":6443", ":6553", "dial tcp 192.168.0.10:6553: connect: connection refused"),
        ("/etc/kubernetes/kubelet.conf", "control-plane-1:", "192.168.0.99:", "dial tcp 192.168.0.99:6443"),
        ("/etc/kubernetes/kubelet.conf", "control-plane-1:", "127.0.0.1:", "dial tcp 127.0.0.1:6443"),
    ],
)
def test_a_node_is_lost_until_the_file_is_right(file, old, new, said):
    lab = Lab(workers=1)
    node, renew = lab.node("worker-1"), "systemctl daemon-reload; systemctl restart kubelet; sleep 60"
    node.sh(f"sed -i s#{old}#{new}# {file}; {renew}", echo=False)
    assert "NotReady" in lab.kubectl("get node worker-1", echo=False).stdout
    assert said in node.sh("journalctl -u kubelet --no-pager", echo=False).stdout
    node.sh(f"sed -i s#{new}#{old}# {file}; {renew}", echo=False)
    assert "NotReady" not in lab.kubectl("get node worker-1", echo=False).stdout


FLAGS, CONFIGURATION = "/var/lib/kubelet/kubeadm-flags.env", "/var/lib/kubelet/config.yaml"
PART = "/etc/systemd/system/kubelet.service.d/20-own.conf"
RUNTIME = "/etc/containerd/config.toml"
SWAP = "fallocate -l 1G /swapfile; mkswap /swapfile; swapon /swapfile"
NO_BOOTSTRAP = "unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf"


def away(path):
    return f"mv {path} /root/away", f"mv /root/away {path}"


def added(path, line):
    return f"echo '{line}' >> {path}", f"sed -i '$d' {path}"


def sh(lab, script):
    return lab.node("worker-1").sh(script, echo=False)


@pytest.mark.parametrize(
    ("wrong", "right", "said"),
    [
        (*added(FLAGS, "KUBELET_KUBEADM_ARGS=--faster"), "failed to parse kubelet flag: unknown flag: --faster"),
        (*added("/etc/default/kubelet", 'KUBELET_EXTRA_ARGS="--max-pods=many"'), 'invalid argument \\"many\\"'),
        (*added(CONFIGURATION, "kubeReserved: {cpu: x}"), "quantities must match the regular expression"),
        (*added(CONFIGURATION, "a: b: c"), "mapping values are not allowed in this context"),
        (*added("/etc/kubernetes/kubelet.conf", "a: ["), NO_BOOTSTRAP),
        (*away(CONFIGURATION), f"open {CONFIGURATION}: no such file or directory"),
        (*away("/etc/kubernetes/pki/ca.crt"), "unable to load client CA file /etc/kubernetes/pki/ca.crt"),
        (*away("/var/lib/kubelet/pki/kubelet-client-current.pem"), NO_BOOTSTRAP),
        (*away("/usr/bin/kubelet"), "spawning /usr/bin/kubelet: No such file or directory"),
        ("chmod -x /usr/bin/kubelet", "chmod +x /usr/bin/kubelet", "spawning /usr/bin/kubelet: Permission denied"),
        (SWAP, "swapoff -a", "running with swap on is not supported"),
        (SWAP, f"echo 'failSwapOn: false' >> {CONFIGURATION}", "running with swap on is not supported"),
        ("systemctl stop containerd", "systemctl start containerd", "containerd.sock: connect: no such file"),
        (
            f"""sed -i '1i disabled_plugins = ["cri"]' {RUNTIME}; systemctl restart containerd""",
            f"sed -i 1d {RUNTIME}; systemctl restart containerd",
            "unknown service runtime.v1.RuntimeService",
        ),
    ],
)
def test_a_kubelet_ends_again_and_again_until_all_is_right(wrong, right, said):
    lab = Lab(workers=1)
    assert sh(lab, f"{wrong}; systemctl restart kubelet; sleep 25; systemctl is-active kubelet").stdout.endswith(
        "activating\n"
    )
    log = sh(lab, "journalctl -u kubelet").stdout
    assert said in log and "Scheduled restart job, restart counter is at 2." in log
    assert sh(lab, f"{right}; sleep 11; systemctl is-active kubelet").stdout == "active\n"


def test_a_changed_unit_counts_after_daemon_reload():
    lab = Lab(workers=1)
    sh(lab, f"mkdir -p $(dirname {PART}); printf '[Service]\\nExecStart=\\nExecStart=/opt/kubelet\\n' > {PART}")
    early = sh(lab, "systemctl restart kubelet; systemctl is-active kubelet")
    assert early.stdout == "active\n" and "Run 'systemctl daemon-reload' to reload units." in early.stderr
    late = sh(lab, "systemctl daemon-reload; systemctl restart kubelet; systemctl status kubelet")
    assert "ExecStart=/opt/kubelet (code=exited, status=203/EXEC)" in late.stdout and not late.stderr
    assert "/etc/systemd/system/kubelet.service.d\n             └─20-own.conf" in late.stdout


def test_flags_come_before_the_file_as_long_as_they_are_there():
    lab = Lab(workers=1)
    asked = "systemctl restart kubelet; sleep 15; kubectl get node worker-1 -o jsonpath={.status.capacity.pods}"
    assert sh(lab, f"echo KUBELET_EXTRA_ARGS=--max-pods=20 > /etc/default/kubelet; {asked}").stdout == "20"
    assert sh(lab, "pgrep -a kubelet").stdout.endswith(" --node-ip=192.168.0.11 --max-pods=20\n")
    assert sh(lab, f"rm /etc/default/kubelet; {asked}").stdout == "110"


def test_the_journal_keeps_earlier_runs():
    log = sh(Lab(workers=1), "systemctl restart kubelet; sleep 5; journalctl -u kubelet -o cat").stdout
    assert [line.split()[0] for line in log.splitlines() if line.startswith("St")] == [
        "Started", "Stopping", "Stopped", "Started",
    ]  # fmt: skip


def test_a_disabled_kubelet_does_not_start_with_its_machine():
    lab = Lab(workers=1)
    sh(lab, "systemctl disable kubelet; reboot")
    lab.run("2m")
    assert sh(lab, "systemctl is-active kubelet").stdout == "inactive\n"
    assert sh(lab, "systemctl enable --now kubelet; systemctl is-active kubelet").stdout == "active\n"


def test_containerd_does_not_start_with_what_is_no_toml():
    lab = Lab(workers=1)
    wrong, right = added(RUNTIME, "no toml")
    failed = sh(lab, f"{wrong}; systemctl restart containerd")
    assert failed.exit_code == 1 and failed.stderr.startswith("Job for containerd.service failed")
    assert "failed to load TOML" in sh(lab, "journalctl -u containerd").stdout
    assert "Active: activating (auto-restart)" in sh(lab, "systemctl status containerd").stdout
    assert "Failed to start containerd.service" in sh(lab, "journalctl -u containerd -p err").stdout
    assert sh(lab, f"{right}; systemctl restart containerd; crictl ps").exit_code == 0


def test_a_node_is_not_ready_without_the_file_of_its_network_plugin():
    lab = Lab(workers=1)
    wrong, right = away("/etc/cni/net.d")
    assert "cni plugin not initialized" in sh(lab, f"{wrong}; sleep 30; journalctl -u kubelet -n 1").stdout
    assert "NotReady" in sh(lab, "kubectl get node worker-1").stdout
    assert " Ready " in sh(lab, f"{right}; sleep 30; kubectl get node worker-1").stdout


def test_a_large_file_fills_the_disk():
    lab = Lab(workers=1)
    asked = """kubectl get node worker-1 -o 'jsonpath={.status.conditions[?(@.type=="DiskPressure")].status}'"""
    assert sh(lab, "fallocate -l 90G /big; df -h /").stdout.split()[-2] == "95%"  # with 4 GiB of the system, and images
    assert sh(lab, f"sleep 30; {asked}").stdout == "True"
    assert sh(lab, f"rm /big; sleep 330; {asked}").stdout == "False"


def test_who_debugs_a_machine_changes_it_at_once():
    lab = Lab(workers=1)
    script = f"echo a: b: c >> {CONFIGURATION}; systemctl restart kubelet"
    lab.kubectl(f"debug node/worker-1 --image=ubuntu -- chroot /host sh -c '{script}; sleep 999'", echo=False)
    lab.run("20s")
    assert lab.node("worker-1").services["kubelet"].state == "activating"


def test_static_pods_come_from_the_folder_that_is_named():
    lab = Lab(workers=1)
    sh(lab, f"sed -i s#/etc/kubernetes/manifests#/etc/elsewhere# {CONFIGURATION}; systemctl restart kubelet")
    made = "kubectl run {0} --image=nginx --dry-run=client -o yaml > {1}/{0}.yaml"
    sh(
        lab,
        f"mkdir /etc/elsewhere; {made.format('a', '/etc/elsewhere')}; {made.format('b', '/etc/kubernetes/manifests')}",
    )
    assert sh(lab, "sleep 20; kubectl get pods -o name").stdout == "pod/a-worker-1\n"
    assert sh(lab, "rm /etc/elsewhere/a.yaml; sleep 20; kubectl get pods -o name").stdout == ""


def test_new_pods_ask_the_name_server_of_the_configuration():
    lab = Lab(workers=1)
    sh(lab, f"kubectl run old --image=nginx; sleep 9; sed -i s/10.96.0.10/10.96.0.99/ {CONFIGURATION}")
    sh(lab, "systemctl restart kubelet; kubectl run new --image=nginx; sleep 20")
    asked = "for pod in old new; do kubectl exec $pod -- grep nameserver /etc/resolv.conf; done"
    assert sh(lab, asked).stdout == "nameserver 10.96.0.10\nnameserver 10.96.0.99\n"


def test_no_pod_starts_without_the_programs_of_the_network_plugin():
    lab = Lab(workers=1)
    wrong, right = away("/opt/cni/bin")
    said = sh(lab, f"{wrong}; kubectl run web --image=nginx; sleep 20; kubectl events --for pod/web").stdout
    assert 'failed to find plugin "loopback" in path [/opt/cni/bin]' in said
    assert " Running " in sh(lab, f"{right}; sleep 30; kubectl get pod web").stdout


def test_a_killed_kubelet_is_started_again():
    lab = Lab(workers=1)
    sh(lab, "sleep 100; kill -9 $(pidof kubelet); sleep 11")
    kubelet = lab.node("worker-1").services["kubelet"]
    assert kubelet.state == "active" and kubelet.since >= 100_000_000
