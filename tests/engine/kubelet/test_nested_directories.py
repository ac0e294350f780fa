"""Pods that mount a machine's directories in and around each other see the same files."""

import json

import pytest

from k8slab import Lab
from k8slab.engine.kubelet.server import execs
from tests.programs.plugins.commands.test_workshop_commands import SLEEP, start

PATHS = {"all": "/", "outer": "/vol", "inner": "/vol/in"}


def place(pod):
    return "/m" + "/vol/in".removeprefix(PATHS[pod].rstrip("/"))


def sh(lab, pod, script):
    return lab.kubectl(f"exec {pod} -- sh -c '{script}'", echo=False).stdout


@pytest.fixture(scope="module")
def mounted():
    lab = Lab(workers=1)
    for name, path in PATHS.items():
        container = {"name": "c", "image": "busybox", "command": ["sleep", "1d"]}
        container["volumeMounts"] = [{"name": "v", "mountPath": "/m"}]
        spec = {"containers": [container], "volumes": [{"name": "v", "hostPath": {"path": path}}]}
        lab.apply(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}), echo=False)
        lab.run("20s")
    return lab


@pytest.mark.parametrize("writer", PATHS)
def test_what_one_writes_and_removes_all_see(mounted, writer):
    lab = mounted.fork()
    sh(lab, writer, f"mkdir -p {place(writer)}; echo a >> {place(writer)}/f; sleep 1; echo b >> {place(writer)}/f")
    assert [sh(lab, pod, f"cat {place(pod)}/f") for pod in PATHS] == ["a\nb\n"] * 3
    assert lab.node("worker-1").sh("cat /vol/in/f").stdout == "a\nb\n"
    sh(lab, "outer", "rm /m/in/f")
    assert [sh(lab, pod, f"ls {place(pod)}") for pod in PATHS] == [""] * 3


def test_who_has_all_of_a_machine_sees_what_is_written_there_later(mounted):
    lab = mounted.fork()
    lab.node("worker-1").sh("echo one > /etc/note; echo two > /vol/in/note")
    assert sh(lab, "all", "cat /m/etc/note /m/vol/in/note") == "one\ntwo\n"


@pytest.mark.parametrize("paths", [("/x", "/x", "/x/in"), ("/x/in", "/x", "/x"), ("/", "/x/in", "/x/in")])
def test_one_pod_may_mount_a_directory_several_times(paths, monkeypatch):
    volumes = [{"name": f"v{number}", "hostPath": {"path": path}} for number, path in enumerate(paths)]
    mounts = [{"name": each["name"], "mountPath": f"/{each['name']}"} for each in volumes]
    lab = start("busybox", {"volumes": volumes}, command=SLEEP, volumeMounts=mounts)
    files = [f"/v{number}{'/x/in'.removeprefix(path.rstrip('/'))}/f" for number, path in enumerate(paths)]
    sh(lab, "p", f"echo a >> {files[0]}; echo b >> {files[0]}")
    assert sh(lab, "p", f"cat {' '.join(files)}") == "a\nb\n" * 3
    # A long loop's writes are delivered in batches.
    monkeypatch.setattr(execs, "SINGLE_WRITES", 4)
    sh(lab, "p", f"for n in $(seq 5); do echo c >> {files[1]}; echo d >> {files[2]}; done")
    assert sh(lab, "p", f"cat {' '.join(files)}") == ("a\nb\n" + "c\nd\n" * 5) * 3
