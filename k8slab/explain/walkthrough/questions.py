"""The question "What happens next?" before an entry of a walkthrough: who acts, what happens, or how long it waits.

Components work at the same time, so an entry's place in the list can be chance. No wrong choice is something that
could equally have come next.
"""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from itertools import accumulate, islice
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
#: If more entries than this begin within that time, nearly anything could come next.
_MAX_AT_ONCE = 100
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


class Order:
    """An index of a walkthrough's occurrences by time, so that a question reads only those near its entry."""

    def __init__(self, found: Walkthrough) -> None:
        self._groups = found.groups
        self.actors = [*dict.fromkeys([*(one.actor for one in found.entries), *_WELL_KNOWN])]
        firsts: dict[tuple[str, ...], int] = {}
        for number, group in enumerate(found.groups):
            if group[0].actor not in (USER, FAULT) and group[0].what != REPEAT:
                firsts.setdefault(group[0].key, number)
        #: The index of each step's first entry. A later round reads like the first one, so it is no fair choice.
        self.firsts = [*firsts.values()]
        numbered = ((number, one) for number, group in enumerate(found.groups) for one in group)
        self._sorted = sorted(numbered, key=lambda pair: (pair[1].time, pair[1].revision))
        self._times = [one.time for _number, one in self._sorted]
        starts = [min(one.time for one in group) for group in found.groups]
        self._starts = sorted(starts)
        #: For each entry, the earliest time in it or in any entry below it.
        self._earliest = [*accumulate(reversed(starts), min)][::-1]
        self._mentions: dict[tuple[str, ...], list[tuple[int, int]]] = {}
        for number, one in self._sorted:
            mentions = self._mentions.setdefault(one.subject, [])
            if not mentions or number < mentions[-1][0]:
                mentions.append((number, one.time))

    def is_crowded(self, index: int) -> bool:
        """Return whether too many entries begin soon after an entry for a question about their order."""
        time = self._groups[index][0].time
        return bisect_right(self._starts, time + _SAME_TIME) - bisect_left(self._starts, time) > _MAX_AT_ONCE

    def rivals(self, index: int) -> list[Occurrence]:
        """Return what happens beside an entry: after the entry above it, soon, and not as a result of the entry."""
        own, above = self._groups[index], self._groups[index - 1][0]
        time = own[0].time
        touched = {one.subject for one in own}
        # An object that existed before the entry may have led to a reaction without it.
        new = {subject for subject in touched if not self._is_known(subject, index, time)}
        rivals = []
        start = bisect_left(self._times, min(above.time, self._earliest[index]))
        for number, one in self._sorted[start : bisect_right(self._times, time + _SAME_TIME)]:
            if number == index or (number < index and one.time <= above.time):
                continue
            if one.time < time or not (one.subject in touched or one.cause in new):
                rivals.append(one)
            elif one.subject not in touched:
                touched.add(one.subject)
                if not self._is_known(one.subject, index, time):
                    new.add(one.subject)
        return rivals

    def _is_known(self, subject: tuple[str, ...], index: int, time: int) -> bool:
        return any(number < index and since <= time for number, since in self._mentions[subject])


def question_before(
    found: Walkthrough, index: int, subject: Subject | None = None, order: Order | None = None
) -> Question | None:
    """Return the question about an entry, or None if no fair one can be asked.

    Without a `subject`, it asks about a timer, or else about an actor that takes over, or else about the action.
    The questions about one walkthrough can share its `order`.
    """
    entry, first = found.entries[index], found.groups[index][0]
    if not index or entry.actor in (USER, FAULT) or first.what.startswith(("stopped-", "outage-", REPEAT)):
        return None
    timer = _wait(found, index) if subject in (None, "wait") else None
    if timer or subject == "wait":
        return timer
    order = order or Order(found)
    if order.is_crowded(index):
        return None
    asks_who = subject == "who" if subject else entry.actor != found.entries[index - 1].actor
    return _who(found, index, order) if asks_who else _what(found, index, order)


def _who(found: Walkthrough, index: int, order: Order) -> Question | None:
    entry = found.entries[index]
    if entry.kind == WAIT:
        return None
    if entry.actor == _MANAGER:
        return _what(found, index, order)
    excluded = {entry.actor, *_NEVER_WRONG, *(one.component for one in order.rivals(index))}
    wrong = islice((actor for actor in order.actors if actor not in excluded), _WRONG)
    names = [re.sub("^the ", "The ", actor_name(actor)) for actor in (entry.actor, *wrong)]
    return _shuffled(_("Which component acts?"), names, entry.text)


def _what(found: Walkthrough, index: int, order: Order) -> Question | None:
    rivals = {id(one) for one in order.rivals(index)}
    later = (order.firsts[at] for at in range(bisect_right(order.firsts, index), len(order.firsts)))
    wrong = (found.entries[number].text for number in later if id(found.groups[number][0]) not in rivals)
    text = found.entries[index].text
    return _shuffled(_("Which of these happens first?"), [text, *islice(wrong, _WRONG - 1)], text)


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


def _shuffled(text: str, choices: list[str], seed: str) -> Question | None:
    """Return a question whose first choice is the right one, in an order that depends only on `seed`."""
    if len(choices) < 2:
        return None
    order = Streams(0).stream(seed).sample(range(len(choices)), len(choices))
    return Question(text, [choices[at] for at in order], order.index(0))
