"""The picture of etcd's members: clicks are faults of the lab, and it shows what has become of them."""

from __future__ import annotations

import re

import pytest

pytest.importorskip("anywidget", reason="the live view needs the extra 'widgets'")

from k8slab import Lab


@pytest.fixture(scope="module")
def start():
    lab = Lab(workers=1, control_planes=3)
    lab.run("10s")
    return lab


@pytest.fixture
def view(start):
    lab = start.fork()
    made = lab.etcd.view()
    made.lab = lab
    made._player._start = lambda: None  # the test calls the player's frames itself
    click(made, "hello")
    yield made
    made.close()


def click(view, act):
    view.intent = {"n": str(view.intent), "act": act}
    view._player.frame(0.0)


def acts(view, verb):
    return list(dict.fromkeys(re.findall(f'data-act="{verb} ([^"]*)"', view.picture)))


def test_heartbeats_are_on_their_way_and_one_is_dropped(view):
    one = "control-plane-1 control-plane-2 MsgHeartbeat"
    assert acts(view, "drop_message") == [one, one.replace("plane-2", "plane-3")]
    click(view, f"drop_message {one}")
    assert len(acts(view, "drop_message")) == 1
    click(view, "step")
    assert acts(view, "drop_message") == ["control-plane-3 control-plane-1 MsgHeartbeatResp"]
    click(view, f"drop_message {one}")
    assert "no MsgHeartbeat is in flight from control-plane-1 to control-plane-2" in view.said


def test_a_link_is_cut_and_mended(view):
    click(view, "cut_link control-plane-1 control-plane-2")
    assert acts(view, "mend_link") == ["control-plane-1 control-plane-2"]
    click(view, "mend_link control-plane-1 control-plane-2")
    assert acts(view, "mend_link") == []


def test_the_others_elect_a_leader_before_ones_eyes(view):
    click(view, "crash etcd")
    assert acts(view, "start") == ["etcd"]
    asked = []
    while not any(each.endswith("MsgPreVote") for each in asked):
        click(view, "step")
        asked = acts(view, "drop_message")
        assert view.lab.now < 15
    click(view, "run 1")
    assert re.search("control-plane-[23] is the leader in term 3", view.picture)
    assert view.lab.etcd.leader in ("control-plane-2", "control-plane-3")


def test_a_master_without_power_is_switched_on_again(view):
    view.lab.fail_node("control-plane-3")
    view.lab.run("1m")
    click(view, "step")
    assert acts(view, "recover_node") == ["control-plane-3"]
    assert "log ends at index" in view.picture
    click(view, "recover_node control-plane-3")
    click(view, "run 60")
    assert acts(view, "crash") == ["etcd", "etcd-2", "etcd-3"]


def test_nothing_but_the_pictures_own_faults_can_be_asked_for(view):
    click(view, "fail_node worker-1")
    assert view.lab.faults.failed_nodes == {}


def test_what_was_clicked_is_lived_through_again(view):
    for act in ("step", "drop_message control-plane-2 control-plane-1 MsgHeartbeatResp", "time_out control-plane-2",
                "cut_link control-plane-1 control-plane-3", "run 10"):  # fmt: skip
        click(view, act)
    assert view.said == ""
    again = view.lab.fork()
    assert again.history.digest() == view.lab.history.digest()
    assert [again.cluster.etcd.place(name) for name in again.cluster.etcd.group.disks] == [
        view.lab.cluster.etcd.place(name) for name in view.lab.cluster.etcd.group.disks
    ]


def test_a_notebook_keeps_the_picture(view):
    click(view, "crash etcd-2")
    data, _ = view._repr_mimebundle_()
    assert "down" in data["text/plain"]
    assert "data-act=" not in data["text/html"]
    assert data["text/html"].count("<svg") == 1
