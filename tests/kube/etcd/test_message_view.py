"""Looking at etcd's messages changes nothing, and a message that is lost is really lost."""

from __future__ import annotations

from random import Random

import pytest

from k8slab.base.sim.clock import MILLISECOND, SECOND, Clock
from k8slab.kube.etcd.links import Link
from k8slab.kube.etcd.members import Members
from k8slab.kube.etcd.store import Store
from k8slab.kube.etcd.transport import TRANSIT


class Etcd:
    """A store with members."""

    def __init__(self, seed=1):
        self.clock, self.store, self.changes = Clock(), Store(), []
        self.members = Members(self.store, self.clock, lambda name: Random(f"{seed}{name}"), "abc")
        self.members.on_change = self.changed

    def changed(self):
        self.changes.append((self.clock.now, self.members.leader, sorted(self.members.serving)))

    def sent(self):
        return [(one.source + one.to, one.type) for one in (each.message for each in self.members.post.flights)]


def isolate(members, name):
    for other in {"a", "b", "c"} - {name}:
        members.connect(name, other, Link(cut=True))


@pytest.mark.parametrize("fault", [Members.crash, isolate])
@pytest.mark.parametrize("at", [7 * SECOND, 7_350 * MILLISECOND, 12_345_678])
def test_whoever_looks_changes_nothing(fault, at):
    told = []
    for step in (0, 70 * MILLISECOND, 100 * MILLISECOND, 1_300 * MILLISECOND):
        etcd = Etcd()
        etcd.store.put("/a", 1)
        while step and etcd.clock.now + step < at:
            etcd.clock.run_for(step)
            etcd.members.look()
        etcd.clock.run_until(at)
        etcd.store.put("/b", 2)
        if step:
            etcd.members.look()
        fault(etcd.members, "a")
        etcd.clock.run_for(30 * SECOND)
        told.append(etcd.changes)
    assert told[0]
    assert told == [told[0]] * 4


def test_heartbeats_and_their_answers_are_seen_at_their_time():
    etcd = Etcd()
    etcd.clock.run_for(SECOND)
    etcd.members.look()
    assert etcd.sent() == [("ab", "MsgHeartbeat"), ("ac", "MsgHeartbeat")]
    for expected in ([("ba", "MsgHeartbeatResp"), ("ca", "MsgHeartbeatResp")], []):
        etcd.clock.run_until(etcd.members.next_moment)
        assert etcd.sent() == expected
    assert etcd.clock.now == SECOND + 2 * TRANSIT
    etcd.clock.run_until(etcd.members.next_moment)
    assert (etcd.clock.now, len(etcd.sent())) == (SECOND + 100 * MILLISECOND, 2)


def test_who_comes_later_finds_the_messages_of_that_moment():
    seen = []
    for looks in (True, False):
        etcd = Etcd()
        etcd.clock.run_for(SECOND)
        if looks:
            etcd.members.look()
        etcd.clock.run_for(TRANSIT + 100)
        etcd.members.look()
        seen.append([(each.message, each.due) for each in etcd.members.post.flights])
    assert len(seen[0]) == 2
    assert seen[0] == seen[1]


def test_after_a_write_the_others_hear_that_it_is_committed():
    etcd = Etcd()
    etcd.clock.run_for(1_050 * MILLISECOND)
    etcd.store.put("/a", 1)
    etcd.members.look()
    nodes = etcd.members.group.nodes
    assert [nodes[name].log.committed for name in "abc"] == [2, 1, 1]
    etcd.members.lose("a", "b", "MsgApp")
    etcd.clock.run_for(2 * TRANSIT)
    assert [nodes[name].log.committed for name in "abc"] == [2, 1, 2]
    etcd.clock.run_for(SECOND)  # the next heartbeat says it, too
    assert [nodes[name].log.committed for name in "abc"] == [2, 2, 2]


def test_a_member_without_patience_is_not_heard_while_the_others_hear_their_leader():
    etcd = Etcd()
    etcd.clock.run_for(1_050 * MILLISECOND)
    etcd.members.time_out("b")
    assert etcd.sent() == [("ba", "MsgPreVote"), ("bc", "MsgPreVote")]
    etcd.clock.run_for(10 * SECOND)
    assert etcd.members.leader == "a"
    assert etcd.clock.pending == 0
