"""File operations in a container give the results that they give on Linux with GNU coreutils."""

import pytest

from k8slab.programs.runtime.filesystem import MARK, Attributes, FileSystem
from tests.engine.kubelet.conftest import Bench
from tests.engine.kubelet.test_mounts import at, shell, start, words

IMAGE = "nginx:1.29"
HTML = "/usr/share/nginx/html"
TREE = (
    "mkdir -p d/e sticky private open; echo x >d/e/f; echo r >plain; echo s >secret; echo p >private/f; "
    "touch sticky/f open/f; chmod 600 secret; chmod 1777 sticky; chmod 777 open; chmod 700 private; "
    "ln -s d/e link; ln -s plain alias"
)
LOCAL_VOLUME = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /mnt}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}
"""
CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk}
spec: {volumeName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


@pytest.mark.parametrize(
    ("user", "script", "expected"),
    [
        (0, f"mv {HTML}/* open; mv open/index.html {HTML}/; ls {HTML}", "index.html"),
        (0, f"find {HTML} -type f -delete; find {HTML}", HTML),
        (0, f"rm -r {HTML}; touch {HTML}/f || echo gone", "gone"),
        (0, "rmdir /mnt; test -d /mnt || echo gone; mkdir /mnt; ls -d /mnt", "gone /mnt"),
        (0, "rm -rf /w; find /w", "/w /w/inner"),
        (0, "rmdir inner || mv inner moved || ls -d inner moved", "inner"),
        (0, "cd d; rm -rf .; ls; find . -delete; ls -a", "e . .."),
        (0, "rm link/f; cp -p secret link/s; stat -c %n:%a d/e/*", "d/e/s:600"),
        (0, "mv secret alias; cat plain alias", "r s"),
        (0, "mv d plain || mkdir -p plain/x || ls d", "e"),
        (0, "cp secret plain; cp -r private copy; stat -c %a plain copy", "644 700"),
        (0, "chmod -R 500 .; readlink link; chmod +w plain; stat -c %a plain", "d/e 700"),
        (7, "rm -f sticky/f open/f; find sticky open -type f", "sticky/f"),
        (7, "cat private/f || cp secret copy || echo denied", "denied"),
        (7, "mv d/e/f open/g; ls open", "f"),
        (7, "mv secret plain; stat -c %u:%a plain", "0:600"),
        (7, "touch d/a own; chmod 600 plain own; stat -c %a own", "600"),
    ],
)
def test_result(user, script, expected):
    common = {"image": IMAGE, "workingDir": "/w"}
    mounts = at("/w"), at("/w/inner", "other")
    main = shell(f"exec 2>/dev/null; {script}", *mounts, securityContext={"runAsUser": user}, **common)
    tree = shell(TREE, at("/w"), name="tree", **common)
    assert words(Bench(preload=(IMAGE,)), main, initContainers=[tree]) == expected.split()


def test_a_directory_of_the_node_outlasts_its_last_file(bench):
    bench.kubelet.files["/srv/site/pages/index.html"] = ""
    start(bench, shell("rm /a/pages/*", at("/a")), volumes=[{"name": "data", "hostPath": {"path": "/srv/site"}}])
    assert "/srv/site/pages/" in bench.kubelet.files.everything()


def test_the_node_and_a_pod_agree_on_the_owner_and_mode_of_a_host_path(bench):
    files = bench.kubelet.files
    files.update({"/srv/site/": "", f"/srv/site{MARK}": str(Attributes(0o700, 7))})
    main = shell("stat -c %a:%u /a; chmod 750 /a", at("/a"))
    assert words(bench, main, volumes=[{"name": "data", "hostPath": {"path": "/srv/site"}}]) == ["700:7"]
    assert FileSystem(files.everything()).stat("/srv/site").mode == 0o750


def test_a_volume_hides_the_files_of_the_distribution(bench):
    assert words(bench, shell("test -e /etc/alpine-release; echo $?", at("/etc"), image="alpine:3.22")) == ["1"]


def test_a_reboot_empties_only_the_empty_dirs_in_memory(bench):
    volumes = [{"name": "data", "emptyDir": {}}, {"name": "other", "emptyDir": {"medium": "Memory"}}]
    main = shell("find /a /b -type f; touch /a/f /b/f; sleep 999", at("/a"), at("/b", "other"))
    start(bench, main, volumes=volumes, restartPolicy="Always")
    bench.kubelet.power_off()
    bench.kubelet.power_on()
    bench.run(30)
    assert bench.kubelet.logs("default", "web") == "/a/f\n"


def test_fs_group_applies_to_the_existing_files_of_a_local_volume(bench):
    bench.apply(LOCAL_VOLUME)
    claim = bench.apply(CLAIM)
    bench.client.update_status(claim.replace(status=claim.status.replace(phase="Bound")))
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "disk"}}]
    start(bench, shell("umask 77; mkdir /a/d; touch /a/d/f", at("/a")), name="first", volumes=volumes)
    main = shell("stat -c %a:%g /a/d /a/d/f", at("/a"))
    assert words(bench, main, volumes=volumes, securityContext={"fsGroup": 9}) == ["2770:9", "660:9"]


def test_a_downward_api_volume_follows_a_resize_and_defaults_to_the_pods_limit(bench):
    fields = [{"containerName": "main", "resource": name} for name in ("requests.cpu", "limits.cpu")]
    volume = {
        "name": "data",
        "downwardAPI": {"items": [{"path": f["resource"], "resourceFieldRef": f} for f in fields]},
    }
    main = shell(
        "sleep 15; cat /a/requests.cpu; echo; cat /a/limits.cpu", at("/a"), resources={"requests": {"cpu": "2"}}
    )
    start(bench, main, volumes=[volume], resources={"limits": {"cpu": "3"}})
    patch = {"spec": {"containers": [{"name": "main", "resources": {"requests": {"cpu": "1"}}}]}}
    bench.client.patch("pods", "web", patch, namespace="default", subresource="resize")
    bench.run(10)
    assert bench.kubelet.logs("default", "web").split() == ["1", "3"]
