"""What a machine shows of the containers on it: control groups and namespaces."""

import json
import re

import pytest

from tests.notebook.terminal.test_interactive_exec import Typist
from tests.programs.plugins.commands.test_workshop_commands import SLEEP, sh, start

MIB = 1 << 20


@pytest.fixture(scope="module")
def lab():
    return start("nginx", resources={"limits": {"memory": "64Mi", "cpu": "500m"}})


def on_machine(lab, script):
    return lab.node("worker-1").sh(script).stdout


def test_a_process_names_the_group_that_has_its_limits(lab):
    group = on_machine(lab, "cat /proc/$(pgrep -o nginx)/cgroup").strip().removeprefix("0::")
    uid = lab.get("pod/p").metadata.uid.replace("-", "_")
    assert re.fullmatch(rf"/kubepods.slice/kubepods-pod{uid}.slice/cri-containerd-\w{{64}}.scope", group)
    for place in (group, group.rpartition("/")[0]):
        assert on_machine(lab, f"cat /sys/fs/cgroup{place}/{{memory.max,cpu.max}}") == f"{64 * MIB}\n50000 100000\n"


def test_pods_without_requests_have_a_slice_without_limits(lab):
    asked = "cat /sys/fs/cgroup/kubepods.slice/kubepods-besteffort.slice/*/memory.max | sort -u"
    assert on_machine(lab, asked) == "max\n"


def test_a_container_without_a_limit_has_that_of_its_pod():
    lab = start("busybox", {"resources": {"limits": {"memory": "96Mi"}}}, command=SLEEP)
    assert sh(lab, "cat /sys/fs/cgroup/memory.max").stdout == f"{96 * MIB}\n"


def test_pause_holds_the_network_of_its_pod(lab):
    assert [line.split()[-1] for line in on_machine(lab, "lsns -n -t net").splitlines()] == ["/sbin/init", "/pause"]
    listed = on_machine(lab, "ip netns exec $(ip netns | cut -d' ' -f1) iptables -L -n")
    assert listed.startswith("Chain INPUT (policy ACCEPT)") and "KUBE" not in listed


def test_a_debugging_container_learns_as_whom_its_target_runs():
    lab = start("registry.k8s.io/pause:3.10", securityContext={"runAsUser": 10001, "runAsGroup": 3000})
    lab.kubectl("debug p --image=busybox --target=c -c look -- sleep 1d", echo=False)
    lab.run("20s")
    said = lab.kubectl("exec p -c look -- sh -c 'grep ^[UG]id /proc/1/status; ls /proc/1/root'", echo=False).stdout
    assert said.split()[:10] == ["Uid:", *["10001"] * 4, "Gid:", *["3000"] * 4]
    assert "pause" in said.split() and "bin" not in said.split()


def test_tree_draws_directories(lab):
    script = "apt-get install -y tree > /dev/null; mkdir -p t/a/b; touch t/a/f t/g; tree t; tree -L 1 -d t"
    assert on_machine(lab.fork(), script) == (
        "t\n├── a\n│   ├── b\n│   └── f\n└── g\n\n3 directories, 2 files\nt\n└── a\n\n2 directories\n"
    )


def test_kubectl_on_a_machine_gives_a_prompt(lab):
    lab = lab.fork()
    lab.keyboard = typist = Typist("echo $NGINX_VERSION", "exit")
    lab.node("control-plane-1").sh("kubectl exec -it p -- sh")
    assert re.fullmatch(r"1\.\d+\.\d+\n", typist.screen)


def test_a_machine_joins_by_a_file(lab):
    lab = lab.fork()
    _, _, place, _, token, _, pinned = (
        lab.node("control-plane-1").sh("kubeadm token create --print-join-command").stdout.split()
    )
    way = {"apiServerEndpoint": place, "token": token, "caCertHashes": [pinned]}
    text = json.dumps({"kind": "JoinConfiguration", "discovery": {"bootstrapToken": way}})
    said = on_machine(lab, f"kubeadm reset -f; sleep 70; echo '{text}' > join.yaml; kubeadm join --config=join.yaml")
    assert "This node has joined the cluster" in said
    assert "unable to read config" in lab.node("worker-1").sh("kubeadm join --config none.yaml").stderr


@pytest.fixture(scope="module")
def left():
    """A machine on which a database has left its files."""
    spec = {"volumes": [{"name": "v", "hostPath": {"path": "/data/db"}}]}
    mounts = [{"name": "v", "mountPath": "/var/lib/mysql"}]
    lab = start("mysql:8.4", spec, env=[{"name": "MYSQL_ROOT_PASSWORD", "value": "x"}], volumeMounts=mounts)
    lab.run("60s")
    lab.kubectl("delete pod p", echo=False)
    return lab


def test_a_machine_shows_the_files_of_a_database_as_its_container_did(left):
    assert on_machine(left, "stat -c '%a %u %s' /data/db/ibdata1") == f"640 999 {12 * MIB}\n"


def test_what_a_pod_has_left_can_be_removed(left):
    lab = left.fork()
    assert lab.node("worker-1").sh("rm -rf /data/db").exit_code == 0
    assert "No such file or directory" in lab.node("worker-1").sh("ls /data/db").stderr


def test_an_image_can_go_with_its_last_container():
    lab = start("busybox", {"restartPolicy": "Never"}, command=["true"])
    assert "busybox" in on_machine(lab, "crictl rmi --prune > /dev/null; crictl images")
    script = "crictl rm $(crictl ps -aq --state exited) > /dev/null; crictl rmi --prune > /dev/null; crictl images"
    assert "busybox" not in on_machine(lab, script)


def test_an_address_names_its_sandbox_and_that_its_image(lab):
    noted = on_machine(lab, f"cat /run/cni-ipam-state/kindnet/{lab.get('pod/p').status.podIP}").split()[0]
    about = json.loads(on_machine(lab, f"crictl inspectp {noted}"))
    assert (about["status"]["metadata"]["name"], about["info"]["image"]) == ("p", "registry.k8s.io/pause:3.10")


def test_listed_rules_say_what_they_do(lab):
    assert "MARK or 0x4000" in on_machine(lab, "iptables -t nat -L KUBE-MARK-MASQ")
    assert on_machine(lab, "iptables -t nat -L KUBE-SERVICES").rstrip().endswith("ADDRTYPE match dst-type LOCAL")


LOCAL = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: ssd}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /mnt/ssd}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: user}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /pages}]}]
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
"""


def test_the_tables_of_mounts_lead_to_the_directory_of_a_local_volume(lab):
    lab = lab.fork()
    on_machine(lab, "mkdir /mnt/ssd")
    lab.apply(LOCAL, echo=False)
    lab.run("60s")
    place = f"/var/lib/kubelet/pods/{lab.get('pod/user').metadata.uid}/volumes/kubernetes.io~local-volume/ssd"
    assert on_machine(lab, "findmnt | grep local-volume").split()[:2] == [place, "/dev/sda1[/mnt/ssd]"]
    assert on_machine(lab, "mount | grep local-volume").startswith(f"/dev/sda1 on {place} type ext4")
    assert "local-volume" not in on_machine(lab, "df")
    disk, volume = (row.split() for row in on_machine(lab, "df -a -t ext4").splitlines()[1:])
    assert (disk[-1], volume) == ("/", [*disk[:-1], place])
    assert "/pages" in lab.kubectl("exec user -- df -a -x tmpfs", echo=False).stdout
    assert lab.kubectl("exec user -- findmnt -n -o SOURCE /pages", echo=False).stdout == "/dev/sda1[/mnt/ssd]\n"
