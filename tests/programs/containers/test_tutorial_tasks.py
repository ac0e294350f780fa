"""What the first tasks of courses show in containers, as their pages print it."""

import pytest

from k8slab.programs.runtime.packages import packages_of
from tests.programs.containers.scenes import Scene, container, mounts
from tests.programs.runtime.test_console import Typist


@pytest.mark.parametrize(
    ("image", "script", "said"),
    (
        ("nginx", "apt-get update -qq; apt-get install curl | grep curl", "curl is already the newest version.\n"),
        ("debian", "apt-get update -qq; apt-get install -y curl | grep -c Setting", "1\n"),
        ("alpine", "apk add wget | grep -c Installing.wget", "1\n"),
        ("gcr.io/google-samples/node-hello:1.0", "ps aux | grep -c ^USER", "1\n"),
        ("ubuntu", "pgrep -c ^leep; pgrep -cf ^[s]leep.9+", "0\n1\n"),
        ("debian", "cat /etc/passwd/ /etc/passwd/a 2>&1 | grep -c Not.a.directory", "2\n"),
    ),
)
def test_lines(image, script, said):
    assert Scene(container(image, "sleep 999")).sh(script) == said


def test_the_whoami_of_courses_has_no_shell_and_tells_its_addresses():
    scene = Scene(container("sixeyed/whoami:21.04"), container("busybox", "sleep 999", "d"))
    assert '"sh": executable file not found' in scene.sh("true")
    assert "Hostname: p\nIP: 127.0.0.1\n" in scene.sh("wget -qO- localhost", "d")


def test_bash_of_red_hat_has_a_prompt_of_its_own():
    typist = Typist("bash", packages=packages_of("centos:7"), env={"HOSTNAME": "p"}, files={"/var/log/": ""}, etc=dict)
    assert typist.type("cd /var/log\r").endswith("[root@p log]# ")


def test_a_pod_in_the_network_of_its_machine_has_its_name():
    assert Scene(container("nginx"), hostNetwork=True).sh("hostname; cat /etc/hostname") == "worker-1\n" * 2


@pytest.mark.parametrize("shared", [False, True])
def test_nginx_has_other_workers_after_a_reload(shared):
    scene = Scene(container("nginx:alpine"), shareProcessNamespace=shared)
    before = [scene.sh(f"pgrep -f ^nginx:.{kind}").split() for kind in ("master", "worker")]
    scene.sh(f"kill -HUP {before[0][0]}")
    master, workers = (scene.sh(f"pgrep -f ^nginx:.{kind}").split() for kind in ("master", "worker"))
    assert master == before[0]
    assert len(workers) == len(before[1]) > 0
    assert not {*workers} & {*before[1]}


def claiming(provisioner):
    """A scene whose Pod `q` has a claim of 1Gi at /data."""
    scene = Scene(container("busybox", "sleep 999"))
    kind = {"apiVersion": "storage.k8s.io/v1", "provisioner": provisioner, "allowVolumeExpansion": True}
    scene.apply("StorageClass", "s", volumeBindingMode="WaitForFirstConsumer", **kind)
    wanted = {"storageClassName": "s", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    scene.apply("PersistentVolumeClaim", "data", spec=wanted)
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    scene.apply(
        "Pod", "q", spec={"containers": [container("busybox", "sleep 1d", **mounts(data="/data"))], "volumes": volumes}
    )
    scene.lab.run("1m")
    return scene


def gibibytes(scene, path):
    return int(scene.kubectl(f"exec q -- df {path}").split()[-5]) / 2**20


def test_a_disk_has_its_own_size_fills_up_and_grows():
    scene = claiming("ebs.csi.aws.com")
    assert 0.9 < gibibytes(scene, "/data") < 1
    assert "attached disks is not simulated" in scene.lab.node(scene.lab.get("pod/q").spec.nodeName).run("df").stderr
    assert "No space left on device" in scene.kubectl("exec q -- dd if=/dev/zero of=/data/big bs=1M count=1500")
    assert " 100% /data" in scene.kubectl("exec q -- df /data")
    scene.kubectl("""patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "3Gi"}}}}'""")
    scene.lab.run("3m")
    assert 2.7 < gibibytes(scene, "/data") < 3
    assert scene.kubectl("exec q -- fallocate -l 1G /data/more") == ""
    assert "No space left on device" in scene.kubectl("exec q -- fallocate -l 2G /data/most")


def test_a_directory_is_as_large_as_the_disk_of_its_machine():
    scene = claiming("rancher.io/local-path")
    assert gibibytes(scene, "/data") == gibibytes(scene, "/")
