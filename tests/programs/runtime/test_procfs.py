"""What one sees who looks around in a container: processes, /proc, what privileges allow."""

import re

import pytest

from k8slab import Lab

QUALITIES = """
apiVersion: v1
kind: Pod
metadata: {name: some}
spec: {containers: [{name: a, image: nginx, resources: {requests: {memory: 200Mi}, limits: {memory: 400Mi}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: all}
spec: {containers: [{name: a, image: nginx, resources: {limits: {memory: 200Mi, cpu: 100m}}}]}
"""
INSTALLING = "apt-get update && apt-get install -y lsof nginx zip unzip zsh iputils-ping"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run box --image=busybox -- sleep 1d", echo=False)
    lab.kubectl("run ubuntu --image=ubuntu -- sleep infinity", echo=False)
    lab.kubectl("run strong --image=debian --privileged -- sleep infinity", echo=False)
    lab.kubectl("run old --image=nginx:1.11", echo=False)
    lab.apply(QUALITIES, echo=False)
    lab.run("30s")
    lab.kubectl(["exec", "ubuntu", "--", "sh", "-c", INSTALLING], echo=False)
    lab.kubectl("exec ubuntu -- service nginx start", echo=False)
    return lab


@pytest.mark.parametrize(
    ("pod", "command", "said"),
    [
        # busybox' sh and bash leave their place to the last command, dash does not.
        ("box", "ps", r"^ +1 root +0:00 sleep 1d\n +\d+ root +0:00 ps\n\Z"),
        ("old", "nginx -v; ps x", r"nginx: master process(.*\n)+nginx version: nginx/1\.11\.13$"),
        ("box", "ps; true", r"sh -c ps; true$"),
        ("ubuntu", "ps -o pid,args", r"sh -c ps -o pid,args$"),
        ("ubuntu", "service --status-all", r"^ \[ \+ \]  nginx$"),
        ("ubuntu", "lsof -i :80", r"^nginx .* TCP \*:80 \(LISTEN\)$"),
        ("ubuntu", "lsof -t -i :81", r"\Acommand terminated with exit code 1$"),
        ("ubuntu", "ls -A ~", r"^\.bashrc\n\.profile$"),
        ("ubuntu", "tar --version; grep --version", r"^tar \(GNU tar\) .*\ngrep \(GNU grep\)"),
        ("box", "ls --help", r"\ABusyBox .*\n\nUsage: ls "),
        ("box", "cat /proc/1/oom_score_adj", r"^1000$"),
        ("some", "cat /proc/1/oom_score_adj", r"^98\d$"),
        ("all", "cat /proc/1/oom_score_adj", r"^-997$"),
        ("box", "cat /proc/self/mountinfo", r"^\d+ \d+ 0:\d+ / / rw,relatime - overlay overlay rw$"),
        ("ubuntu", "mknod /tmp/null c 1 3; ls -l /tmp/null", r"^crw-r--r--"),
        ("ubuntu", "mount -t tmpfs none /mnt", r"permission denied"),
        ("strong", "mount -t tmpfs none /mnt && mount", r"^none on /mnt type tmpfs"),
        ("strong", "hostname other; hostname; dmesg", r"^other\n\[ +0\.0+\] Linux version"),
        ("ubuntu", "ping -M do -s 1473 -c 1 10.244.1.1", r"^ping: local error: message too long, mtu=1500$"),
        ("ubuntu", "zsh -c 'echo $((1 + 1))'", r"^2$"),
        (
            "ubuntu",
            "cd /tmp; mkdir -p a/b; echo x > a/b/c; zip -r a a; unzip a -d /tmp/new/er; unzip -l a; cat new/er/a/b/c",
            r"adding: a/b/c \(stored 0%\)\n(.*\n)+   creating: /tmp/new/er/a/b/\n extracting: /tmp/new/er/a/b/c *\n"
            r"(.*\n)+        2  2026-01-01 00:\d\d   a/b/c\n(.*\n)+x\n",
        ),
    ],
)
def test_containers_show_this(lab, pod, command, said):
    output = lab.kubectl(["exec", pod, "--", "sh", "-c", command], echo=False)
    assert re.search(said, output.stdout + output.stderr, re.MULTILINE), output.stdout + output.stderr
