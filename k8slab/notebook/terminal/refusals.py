"""The journal's note for a command of the terminal that the lab does not simulate.

A refused command may be right on a real cluster, so grading reports it to the learner and the instructor.
"""

from __future__ import annotations

import re

#: The key of the journal note that records a refusal in the terminal, whose output a notebook does not store.
NOTE = "refused"
_REFUSAL = re.compile(
    r"k8slab:[ ](?=[^\n]{0,400}?\b(?:simulated?|supports?|only|not available|cannot|does not run|limit|bug)\b)([^\n]+)"
)


def refusals_in(output: str) -> list[str]:
    r"""Guess the refusals in a text, for programs of earlier releases. New code reads `Output.not_simulated`.

    >>> refusals_in("Error: k8slab: `fg` is not simulated\nk8slab: earlier output is omitted here.\n")
    ['`fg` is not simulated']
    """
    return list(dict.fromkeys(found.strip()[:300] for found in _REFUSAL.findall(output)))[:5]
