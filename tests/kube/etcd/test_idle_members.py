"""Etcd's members fall silent whatever has happened to them, and it leads to what all their messages would lead to."""

from __future__ import annotations

import pytest

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.kube.etcd.links import PERFECT, Link
from tests.kube.etcd.test_members import Etcd

NAMES = "abcde"


def lose_the_leader(members):
    members.crash("a")


def lose_the_majority(members):
    for name in "ade":
        members.crash(name)


def cut(*groups):
    """A fault: machines of different groups do not reach each other."""

    def fault(members):
        for one, other in ((one, other) for one in groups[0] for other in groups[1]):
            members.connect(one, other, Link(cut=True))

    fault.__name__ = f"cut {'|'.join(groups)}"
    return fault


FAULTS = [lose_the_leader, lose_the_majority, cut("c", "abde"), cut("ab", "cde"), cut("a", "c")]


def write_for(etcd, seconds, look=False):
    """Time in which somebody renews a Lease every two seconds; with ``look`` each message is sent."""
    for number in range(seconds // 2):
        for _ in range(10):
            etcd.clock.run_for(200 * MILLISECOND)
            if look:
                etcd.members.look()
        if etcd.members.serving:
            etcd.put(number)


def standing(etcd):
    """All about the members that decides what they do next."""
    etcd.members.catch_up()
    return {
        name: (one.role, one.term, one.vote, one.leader, one.log.last, one.log.committed, one._elapsed, one._timeout)
        for name, one in etcd.members.group.nodes.items()
    }


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
def test_an_hour_costs_no_more_messages_than_a_minute(fault):
    etcd = Etcd(NAMES)
    fault(etcd.members)
    write_for(etcd, 60)
    assert etcd.clock.pending == 0
    fired = etcd.clock.fired
    write_for(etcd, 3600)
    assert etcd.clock.fired == fired


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
def test_silence_leads_to_what_every_single_message_leads_to(fault, seed):
    found = []
    for look in (False, True):
        etcd = Etcd(NAMES, seed)
        fault(etcd.members)
        write_for(etcd, 120, look)
        etcd.clock.run_for(777 * MILLISECOND)
        for name in NAMES:
            etcd.members.start(name)
        for one, other in ((one, other) for one in NAMES for other in NAMES if one < other):
            etcd.members.connect(one, other, PERFECT)
        etcd.clock.run_for(3 * SECOND)
        back = standing(etcd)
        etcd.members.crash(etcd.members.leader)
        etcd.clock.run_for(3 * SECOND)
        found.append((etcd.changes, back, standing(etcd)))
    assert found[0] == found[1]
