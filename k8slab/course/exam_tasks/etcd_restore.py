"""Restore etcd from a snapshot."""

from pathlib import PurePosixPath
from random import Random
from typing import Any

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import CONTROL_PLANE, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Recover a deleted namespace"
DOMAINS = {"cka": "architecture"}
LESSONS = ("etcd", "control-plane")
TASK = """
The namespace `{ns}` was deleted by mistake. `/opt/backup/etcd.db` on `control-plane-1` is a snapshot of etcd from
before that. `etcdutl` is installed.

- Restore the snapshot to the new data directory `/var/lib/etcd-{ns2}`, and make etcd use it.
- The original Deployment `{app}` must be back in the namespace `{ns}`.
"""
SOLUTION = """
etcdutl snapshot restore /opt/backup/etcd.db --data-dir /var/lib/etcd-{ns2} --bump-revision 1000000 --mark-compacted
sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-{ns2}|' /etc/kubernetes/manifests/etcd.yaml
until kubectl -n {ns} get deployment {app}; do sleep 10; done
"""
EXPLANATION = """
`etcdutl snapshot restore` only writes a data directory. etcd uses it once the `hostPath` of the volume `etcd-data` in
its static Pod manifest points there. `--bump-revision` and `--mark-compacted` make the controllers discard their
caches, which are newer than the snapshot.
"""
SAVE = "etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/backup/etcd.db"


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    setup.sh(f"sleep 10; mkdir -p /opt/backup; cd /etc/kubernetes/pki/etcd; {SAVE}")
    setup.kubectl("delete namespace {ns}")
    return setup.done()


def data_directory(spec: Any) -> str:
    """Return the directory on the node that etcd's `--data-dir` refers to, or "" if there is none."""
    container = spec.containers[0]
    flags = (one.partition("=") for one in (*(container.command or ()), *(container.args or ())))
    inside = PurePosixPath({name: value for name, _, value in flags}.get("--data-dir", ""))
    on_node = {one.name: one.hostPath.path for one in spec.volumes or () if one.hostPath}
    for mount in sorted(container.volumeMounts or (), key=lambda one: -len(one.mountPath)):
        if mount.name in on_node and inside.is_relative_to(mount.mountPath):
            return str(on_node[mount.name] / inside.relative_to(mount.mountPath))
    return ""


def is_restored(state: State, kind: str, name: str) -> None:
    saved: Any = state.prepared.at("5s").get(kind.lower(), state.ns, state.fill(name))
    is_same = state.get(kind, name).metadata.uid == saved.metadata.uid
    state.expect(is_same, f"the {kind} `{name}` is new, and not restored")


@check("etcd runs on the new data directory", points=2, answers=("journal",))
def directory(case: Case) -> None:
    state = State(case)
    state.component_ready("etcd")
    used = data_directory(state.get("Pod", f"etcd-{CONTROL_PLANE}", "kube-system").spec)
    state.expect(used == state.fill("/var/lib/etcd-{ns2}"), "etcd does not use `/var/lib/etcd-{ns2}` on the node")
    is_restored(state, "Namespace", "{ns}")


@check("The original Deployment is back", points=3, answers=("journal",))
def restored(case: Case) -> None:
    state = State(case)
    state.component_ready("kube-apiserver")
    is_restored(state, "Deployment", "{app}")
