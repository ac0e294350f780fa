"""etcd's members: what they agree on in silence is what their messages would have led to."""

from __future__ import annotations

from random import Random

import pytest

from k8slab.base.sim.clock import SECOND, Clock
from k8slab.errors import ApiError
from k8slab.kube.etcd.links import PERFECT, Link
from k8slab.kube.etcd.members import Members
from k8slab.kube.etcd.store import Store
from k8slab.kube.raft.group import Group


class Etcd:
    """A store with members, and everything that was acknowledged."""

    def __init__(self, names="abc", seed=1):
        self.clock, self.store, self.changes, self.late = Clock(), Store(), [], []
        self.members = Members(self.store, self.clock, lambda name: Random(f"{seed}{name}"), names)
        self.members.on_change, self.members.on_late = self.changed, self.late.append

    def changed(self):
        self.changes.append((self.clock.now, "".join(sorted(self.members.serving))))

    def put(self, value):
        return self.store.put("/key", value).mod_revision

    def logs(self):
        self.members.catch_up()
        return {name: (node.log.last, node.log.committed) for name, node in self.members.group.nodes.items()}


def state(group):
    """All that matters of a group: each member's log, marks and term, and what the leader knows of the others."""
    nodes = {
        name: (one.term, one.vote, one.role, one.leader, one.log.last, one.log.last_term, one.log.committed,
               one.log.applied, one.log.stable, group.disks[name].hard_state, group.disks[name].last)
        for name, one in group.nodes.items()
    }  # fmt: skip
    progress = {name: (one.match, one.next, one.state, one.paused, one.told, list(one.flying))
                for name, one in group.leader.office.progress.items() if name in nodes}  # fmt: skip
    return nodes, progress


@pytest.mark.parametrize("down", ["", "c"])
def test_what_is_skipped_leads_to_what_messages_lead_to(down):
    groups = [Group("abc", Random) for _ in range(2)]
    for group in groups:
        group.nodes["a"].campaign(asked=True)
        group.work("a")
        group.settle()
        group.crash(down)
    spoken, silent = groups
    running = sorted(spoken.nodes)
    for number in range(300):
        spoken.leader.propose(number)
        spoken.work("a")
        spoken.settle()
    silent.skip(running, 300, "state")
    assert state(spoken) == state(silent)
    for name in running:
        spoken.compact(name, "state")
        assert spoken.disks[name].snapshot == silent.disks[name].snapshot
    for group in groups:
        if down:
            group.start(down)
        group.leader.propose("more")
        group.work("a")
        group.tick()
        group.settle()
        group.tick()
        group.settle()
        assert [one.log.committed for one in group.nodes.values()] == [302] * 3
    assert state(spoken) == state(silent)


def test_an_idle_group_costs_nothing():
    etcd = Etcd()
    for number in range(20):
        etcd.put(number)
    assert etcd.clock.pending == 0
    assert etcd.logs() == {"a": (21, 21), "b": (21, 21), "c": (21, 21)}


@pytest.mark.parametrize("seed", range(5))
def test_another_member_leads_one_to_two_seconds_after_the_leader_fell_silent(seed):
    etcd = Etcd(seed=seed)
    etcd.put("kept")
    etcd.members.crash("a")
    with pytest.raises(ApiError, match="etcdserver: request timed out"):
        etcd.put("refused")
    etcd.clock.run_for(60 * SECOND)
    (fell, nobody), (rose, serving) = etcd.changes
    assert (fell, nobody, serving) == (0, "", "bc")
    # A second split vote costs another timeout.
    assert SECOND <= rose <= 4 * SECOND
    assert etcd.members.leader in ("b", "c")
    assert etcd.store.get("/key").value == "kept"
    assert etcd.clock.pending == 0


def test_without_a_majority_nothing_is_written_and_nothing_acknowledged_is_lost():
    etcd = Etcd()
    for name in "ab":
        etcd.members.crash(name)
        etcd.clock.run_for(10 * SECOND)
    revision = etcd.store.revision
    with pytest.raises(ApiError) as refused:
        etcd.put("refused")
    assert (refused.value.code, refused.value.message) == (500, "etcdserver: request timed out")
    assert not etcd.members.may_elect
    assert etcd.clock.pending == 0
    etcd.members.start("a")
    etcd.clock.run_for(10 * SECOND)
    assert etcd.store.revision == revision
    assert etcd.put("again") == revision + 1


def test_the_smaller_side_of_a_partition_can_do_nothing():
    etcd = Etcd("abcde")
    for one in "ab":
        for other in "cde":
            etcd.members.connect(one, other, Link(cut=True))
    etcd.clock.run_for(10 * SECOND)
    assert etcd.members.serving == set("cde")
    etcd.put("x")
    assert etcd.logs()["a"] < etcd.logs()["c"]
    for one in "ab":
        for other in "cde":
            etcd.members.connect(one, other, PERFECT)
    etcd.clock.run_for(10 * SECOND)
    assert etcd.members.serving == set("abcde")
    assert len(set(etcd.logs().values())) == 1


def test_a_write_that_timed_out_may_have_happened():
    etcd = Etcd()
    etcd.members.crash("b")
    etcd.members.crash("c")
    with pytest.raises(ApiError, match="timed out"):
        etcd.put("unsure")  # the leader does not know yet that it is alone, and has noted the write
    assert etcd.store.get("/key") is None
    etcd.members.start("b")
    etcd.clock.run_for(10 * SECOND)
    assert etcd.store.get("/key").value == "unsure"
    assert etcd.late == ["/key"]


def test_who_was_away_for_long_gets_a_snapshot():
    etcd = Etcd()
    etcd.members.crash("c")
    for number in range(12_000):
        etcd.put(number)
    assert etcd.logs()["a"][0] == 12_001
    etcd.members.start("c")
    etcd.clock.run_for(5 * SECOND)
    assert etcd.logs()["c"] == etcd.logs()["a"]
    assert etcd.members.revision("c") == etcd.store.revision


@pytest.mark.parametrize("link", [Link(delay=30_000), Link(loss=0.2)])
def test_slow_and_lossy_links_slow_down_and_lose_nothing(link):
    etcd = Etcd()
    for pair in ("ab", "ac", "bc"):
        etcd.members.connect(*pair, link)
    for number in range(100):
        etcd.clock.run_for(SECOND // 3)
        try:
            etcd.put(number)
        except ApiError:
            continue
    for pair in ("ab", "ac", "bc"):
        etcd.members.connect(*pair)
    etcd.clock.run_for(10 * SECOND)
    assert len(set(etcd.logs().values())) == 1
    assert etcd.members.revision("a") == etcd.store.revision > 50
