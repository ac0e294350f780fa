"""Watches a group and fails where one of the paper's safety properties (figure 3) does not hold."""

from __future__ import annotations

from random import Random

from k8slab.kube.raft.group import Group
from k8slab.kube.raft.messages import Configuration, Entry, Snapshot
from k8slab.kube.raft.node import LEADER


class Watched:
    """A group whose members apply a list of values, under watch."""

    def __init__(self, names="abc", seed=0, **options):
        self.leaders, self.agreed, self.applied = {}, {}, {}
        self.group = Group(names, lambda name: Random(f"{seed}{name}"), self.apply, options)
        self.group.restored = self.restore
        self.cut = set()

    def apply(self, name, entry):
        # State Machine Safety: nobody applies another entry at the same index.
        assert self.agreed.setdefault(entry.index, entry) == entry
        self.applied[name] = (*self.applied.get(name, ()), entry.data)

    def restore(self, name, data):
        self.applied[name] = data or ()

    def passes(self, message):
        return frozenset((message.source, message.to)) not in self.cut

    def settle(self):
        self.group.settle(self.passes)
        self.check()

    def tick(self, times=1):
        for _ in range(times):
            self.group.tick()
            self.settle()

    def elect(self, name):
        """Have a member win an election."""
        self.group.nodes[name].campaign()
        self.group.work(name)
        self.settle()
        assert self.group.leader.name == name
        return self.group.leader

    def propose(self, *data):
        leader = self.group.leader
        leader.propose_all(data)
        self.group.work(leader.name)
        self.settle()

    def change(self, change):
        leader = self.group.leader
        leader.propose_change(change)
        self.group.work(leader.name)
        self.settle()

    def check(self):
        nodes = self.group.nodes.values()
        for node in nodes:
            if node.role == LEADER:
                # Election Safety: at most one leader in a term.
                assert self.leaders.setdefault(node.term, node.name) == node.name
                self.check_complete(node)
        self.check_matching([node.log for node in nodes])

    def check_complete(self, leader):
        """Leader Completeness: a leader has all that was committed in earlier terms."""
        for index, entry in self.agreed.items():
            if entry.term < leader.term and index > leader.log.offset:
                assert leader.log.slice(index, index) == [entry]

    def check_matching(self, logs):
        """Log Matching: an entry with the same index and term is the same, and so is everything before it."""
        for one in logs:
            for other in logs:
                first = max(one.offset, other.offset) + 1
                ones, others = one.slice(first, one.last), other.slice(first, other.last)
                common = [
                    at for at, (left, right) in enumerate(zip(ones, others, strict=False)) if left.term == right.term
                ]
                if common:
                    assert ones[: common[-1] + 1] == others[: common[-1] + 1]


def log(*terms, voters="abc"):
    """The disk of a member whose entries have these terms: for figures of the paper."""
    start = Snapshot(configuration=Configuration(frozenset(voters)))
    return start, [Entry(term, index, f"{term}.{index}") for index, term in enumerate(terms, 1)]
