"""A Pod that mounts its node's /var/log sees the other Pods' logs appear, grow and disappear."""

import pytest

from k8slab import Lab
from tests.engine.kubelet.test_shared_volumes import start

COPY = "while true; do cp /var/log/containers/app_* /tmp; sleep 5; done"


def start_app(lab):
    lab.kubectl("run app --image=busybox -- sh -c 'echo first; sleep 40; echo second; sleep 1h'", echo=False)
    lab.run("10s")


def start_agent(lab, script, directory="/var/log"):
    start(lab, "agent", "busybox", directory, {"hostPath": {"path": directory}}, script)


def in_agent(lab, script):
    return lab.kubectl(f"exec agent -- sh -c '{script}'", echo=False).stdout


def test_an_agent_keeps_the_log_of_a_later_pod():
    lab = Lab(workers=1)
    start_agent(lab, COPY)
    start_app(lab)
    lab.run("45s")
    lab.kubectl("delete pod app --now", echo=False)
    lab.run("10s")
    assert in_agent(lab, 'cut -d" " -f4 /tmp/app_*') == "first\nsecond\n"
    assert "app_" not in in_agent(lab, "ls /var/log/pods /var/log/containers")
    assert "app_" not in lab.node("worker-1").sh("ls /var/log/pods /var/log/containers", echo=False).stdout


@pytest.mark.parametrize(
    ("directory", "files"), [("/var/log", "containers/app_*"), ("/var/log/pods", "*_app_*/*/0.log")]
)
def test_tail_follows_a_log(directory, files):
    lab = Lab(workers=1)
    start_app(lab)
    start_agent(lab, f"tail -F {directory}/{files}", directory)
    lab.run("20s")
    assert lab.kubectl("logs agent", echo=False).stdout.split()[3::4] == ["first", "second"]


def test_an_agent_continues_after_a_reboot():
    lab = Lab(workers=1)
    start_agent(lab, COPY)
    lab.fail_node("worker-1")
    lab.run("10s")
    lab.faults.recover_node("worker-1")
    lab.run("1m")
    start_app(lab)
    lab.run("10s")
    assert "first" in in_agent(lab, "cat /tmp/app_*")
