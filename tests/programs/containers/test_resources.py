"""What commands take of a container's memory and processors, and what its kernel does about it."""

import pytest

from k8slab import Lab

POD = """
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  restartPolicy: {policy}
  containers:
  - name: main
    image: {image}
    command: {command}
    resources: {{limits: {{memory: 50Mi}}}}
    volumeMounts: [{{name: cache, mountPath: /cache}}]
  volumes: [{{name: cache, emptyDir: {{medium: Memory}}}}]
"""
IDLE = "[sleep, 1d]"


def started(name, command=IDLE, image="alpine", policy="Always"):
    lab = Lab()
    lab.apply(POD.format(name=name, command=command, image=image, policy=policy), echo=False)
    lab.run("20s")
    return lab


@pytest.mark.parametrize("place", ["/dev/shm/fill", "/cache/fill"])
def test_files_in_memory_count_as_memory(place):
    script = f'[sh, -c, "echo begun; dd if=/dev/zero of={place} bs=1M count=%d; echo done; sleep 1h"]'
    lab = started("much", script % 100, policy="Never")
    assert "OOMKilled" in lab.kubectl("get pod much", echo=False).text
    assert lab.kubectl("logs much", echo=False).text == "begun\n"
    little = started("little", script % 20, policy="Never")
    assert "Running" in little.kubectl("get pod little", echo=False).text
    assert little.kubectl("logs little", echo=False).text.startswith("begun\n20+0 records in\n20+0 records out\n")


@pytest.mark.parametrize(
    ("image", "line"),
    [
        ("polinux/stress", "stress --vm 1 --vm-bytes 250M --timeout 10s"),
        ("alpine", "tail /dev/zero"),
        ("alpine", "dd if=/dev/zero of=/cache/x bs=1M count=80"),
    ],
)
def test_a_command_that_takes_too_much_ends_its_container(image, line):
    lab = started("shared", image=image)
    found = lab.kubectl(f"exec shared -- {line}", echo=False)
    assert found.stderr.endswith("command terminated with exit code 137\n")
    lab.run("5s")
    text = lab.kubectl("describe pod shared", echo=False).text
    assert "OOMKilled" in text and "Restart Count:  1" in text


def test_a_volume_in_memory_is_as_large_as_its_pod_may_be():
    lab = started("shared")
    lab.kubectl("exec shared -- dd if=/dev/zero of=/cache/x bs=1M count=20", echo=False)
    row = lab.kubectl("exec shared -- df -m /cache", echo=False).text.splitlines()[1].split()
    assert row == ["tmpfs", "50", "20", "30", "40%", "/cache"]
    used = "exec shared -- cat /sys/fs/cgroup/memory.current"
    before = int(lab.kubectl(used, echo=False).text)
    lab.kubectl("exec shared -- rm /cache/x", echo=False)
    assert before - int(lab.kubectl(used, echo=False).text) == 20 << 20


@pytest.mark.parametrize("script", ["yes > /dev/null", "while true; do :; done"])
def test_a_command_that_computes_shows_in_its_pods_use(script):
    lab = started("shared")
    lab.node("control-plane-1").sh(f"kubectl exec shared -- sh -c '{script}' & sleep 60", echo=False)
    assert int(lab.kubectl("top pod shared --no-headers", echo=False).text.split()[1].rstrip("m")) > 900
