"""Settings with which a real node does not start a Pod."""

import pytest

from k8slab import Lab
from k8slab.course.checks.check import Case

LOCAL = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  storageClassName: manual
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /mnt/disk}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
"""


def test_a_local_volume_is_mounted_once_its_directory_exists():
    lab = Lab(workers=1)
    lab.apply(LOCAL, echo=False)
    lab.run("60s")
    message = 'MountVolume.NewMounter initialization failed for volume "disk" : path "/mnt/disk" does not exist'
    assert message in [event.message for event in lab.list("events")]
    assert lab.get("pod/web").status.phase == "Pending"
    lab.node("worker-1").sh("mkdir /mnt/disk", echo=False)
    lab.run("3m")
    assert lab.get("pod/web").status.phase == "Running"


@pytest.mark.parametrize(
    ("name", "value", "starts"),
    [
        ("tcp_syncookies", "true", False),
        ("tcp_syncookies", "1", True),
        ("ip_local_port_range", "1024-65535", False),
        ("ip_local_port_range", "1024 65535", True),
        ("ip_local_reserved_ports", "80,8000-8080", True),
    ],
)
def test_a_sysctl_needs_a_numeric_value(bench, name, value, starts):
    bench.pod(securityContext={"sysctls": [{"name": f"net.ipv4.{name}", "value": value}]})
    bench.run(10)
    assert (bench.state() == "running") == starts
    assert any(text.endswith(f"{name}: invalid argument") for text in bench.messages()) != starts


@pytest.mark.parametrize(
    ("path", "volume", "error"),
    [
        ("/proc", {"emptyDir": {}}, "is not of type proc"),
        ("/proc/sys", {"emptyDir": {}}, "is inside /proc"),
        ("/proc", {"hostPath": {"path": "/proc"}}, ""),
        ("/processed", {"emptyDir": {}}, ""),
    ],
)
def test_only_proc_can_be_mounted_at_proc(bench, path, volume, error):
    bench.pod(container={"volumeMounts": [{"name": "v", "mountPath": path}]}, volumes=[{"name": "v", **volume}])
    bench.run(10)
    assert any(error in text for text in bench.messages("web", "Failed")) if error else bench.state() == "running"


@pytest.mark.parametrize("path", ["/etc/passwd", "/usr/share/nginx/html/index.html"])
def test_the_working_directory_cannot_be_a_file(bench, path):
    bench.pod(container={"workingDir": path})
    bench.run(10)
    assert any(text.endswith("not a directory") for text in bench.messages("web", "Failed"))


def test_strict_supplemental_groups_leave_out_those_of_root():
    lab = Lab(workers=1)
    spec = '{"spec": {"securityContext": {"supplementalGroupsPolicy": "Strict", "supplementalGroups": [7]}}}'
    lab.kubectl(f"run ids --image=alpine --restart=Never --overrides='{spec}' -- id -G", echo=False)
    lab.run("30s")
    assert lab.kubectl("logs ids", echo=False).stdout == "0 7\n"


def test_a_check_creates_the_directory_of_a_learners_local_volume():
    lab = Case({"manifest": LOCAL}).applied(workers=1)
    lab.run("60s")
    assert lab.get("pod/web").status.phase == "Running"
    assert "FailedMount" not in {event.reason for event in lab.list("events")}
