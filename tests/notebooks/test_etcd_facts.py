"""What the questions of lesson 16 call right is what happens, and its challenge takes the last prices alone."""

import pytest

from k8slab import Lab
from k8slab.course import Lesson
from tests.notebooks.questions import LESSONS, right

PKI = "/etc/kubernetes/pki/etcd"
SAVE = f"etcdctl --cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key snapshot save /opt/backup.db"
RESTORE = """etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored \\
    --bump-revision 1000000000 --mark-compacted
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"""


def containers(lab):
    """The identities of all nginx containers that run on the workers."""
    listed = (lab.node(name).sh("crictl ps", echo=False).stdout for name in ("worker-1", "worker-2"))
    return {line.split()[0] for text in listed for line in text.splitlines() if " nginx " in line}


def test_an_old_copy_is_refused():
    assert right("etcd", "old-copy") == "Yours is refused"
    lab = Lab(workers=1, seed=7)
    lab.kubectl("create configmap prices --from-literal=apple=4", echo=False)
    old = lab.kubectl("get configmap prices -o yaml", echo=False).stdout
    lab.kubectl(["patch", "configmap", "prices", "-p", '{"data": {"apple": "6"}}'], echo=False)
    answer = lab.kubectl("replace -f -", stdin=old, echo=False)
    assert "Error from server (Conflict)" in answer.stderr
    assert lab.get("configmap/prices").data == {"apple": "6"}


def test_a_restored_backup_stops_what_it_does_not_know():
    assert right("etcd", "back-in-time") == "Two of `shop`, the same as before, without a restart"
    lab = Lab(workers=2, seed=7)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("30s")
    before = containers(lab)
    lab.node("control-plane-1").sh(SAVE, echo=False)
    lab.kubectl("scale deployment shop --replicas=5", echo=False)
    lab.kubectl("create deployment blog --image=nginx:1.29", echo=False)
    lab.run("30s")
    assert len(containers(lab)) == 6
    lab.node("control-plane-1").sh(RESTORE, echo=False)
    lab.run("2m")
    assert len(before) == 2
    assert containers(lab) == before


@pytest.mark.parametrize(
    ("prices", "told"),
    [
        ("apple=4 pear=5 plum=7", ""),
        ("apple=4 pear=2", "not as it was just before it was deleted: pear, plum"),
        ("", "there is no ConfigMap prices"),
    ],
)
def test_the_challenge_takes_the_last_prices(prices, told, monkeypatch):
    monkeypatch.chdir(LESSONS)
    lesson = Lesson("etcd")
    lab = lesson.lab()
    if prices:
        literals = " ".join(f"--from-literal={price}" for price in prices.split())
        lab.kubectl(f"create configmap prices {literals}", echo=False)
    said = repr(lesson.check(lab=lab))
    assert said.startswith("✗" if told else "✓")
    assert told in said
