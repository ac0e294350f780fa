"""Walkthroughs: who acted after a command or a fault, and why, in a few sentences.

`span` chooses the part of the history. `writes`, `timeline` and `stopped` turn it into occurrences, from the history
and from the components' own record (`base/sim/activity.py`). `folding` groups those that are alike, and `sentences`
words each group as an entry.
"""

from k8slab.explain.walkthrough.build import walkthrough
from k8slab.explain.walkthrough.model import Entry, Walkthrough

__all__ = ["Entry", "Walkthrough", "walkthrough"]
