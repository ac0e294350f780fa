"""Whether what clients saw of a register could have happened one by one (linearizability, Wing and Gong)."""

from __future__ import annotations

from typing import NamedTuple


class Call(NamedTuple):
    """What a client asked, and when it had its answer; ``end`` is None where none came: it may have happened."""

    begin: int
    end: int | None
    write: bool
    value: object


def is_linearizable(calls, initial=None):
    """Whether there is an order of the calls in which each read sees the latest write, and none precedes its past.

    >>> is_linearizable([Call(1, 2, True, "x"), Call(3, 4, False, "x")])
    True
    >>> is_linearizable([Call(1, 2, True, "x"), Call(3, 4, False, None)])
    False
    """
    read = {call.value for call in calls if not call.write}
    # A write without an answer whose value nobody saw may as well not have happened: values are unique.
    calls = [call for call in calls if call.end is not None or (call.write and call.value in read)]
    seen, open_ = set(), [(frozenset(range(len(calls))), initial)]
    while open_:
        left, value = state = open_.pop()
        if all(calls[each].end is None for each in left):
            return True
        if state in seen:
            continue
        seen.add(state)
        latest = min((calls[each].end for each in left if calls[each].end is not None), default=0)
        for each in left:
            call = calls[each]
            if call.begin <= latest and (call.write or call.value == value):
                open_.append((left - {each}, call.value if call.write else value))
    return False
