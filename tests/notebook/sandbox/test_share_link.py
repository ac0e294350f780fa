"""Share links: what they carry, and what they may not do."""

import base64
import json
import zlib
from hashlib import sha256
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.base.kubernetes_version import GIT_VERSION
from k8slab.engine.cluster.persistence.formats import SIMULATION
from k8slab.notebook.sandbox import limits
from k8slab.notebook.sandbox.limits import SandboxError
from k8slab.notebook.sandbox.share_link import create_link, open_link

SETUP = {"time": -60_000_000, "kind": "setup", "workers": 1}


def link_of(*entries, simulation=SIMULATION):
    header = {"simulation": simulation, "digest": "", "namespace": "default", "kubernetes": GIT_VERSION}
    lines = "\n".join(json.dumps({"time": 0} | entry) for entry in (header, *entries))
    return "1." + base64.urlsafe_b64encode(zlib.compress(lines.encode())).decode()


def test_a_link_opens_the_same_cluster_with_downloads_off(sandbox):
    sender = sandbox.lab
    sender.fail_node("worker-1")
    sender.run("7m")
    sender.kubectl("config set-context --current --namespace=kube-system", echo=False)
    link = sandbox.share()["link"]
    assert sandbox.open_link(f"{link[:70]}%0A{link[70:]}).")["notice"] == ""
    assert sandbox.lab is not sender
    assert sandbox.lab.list("pods", "default") == sender.list("pods", "default")
    assert (sandbox.lab.namespace, sender.downloads, sandbox.lab.downloads) == ("kube-system", True, False)


def test_a_link_and_a_file_carry_a_question(sandbox):
    shared = sandbox.share(" Why <b>Pending</b>?\n为什么\x1b\u202e\ud800")
    file = base64.b64encode(shared["file"].encode()).decode()
    for opened in (sandbox.open_link(shared["link"]), sandbox.open_upload(file)):
        assert opened["question"] == "Why <b>Pending</b>? 为什么"
    for too_long in (lambda: sandbox.share("?" * 501), lambda: open_link(create_link(sandbox.lab, "?" * 501))):
        with pytest.raises(SandboxError, match="more than 500 characters"):
            too_long()


def test_a_journal_with_a_large_file_is_not_encoded(monkeypatch):
    lab = Lab(workers=1)
    lab.faults.write_file("worker-1", "/root/large", "a" * 2_000_001)
    monkeypatch.delattr("k8slab.base.sim.journal.Journal.dumps")
    assert create_link(lab) == ""


def test_a_stored_link_of_format_1_opens():
    lab, _notice = open_link((Path(__file__).parent / "stored/format-1.link").read_text())
    assert lab.get("deployment/web").spec.template.spec.containers[0].image == "nginx:no-such-tag"
    assert lab.get("node/worker-1").spec.taints[0].key == "node.kubernetes.io/unreachable"
    assert lab.node("control-plane-1").files["/root/note"] == "why?\n"


def test_another_history_opens_with_a_notice():
    faults = [{"kind": "fault", "verb": "fail_node", "targets": [name]} for name in ("renamed", "worker-1")]
    lab, notice = open_link(link_of(SETUP, *faults, simulation=SIMULATION - 1))
    assert "history differs" in notice
    assert list(lab.faults.failed_nodes) == ["worker-1"]
    assert "history differs" in open_link(link_of(SETUP))[1]


def test_a_link_that_is_cut_anywhere_says_so(sandbox):
    link = create_link(sandbox.lab)
    for length in range(len(link)):
        with pytest.raises(SandboxError, match="cut off"):
            open_link(link[:length])


@pytest.mark.parametrize(
    ("link", "message"),
    [
        ("2.abcd", "newer release"),
        ("1.abcdefgh", "damaged"),
        ("1." + "a" * 200_000, "more than 0.1 MB"),
        (link_of(SETUP, {"kind": "note", "text": " " * 3_000_000}), "more than 2 MB"),
        (link_of(), "damaged"),
        (link_of(SETUP | {"workers": 10_000}), "50 workers"),
        (link_of(SETUP | {"workers": [{}] * 51}), "50 workers"),
        (link_of(SETUP | {"downloads": True}), "damaged"),
        (link_of({"kind": "state", "records": ""}), "damaged"),
        (link_of(SETUP, {"kind": "extension", "what": "controller", "name": "mine"}), "Python extensions"),
        (link_of(SETUP, {"kind": "request"}), "damaged"),
        (link_of(SETUP, {"kind": "advance", "until": 10**30}), "seconds to replay"),
    ],
    ids=lambda value: value[:20],
)
def test_a_bad_link_is_refused_and_changes_nothing(sandbox, monkeypatch, link, message):
    monkeypatch.setattr(limits, "MAX_SECONDS", 0.2)
    before = sandbox.lab
    with pytest.raises(SandboxError, match=message):
        sandbox.open_link(link)
    assert sandbox.lab is before


def test_too_many_pods_end_the_replay(sandbox, monkeypatch):
    monkeypatch.setattr(limits, "MAX_PODS", 30)
    sandbox.lab.kubectl("scale deployment web --replicas=40", echo=False)
    sandbox.lab.run("10s")
    with pytest.raises(SandboxError, match="30 Pods"):
        open_link(create_link(sandbox.lab))


def test_a_long_journal_is_shared_as_a_file_that_opens(sandbox):
    noise = "".join(sha256(str(number).encode()).hexdigest() for number in range(300))
    sandbox.lab.kubectl(f"create configmap big --from-literal=a={noise}", echo=False)
    shared = sandbox.share()
    assert shared["link"] == ""
    sandbox.open_upload(base64.b64encode(shared["file"].replace("\n", "\r\n").encode("utf-16")).decode())
    assert (sandbox.lab.get("configmap/big").data["a"], sandbox.lab.downloads) == (noise, False)
