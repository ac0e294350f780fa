"""Save a snapshot of etcd, and read its revision."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Back up the cluster's state"
DOMAINS = {"cka": "architecture"}
LESSONS = ("etcd",)
TASK = """
Back up etcd, which runs as a static Pod on `control-plane-1`. `etcdctl` and `etcdutl` are installed there.

- Save a snapshot as `/opt/backup/{ns}.db`.
- Write the snapshot's revision, only the number, to `/opt/backup/revision.txt`.
"""
SOLUTION = """
grep -e -file= /etc/kubernetes/manifests/etcd.yaml
cd /etc/kubernetes/pki/etcd
etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/backup/{ns}.db
etcdutl snapshot status /opt/backup/{ns}.db -w json | jq .revision > /opt/backup/revision.txt
"""
EXPLANATION = """
etcd accepts only clients with a certificate from its own certificate authority. Its static Pod manifest shows where the
files are. `etcdctl` talks to the running server, and `etcdutl` works on files such as the snapshot.
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.sh("mkdir -p /opt/backup")
    return setup.done()


def revision(state: State) -> str:
    result = state.sh("etcdutl snapshot status /opt/backup/{ns}.db")
    state.expect(result.exit_code == 0, "`/opt/backup/{ns}.db` is missing, or is not a snapshot of etcd")
    return str(result.stdout).split(",")[1].strip()


@check("The snapshot is valid", points=3, answers=("journal",))
def snapshot(case: Case) -> None:
    state = State(case)
    revision(state)


@check("Its revision is in the file", points=1, answers=("journal",))
def revision_noted(case: Case) -> None:
    state = State(case)
    state.answer("/opt/backup/revision.txt", revision(state))
