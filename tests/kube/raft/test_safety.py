"""The four safety properties, and what clients see, whatever networks, machines and disks do."""

from __future__ import annotations

from random import Random

from hypothesis import given, settings
from hypothesis import strategies as st

from k8slab.kube.raft import Change, Dropped, SingleChange
from k8slab.kube.raft.membership import ADD, REMOVE
from k8slab.kube.raft.node import LEADER
from tests.kube.raft.histories import Call, is_linearizable
from tests.kube.raft.safety import Watched

NAMES = "abcde"


class World(Watched):
    """A group to which things happen by chance; its clients write numbers into a register, and read it."""

    def __init__(self, size, seed):
        super().__init__(NAMES[:size], seed, election_ticks=4)
        self.size, self.chance = size, Random(seed)
        self.time = self.number = 0
        self.calls = {}
        self.waiting = {}

    def apply(self, name, entry):
        super().apply(name, entry)
        if isinstance(entry.data, int) and entry.data in self.waiting and self.waiting[entry.data] == name:
            self.answer(entry.data, entry.data)

    def value(self, name):
        return next((each for each in reversed(self.applied.get(name, ())) if isinstance(each, int)), None)

    def ask(self, name, write):
        """A client asks a member, which answers once it knows."""
        self.number += 1
        number, node = self.number, self.group.nodes[name]
        try:
            if write:
                node.propose(number)
            else:
                node.read(number)
        except Dropped:
            return
        self.calls[number] = Call(self.time, None, write, number if write else None)
        self.waiting[number] = name
        self.group.work(name)

    def answer(self, number, value):
        if self.waiting.pop(number, None) is not None:
            self.calls[number] = self.calls[number]._replace(end=self.time, value=value)

    def look(self):
        """Serve the reads whose index is applied."""
        for name, node in self.group.nodes.items():
            ready = [one for one in self.group.reads[name] if one.index <= node.log.applied]
            self.group.reads[name] = [one for one in self.group.reads[name] if one not in ready]
            for one in ready:
                self.answer(one.context, self.value(name))

    def happen(self):
        """One thing happens."""
        group, chance = self.group, self.chance
        self.time += 1
        name = chance.choice(sorted(group.disks))
        what = chance.random()
        if name not in group.nodes:
            if what < 0.2:
                group.start(name)
        elif what < 0.12:
            group.nodes[name].tick()
            group.work(name)
        elif what < 0.80:
            for _ in range(self.size):
                self.carry()
        elif what < 0.93:
            self.ask(name, what < 0.88)
        elif what < 0.94:
            group.crash(name)
            self.waiting = {number: who for number, who in self.waiting.items() if who != name}
        elif what < 0.95:
            self.cut = {frozenset((name, other)) for other in group.disks if other != name}
        elif what < 0.97:
            self.cut = set()
        elif what < 0.98:
            group.compact(name, self.applied.get(name, ()), keep=chance.randrange(3))
        elif what < 0.99:
            group.nodes[name].transfer(chance.choice(sorted(group.disks)))
            group.work(name)
        else:
            self.replace(name)
        self.look()
        self.check()

    def carry(self):
        """A message arrives: any of those under way, perhaps twice, perhaps never."""
        flying, chance = self.group.flying, self.chance
        if flying:
            message = flying.pop(chance.randrange(min(len(flying), 4)))
            if chance.random() < 0.05:
                flying.append(message)
            if self.passes(message) and chance.random() > 0.05:
                self.group.deliver(message)
            else:
                self.group.lose(message)

    def replace(self, name):
        """A member has lost its disk: it is removed, and a new one comes in its place."""
        leader = self.group.leader
        if leader is None or leader.office.transferee or leader.name == name or len(self.group.disks) > self.size:
            return
        new = f"{name}'"
        if new in self.group.disks or name not in leader.configuration.voters:
            return
        leader.propose_change(Change((SingleChange(REMOVE, name), SingleChange(ADD, new))))
        self.group.work(leader.name)
        self.group.remove(name)
        self.group.add(new)


@settings(max_examples=100, deadline=None, derandomize=True)
@given(st.sampled_from([1, 2, 3, 3, 3, 5]), st.integers(0, 1 << 30))
def test_safety_and_linearizability_hold_whatever_happens(size, seed):
    world = World(size, seed)
    for _ in range(400):
        world.happen()
    assert is_linearizable(list(world.calls.values()))


@settings(max_examples=15, deadline=None, derandomize=True)
@given(st.integers(0, 1 << 30))
def test_a_group_whose_members_hear_each_other_again_goes_on(seed):
    world = World(3, seed)
    for _ in range(150):
        world.happen()
    world.cut = set()
    for name in list(world.group.disks):
        if name not in world.group.nodes:
            world.group.start(name)
    world.tick(60)
    leaders = [one for one in world.group.nodes.values() if one.role == LEADER]
    assert len(leaders) == 1
    world.propose("after")
    members = leaders[0].configuration.members
    assert all(world.applied[name][-1] == "after" for name in members)


def test_the_checks_find_a_wrong_history():
    one, other = Call(1, 2, True, "x"), Call(3, 4, True, "y")
    assert is_linearizable([one, other, Call(5, 6, False, "y")])
    assert not is_linearizable([one, other, Call(5, 6, False, "x")])
    assert is_linearizable([one, Call(3, None, True, "y"), Call(5, 6, False, "x"), Call(7, 8, False, "y")])
    assert not is_linearizable([one, Call(3, None, True, "y"), Call(5, 6, False, "y"), Call(7, 8, False, "x")])
