"""What courses about security type on machines."""

import json

import pytest

from k8slab import Lab


@pytest.fixture(scope="module")
def lab():
    made = Lab(workers=1)
    made.run("40s")
    return made


def sh(lab, script, node="control-plane-1"):
    return lab.node(node).sh(script, echo=False)


def test_programs_have_capabilities_of_their_own(lab):
    assert sh(lab, "getcap -r / 2>/dev/null").stdout == "/usr/bin/ping cap_net_raw=ep\n"
    script = "cp /bin/cat /opt/tool; setcap 'cap_net_bind_service,cap_chown+ep' /opt/tool; getcap /opt/tool"
    assert sh(lab, script).stdout == "/opt/tool cap_chown,cap_net_bind_service=ep\n"
    assert sh(lab, "getcap -r /opt").stdout == "/opt/tool cap_chown,cap_net_bind_service=ep\n"
    assert sh(lab, "mv /opt/tool /opt/b; cp /opt/b /opt/c; getcap -r /opt").stdout.split()[0::2] == ["/opt/b"]
    assert sh(lab, "setcap -r /opt/b; getcap /opt/b; echo $?").stdout == "0\n"
    missing = sh(lab, "setcap cap_chown=ep /opt/none")
    assert missing.stderr == "Failed to set capabilities on file '/opt/none': No such file or directory\n"
    assert sh(lab, "setcap cap_none=ep /opt/b").stderr.startswith("fatal error: Invalid argument\nusage: setcap ")


def test_shasum_is_every_sum(lab):
    sums = sh(lab, "printf abc > a; shasum a; shasum -a 256 a; shasum -a 512 a > s; shasum -c s").stdout.splitlines()
    assert sums == [
        "a9993e364706816aba3e25717850c26c9cd0d89d  a",
        "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a",
        "a: OK",
    ]


def test_shasum_names_itself(lab):
    assert sh(lab, "shasum none").stderr == "shasum: none: No such file or directory\n"
    assert (
        sh(lab, "printf abc > a; echo 00  a > s; shasum -c s").stderr
        == "shasum: WARNING: 1 computed checksum did NOT match\n"
    )


def test_visudo_reads_the_rules(lab):
    assert sh(lab, "visudo -c").stdout == "/etc/sudoers: parsed OK\n"
    rules = "ann ALL=(ALL) NOPASSWD: /usr/bin/systemctl restart kubelet, /bin/ls\nCmnd_Alias LOGS = /bin/cat\n"
    assert sh(lab, f"printf '{rules}' > r; visudo -cf r").exit_code == 0
    for line in ("ann", "ann ALL=ls", "ann ALL=/bin/ls,", "ann ALL=/bin/ls" + " " * 10_000 + ","):
        assert sh(lab, f"echo '{line}' > r; visudo -c -f r").exit_code == 1
    wrong = sh(lab, "echo 'ann ALL ALL' > r; visudo -c -f r")
    assert wrong.exit_code == 1
    assert "r:1: syntax error" in wrong.stderr


def test_tokens_are_listed_for_programs(lab):
    script = "kubeadm token create abcdef.0123456789abcdef --ttl 0 >/dev/null; kubeadm token list -o json"
    assert json.loads(sh(lab, script).stdout) == {
        "kind": "BootstrapToken",
        "apiVersion": "output.kubeadm.k8s.io/v1alpha3",
        "token": "abcdef.0123456789abcdef",
        "usages": ["authentication", "signing"],
        "groups": ["system:bootstrappers:kubeadm:default-node-token"],
    }


def results(lab, target, node="control-plane-1"):
    """What kube-bench says of each check, by its number."""
    lines = sh(lab, f"kube-bench run --targets {target} --noremediations", node).stdout.splitlines()
    return {
        line.split()[1]: line.split()[0].strip("[]") for line in lines if line.startswith(("[PASS", "[FAIL", "[WARN"))
    }


def test_kube_bench_judges_a_new_cluster_as_in_reality(lab):
    master, node = results(lab, "master"), results(lab, "node", "worker-1")
    assert {number for number, state in master.items() if state == "FAIL"} == {
        *("1.1.12", "1.2.5", "1.2.15", "1.2.16", "1.2.17", "1.2.18", "1.2.19", "1.3.2", "1.4.1"),
    }
    assert {number for number, state in node.items() if state == "FAIL"} == {"4.1.1", "4.1.9"}
    assert set(results(lab, "etcd").values()) == {"PASS"}
    refused = sh(lab, "kube-bench run --targets=master", "worker-1")
    assert refused.stderr == 'unable to detect running programs for component "apiserver"\n'
    assert refused.exit_code == 1


def test_kube_bench_sees_what_was_mended():
    lab = Lab(workers=0)
    lab.run("40s")
    script = """chmod 644 /etc/kubernetes/admin.conf; chmod 600 /var/lib/kubelet/config.yaml
    useradd -r etcd; chown etcd:etcd /var/lib/etcd
    sed -i 's/    enabled: false/    enabled: true/' /var/lib/kubelet/config.yaml
    sed -i 's/- kube-apiserver$/&\\n    - --profiling=false/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 60"""
    sh(lab, script)
    master, node = results(lab, "master"), results(lab, "node")
    assert (master["1.1.12"], master["1.1.13"], master["1.2.15"], master["1.3.2"]) == ("PASS", "FAIL", "PASS", "FAIL")
    assert (node["4.1.9"], node["4.2.1"]) == ("PASS", "FAIL")
    one = sh(lab, "kube-bench run --targets master --check 1.3.2").stdout
    assert "--profiling=false" in one.partition("== Remediations master ==\n1.3.2 ")[2]
    assert "== Summary total ==\n0 checks PASS\n1 checks FAIL\n0 checks WARN\n0 checks INFO\n" in one


def test_strace_shows_what_a_command_does(lab):
    seen = sh(lab, "echo hi > /tmp/a; strace cat /tmp/a")
    assert seen.stdout == "hi\n"
    lines = seen.stderr.splitlines()
    assert lines[0].startswith('execve("/usr/bin/cat", ["cat", "/tmp/a"], 0x')
    assert 'openat(AT_FDCWD, "/tmp/a", O_RDONLY)    = 3' in lines
    assert r'write(1, "hi\n", 3)                     = 3' in lines
    assert lines[-1] == "+++ exited with 0 +++"
    assert 'mkdir("/tmp/made", 0777)                = 0' in sh(lab, "strace -f mkdir /tmp/made").stderr
    table = sh(lab, "strace -c cat /tmp/a").stderr.splitlines()
    assert table[0] == "% time     seconds  usecs/call     calls    errors syscall"
    assert table[-1].startswith("100.00 ") and table[-1].endswith(" total")
    stopped = sh(lab, "timeout 2 strace sleep 60").stderr
    assert stopped.startswith('execve("/usr/bin/sleep", ') and "exited" not in stopped
    failed = sh(lab, "strace -e openat cat /tmp/none")
    assert 'openat(AT_FDCWD, "/tmp/none", O_RDONLY) = -1 ENOENT (No such file or directory)' in failed.stderr
    assert failed.exit_code == 1


def test_strace_follows_a_process(lab):
    script = "strace -p $(pgrep -x kubelet || pidof kubelet)"
    assert "futex(" in sh(lab, script).stderr
    missing = sh(lab, "strace -p 99999")
    assert missing.stderr == "strace: attach: ptrace(PTRACE_SEIZE, 99999): No such process\n"


def test_trivy_says_that_nothing_is_known(lab):
    seen = sh(lab, "trivy image --severity HIGH,CRITICAL nginx:1.27")
    assert "│ nginx:1.27 │ debian │        -        │" in seen.stdout
    assert "no vulnerability database" in seen.stderr
    assert seen.exit_code == 0
    assert sh(lab, "trivy image ngnix").exit_code == 1
    assert [each.effect for each in seen.not_simulated] == ["placeholder"]


@pytest.mark.parametrize("options", ["--exit-code 1", "-q -f json", "--format sarif"])
def test_trivy_gives_no_result_that_reads_as_clean(lab, options):
    seen = sh(lab, f"trivy image {options} nginx")
    assert (seen.exit_code, seen.stdout, [each.effect for each in seen.not_simulated]) == (1, "", ["refused"])


def test_installed_packages_are_listed_with_their_versions(lab):
    listed = sh(lab, "apt list --installed 2>/dev/null | grep kubelet").stdout
    assert listed == "kubelet/unknown,now 1.37.2-1.1 amd64 [installed,upgradable to: 1.37.6-1.1]\n"
    assert sh(lab, "apt list --installed bash").stdout == "Listing...\nbash/stable,now 5.2.15-2+b8 amd64 [installed]\n"
    assert sh(lab, "dpkg -l | awk '$2 == \"openssl\" {print $3}'").stdout == "3.0.17-1~deb12u2\n"
    assert sh(lab, "apt-mark showhold").stdout == "kubeadm\nkubectl\nkubelet\n"


def test_namespaces_of_containerd_have_images_of_their_own(lab):
    image = "docker.io/library/redis:7.2"
    assert sh(lab, f"ctr run --rm {image} one").stderr == f'ctr: image "{image}": not found\n'
    assert sh(lab, f"ctr image pull {image} >/dev/null; ctr image ls -q").stdout == f"{image}\n"
    assert image not in sh(lab, "ctr -n k8s.io image ls -q").stdout
    assert [line.split() for line in sh(lab, "ctr ns ls").stdout.splitlines()] == [
        ["NAME", "LABELS"],
        ["default"],
        ["k8s.io"],
    ]
    assert sh(lab, f"ctr image rm {image}; ctr image ls -q").stdout == f"{image}\n"


def test_one_logs_in_as_a_user_of_the_machine(lab):
    sh(lab, "useradd -m ann; useradd -m bob; printf 'ann\\tALL=(ALL) NOPASSWD: ALL\\n' >> /etc/sudoers", "worker-1")
    assert sh(lab, "ssh ann@worker-1 'whoami; pwd; sudo whoami'").stdout == "ann\n/home/ann\nroot\n"
    assert sh(lab, "ssh -l bob worker-1 cat /etc/kubernetes/kubelet.conf").exit_code == 1
    assert sh(lab, "ssh bob@worker-1 sudo whoami").exit_code == 1
    assert sh(lab, "ssh worker-1 whoami").stdout == "root\n"
    assert sh(lab, "ssh worker-1 echo -l bob").stdout == "-l bob\n"


def test_kube_bench_runs_as_a_job(lab, tmp_path):
    places = ("/etc/kubernetes", "/var/lib/kubelet")
    container = {
        "name": "kube-bench", "image": "docker.io/aquasec/kube-bench:latest",
        "command": ["kube-bench", "run", "--targets", "node"],
        "volumeMounts": [{"name": f"v{at}", "mountPath": path, "readOnly": True} for at, path in enumerate(places)],
    }  # fmt: skip
    volumes = [{"name": f"v{at}", "hostPath": {"path": path}} for at, path in enumerate(places)]
    pod = {"hostPID": True, "restartPolicy": "Never", "containers": [container], "volumes": volumes}
    job = {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": "kube-bench"},
        "spec": {"template": {"spec": pod}},
    }
    (tmp_path / "job.json").write_text(json.dumps(job))
    lab.kubectl(f"apply -f {tmp_path / 'job.json'}", echo=False)
    lab.run("30s")
    lines = lab.kubectl("logs job/kube-bench", echo=False).stdout.splitlines()
    assert "[FAIL] 4.1.9 Permissions of /var/lib/kubelet/config.yaml are 600 or stricter (Automated)" in lines
    assert "[PASS] 4.2.1 kubelet: --anonymous-auth is false (Automated)" in lines
