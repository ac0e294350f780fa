"""The content of a file that several Pods have changed since they last exchanged their writes."""

from __future__ import annotations

from collections.abc import Iterable
from operator import attrgetter
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from k8slab.programs.containers.process import Process


class Edit(NamedTuple):
    """One write to a file: its lab time, and the appended text or else the new content (None for a removal)."""

    at: int
    text: str | None
    is_append: bool


def edits(process: Process | None, path: str, before: str | None, after: str | None, now: int) -> list[Edit]:
    """Return the writes with which a container has changed a file from `before` to `after`, the oldest first."""
    writes = process.last_writes(path, now) if process is not None else iter(())
    if after is None:
        return [Edit(next((at for at, _ in writes), now), None, False)]
    # The first characters of a file that has only grown are the ones that all Pods have already.
    known = len(before or "") if after.startswith(before or "") else -1
    found: list[Edit] = []
    end = len(after)
    for at, appended in writes:
        if appended is None:
            if not (before and end == known):
                found.append(Edit(at, after[:end], False))
            break
        if end <= known or len(appended) > end:
            break
        found.append(Edit(at, after[end - len(appended) : end], True))
        end -= len(appended)
    if not found and before is None and not after:
        return [Edit(now, "", True)]
    if end > known and all(edit.is_append for edit in found):  # The time of the remaining change is not known.
        found.append(Edit(found[-1].at if found else now, after[max(known, 0) : end], known >= 0))
    return found[::-1]


def merged(before: str | None, writes: Iterable[Edit]) -> str | None:
    """Return a file's content after the writes of several Pods, which take effect in the order of their times.

    >>> merged("0", [Edit(1, "a", True), Edit(3, "c", True), Edit(2, "b", True)])
    '0abc'
    >>> merged("0", [Edit(1, "a", True), Edit(3, "c", True), Edit(2, "", False)])
    'c'
    """
    parts = None if before is None else [before]
    for edit in sorted(writes, key=attrgetter("at")):
        if edit.text is None:
            parts = None
        elif edit.is_append and parts is not None:
            parts.append(edit.text)
        else:
            parts = [edit.text]
    return None if parts is None else "".join(parts)
