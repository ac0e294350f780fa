"""JavaScript's `Date` class."""

from __future__ import annotations

import math
from calendar import timegm
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.javascript.classes import kind
from k8slab.programs.plugins.apps.javascript.values import Native, Thing, number
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.runtime.origin import DAYS, MONTHS


class Calendar:
    """The implementation of `Date`. `clock` returns the time in microseconds."""

    def __init__(self, clock: Callable[[], int]) -> None:
        self.clock = clock
        self.kind = kind("Date", self.make, now=self.now, parse=lambda value: self.make(value).data,
                         UTC=lambda year, month=0, *rest: self.make(year, month, *rest).data)  # fmt: skip
        self.kind.act = lambda this, *_: _long(self.now())
        members = {name[3:]: getattr(self, name) for name in dir(self) if name.startswith("do_")}
        self.kind.items["prototype"].items.update({name: Native(act, name) for name, act in members.items()})
        for place, part in enumerate("FullYear Month Date Hours Minutes Seconds".split()):
            for word in ("get", "getUTC"):
                self.kind.items["prototype"].items[word + part] = Native(_part(place), word + part)

    def now(self) -> int:
        """Implement `Date.now()`."""
        return self.clock() // MILLISECOND

    def make(self, *parts: Any) -> Thing:
        """Implement `new Date(...)`."""
        moment = self.now()
        if len(parts) > 1:
            year, month, *rest = (int(number(part)) for part in parts)
            day, hour, minute, second, milli = (*rest, *(1, 0, 0, 0, 0)[len(rest) :])
            moment = timegm((year + month // 12, month % 12 + 1, day, hour, minute, second)) * 1000 + milli
        elif parts and isinstance(parts[0], str):
            try:
                found = datetime.fromisoformat(parts[0])
            except ValueError:
                if any(map(str.isdigit, parts[0])):
                    raise Unfollowed(f"the date format of {parts[0][:40]!r}") from None
                return Thing({}, self.kind.items["prototype"], "Date", math.nan)
            moment = round((found if found.tzinfo else found.replace(tzinfo=UTC)).timestamp() * 1000)
        elif parts:
            moment = number(parts[0])
        return Thing({}, self.kind.items["prototype"], "Date", moment)

    do_getTime = do_valueOf = staticmethod(lambda this, *_: this.data)
    do_getMilliseconds = staticmethod(lambda this, *_: this.data % 1000)
    do_getUTCMilliseconds = do_getMilliseconds
    do_getDay = do_getUTCDay = staticmethod(lambda this, *_: (_parts(this).tm_wday + 1) % 7)
    do_getTimezoneOffset = staticmethod(lambda this, *_: 0)
    do_toISOString = do_toJSON = staticmethod(lambda this, *_: iso(this.data))
    do_toString = staticmethod(lambda this, *_: _long(this.data))
    do_toUTCString = staticmethod(lambda this, *_: _utc(this))
    do_toDateString = staticmethod(lambda this, *_: _long(this.data)[:15])
    do_toLocaleDateString = staticmethod(lambda this, *_: _local(this).partition(", ")[0])
    do_toLocaleTimeString = staticmethod(lambda this, *_: _local(this).partition(", ")[2])
    do_toLocaleString = staticmethod(lambda this, *_: _local(this))


def _parts(this: Thing) -> Any:
    return _calendar(this.data)


def _calendar(moment: Any) -> Any:
    return datetime.fromtimestamp(moment // 1000, UTC).timetuple()


def _part(place: int) -> Callable[..., int]:
    return lambda this, *_: _parts(this)[place] - (place == 1)


def iso(moment: Any) -> str:
    """Format a Unix time in milliseconds like `2026-12-18T02:55:53.000Z`."""
    now = _calendar(moment)
    return f"{now[0]:04d}-{now[1]:02d}-{now[2]:02d}T{now[3]:02d}:{now[4]:02d}:{now[5]:02d}.{moment % 1000:03d}Z"


def _long(moment: Any) -> str:
    now = _calendar(moment)
    clock = f"{now[3]:02d}:{now[4]:02d}:{now[5]:02d}"
    day = f"{DAYS[(now[6] + 1) % 7]} {MONTHS[now[1] - 1]} {now[2]:02d} {now[0]}"
    return f"{day} {clock} GMT+0000 (Coordinated Universal Time)"


def _utc(this: Thing) -> str:
    now = _parts(this)
    clock = f"{now[3]:02d}:{now[4]:02d}:{now[5]:02d}"
    return f"{DAYS[(now[6] + 1) % 7]}, {now[2]:02d} {MONTHS[now[1] - 1]} {now[0]} {clock} GMT"


def _local(this: Thing) -> str:
    now = _parts(this)
    half = "PM" if now[3] > 11 else "AM"
    return f"{now[1]}/{now[2]}/{now[0]}, {now[3] % 12 or 12}:{now[4]:02d}:{now[5]:02d} {half}"
