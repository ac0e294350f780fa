"""The question "What happens next?" before an entry of a walkthrough: who acts, what happens, or how long it waits.

Components work at the same time, so an entry's place in the list can be chance. No wrong choice is something that
could equally have come next.
"""

from __future__ import annotations

import re
from typing import Literal, NamedTuple

from k8slab.base.i18n import _
from k8slab.base.sim.activity import WAIT
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.seed import Streams
from k8slab.explain.walkthrough.model import (
    API_SERVER,
    FAULT,
    KUBELET,
    REPEAT,
    SCHEDULER,
    USER,
    Occurrence,
    Walkthrough,
)
from k8slab.explain.walkthrough.names import actor_name, duration_name

Subject = Literal["who", "what", "wait"]

#: Within this time, the order of independent steps is chance. Two leader elections can be that far apart.
_SAME_TIME = 20 * SECOND
#: A question has at most this many wrong choices.
_WRONG = 3
_MANAGER = "kube-controller-manager"
#: The API server and etcd take part in every step, and the controller manager in that of every controller.
_NEVER_WRONG = (USER, FAULT, API_SERVER, "etcd", _MANAGER)
#: The components that fill up the choices.
_WELL_KNOWN = (SCHEDULER, KUBELET, "replicaset-controller", "deployment-controller")
#: The seconds of the wrong waits. Each differs from the right one by at least this factor.
_WAITS, _FACTOR = (2, 10, 30, 60, 300, 1800, 7200), 3


class Question(NamedTuple):
    """A question, its choices, and the index of the right one."""

    text: str
    choices: list[str]
    right: int


def question_before(found: Walkthrough, index: int, subject: Subject | None = None) -> Question | None:
    """Return the question about an entry, or None if no fair one can be asked.

    Without a `subject`, it asks about a timer, or else about an actor that takes over, or else about the action.
    """
    entry, first = found.entries[index], found.groups[index][0]
    if not index or entry.actor in (USER, FAULT) or first.what.startswith(("stopped-", "outage-", REPEAT)):
        return None
    if subject is not None:
        return {"who": _who, "what": _what, "wait": _wait}[subject](found, index)
    takes_over = entry.actor != found.entries[index - 1].actor
    return _wait(found, index) or (_who(found, index) if takes_over else _what(found, index))


def _who(found: Walkthrough, index: int) -> Question | None:
    entry = found.entries[index]
    if entry.kind == WAIT:
        return None
    if entry.actor == _MANAGER:
        return _what(found, index)
    excluded = {entry.actor, *_NEVER_WRONG, *(one.component for one in _rivals(found, index))}
    known = dict.fromkeys([*(one.actor for one in found.entries), *_WELL_KNOWN])
    wrong = [actor for actor in known if actor not in excluded][:_WRONG]
    names = [re.sub("^the ", "The ", actor_name(actor)) for actor in (entry.actor, *wrong)]
    return _shuffled(_("Which component acts?"), names, entry.text)


def _what(found: Walkthrough, index: int) -> Question | None:
    rivals = {id(one) for one in _rivals(found, index)}
    later = zip(found.entries[index + 1 :], found.groups[index + 1 :], strict=True)
    # A later round reads like the first one, so it is no fair choice.
    told = {group[0].key for group in found.groups[: index + 1]}
    text, wrong = found.entries[index].text, []
    for one, (first, *_others) in later:
        is_step = one.actor not in (USER, FAULT) and first.what != REPEAT
        if is_step and id(first) not in rivals and first.key not in told:
            told.add(first.key)
            wrong.append(one.text)
    return _shuffled(_("Which of these happens first?"), [text, *wrong[: _WRONG - 1]], text)


def _wait(found: Walkthrough, index: int) -> Question | None:
    entry = found.entries[index]
    if entry.kind != WAIT or not entry.duration or entry.rounds > 1:
        return None
    exact = duration_name(round(entry.duration * SECOND))
    sentence, count = re.subn(rf"(?<![\w-]){exact}(?![\w,-])", "___", entry.text, flags=re.ASCII)
    ends = (one.until - one.time for one in found.groups[index] if one.until is not None)
    if count != 1 or any(duration_name(length) != exact for length in ends):
        return None
    # An exact value such as 48s would stand out from the other choices.
    right = max(round(entry.duration, -1 if entry.duration > 20 else 0), 1)
    others = [wait for wait in _WAITS if not 1 / _FACTOR < wait / entry.duration < _FACTOR]
    waits = sorted([right, *Streams(0).stream(entry.text).sample(others, _WRONG)])
    text = _("{sentence} For about how long?").format(sentence=sentence)
    return Question(text, [duration_name(round(wait * SECOND)) for wait in waits], waits.index(right))


def _rivals(found: Walkthrough, index: int) -> list[Occurrence]:
    """Return what happens beside an entry: after the entry above it, soon, and not as a result of the entry."""
    own, above = found.groups[index], found.groups[index - 1][0]
    earlier = {one.subject for group in found.groups[:index] for one in group if one.time <= own[0].time}
    touched = {one.subject for one in own}
    # An object that existed before the entry may have led to a reaction without it.
    new = touched - earlier
    rivals = []
    numbered = ((number, one) for number, group in enumerate(found.groups) for one in group if number != index)
    for number, one in sorted(numbered, key=lambda pair: (pair[1].time, pair[1].revision)):
        if (number < index and one.time <= above.time) or one.time > own[0].time + _SAME_TIME:
            continue
        if one.time >= own[0].time and (one.subject in touched or one.cause in new):
            touched.add(one.subject)
            new |= {one.subject} - earlier
        else:
            rivals.append(one)
    return rivals


def _shuffled(text: str, choices: list[str], seed: str) -> Question | None:
    """Return a question whose first choice is the right one, in an order that depends only on `seed`."""
    if len(choices) < 2:
        return None
    order = Streams(0).stream(seed).sample(range(len(choices)), len(choices))
    return Question(text, [choices[at] for at in order], order.index(0))
