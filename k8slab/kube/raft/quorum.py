"""Quorum: a majority of the voters, or of both voter sets during a joint change (section 6)."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from k8slab.kube.raft.messages import Configuration
from k8slab.kube.raft.progress import Progress

WON, LOST, OPEN = "VoteWon", "VoteLost", "VotePending"


def majority(voters: int) -> int:
    """Return the quorum size for a number of voters.

    >>> [majority(voters) for voters in (1, 3, 5, 7)]
    [1, 2, 3, 4]
    """
    return voters // 2 + 1


def committed(configuration: Configuration, progress: Mapping[str, Progress]) -> int:
    """Return the highest index that a quorum has replicated."""
    found = _committed(configuration.voters, progress)
    return min(found, _committed(configuration.outgoing, progress)) if configuration.outgoing else found


def _committed(voters: Collection[str], progress: Mapping[str, Progress]) -> int:
    indices = sorted([progress[voter].match for voter in voters])
    return indices[len(indices) - majority(len(indices))]


def result(configuration: Configuration, votes: Mapping[str, bool]) -> str:
    """Return the result of an election so far: WON, LOST or OPEN."""
    found = _result(configuration.voters, votes)
    if not configuration.outgoing:
        return found
    other = _result(configuration.outgoing, votes)
    if found == other:
        return found
    return LOST if LOST in (found, other) else OPEN


def _result(voters: Collection[str], votes: Mapping[str, bool]) -> str:
    needed = majority(len(voters))
    yes = sum(votes.get(voter) is True for voter in voters)
    no = sum(votes.get(voter) is False for voter in voters)
    if yes >= needed:
        return WON
    return LOST if len(voters) - no < needed else OPEN
