"""An incident's causal chain: a fault's changes, the walkthrough of what followed, and the first failed request."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import count
from typing import TYPE_CHECKING

from k8slab.base.i18n import _, translate, translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.journal import Entry
from k8slab.course.incidents.effects import described, is_change, written
from k8slab.engine.cluster.causes import summarise
from k8slab.engine.network.tally import Loss
from k8slab.explain.views.steps import TimelineRow
from k8slab.explain.views.walkthrough import why
from k8slab.explain.walkthrough import Walkthrough, walkthrough
from k8slab.explain.walkthrough.model import FAULT, USER
from k8slab.explain.walkthrough.selection import main_steps
from k8slab.widgets.step_through import without_countdowns

if TYPE_CHECKING:
    from k8slab.base.sim.causes import Trace
    from k8slab.notebook.lab import Lab

#: The actors of the first failed request, and of the outcome.
USERS, CLUSTER = "users", "cluster"
#: The most steps of components that follow one fault.
_MAX_REACTIONS = 10
_TENTH = SECOND // 10


def chain(lab: Lab, entries: Sequence[Entry], first_loss: Loss | None) -> list[TimelineRow]:
    """Return the steps from one fault to its symptoms in time order, in the current language.

    Args:
        lab: The lab.
        entries: The journal from the note that marks the fault to the next such note, inclusive.
        first_loss: The first failed request after the fault, or None if requests were already failing.
    """
    first, last = entries[0], entries[-1]
    # A row that is no write is identified by a negative number, and -1 is the failed request.
    numbers = count(-2, -1)
    rows = [
        TimelineRow(next(numbers), one.time, FAULT, translate(described(one)), "") for one in entries if is_change(one)
    ]
    owners: dict[int, int] = {}
    with lab.lock:
        rows += _requests(lab, first.data["revision"], last.data["revision"], owners)
        # The next fault's commands begin at the time of its note.
        is_alert = last.time == lab.clock.now
        found = main_steps(walkthrough(lab.cluster, first.time, None if is_alert else last.time - 1), _MAX_REACTIONS)
        rows += _reactions(lab.cluster.trace, without_countdowns(lab.cluster, found), owners, numbers)
    if is_alert and found.outcome and found.outcome.state == "stuck":
        rows.append(TimelineRow(next(numbers), last.time, CLUSTER, _("At the alert"), found.outcome.text))
    if first_loss is not None:
        error = translate_engine(first_loss.why)
        rows.append(TimelineRow(-1, first_loss.first, USERS, translate("First failed request"), error, own=True))
    # A request that fails at the instant of a change comes after it.
    rows.sort(key=lambda row: (row.time, row.own))
    return [row._replace(time=row.time - row.time % _TENTH) for row in rows]


def _requests(lab: Lab, since: int, until: int, owners: dict[int, int]) -> list[TimelineRow]:
    """Return the fault's own writes with every field that they changed, which the walkthrough only summarizes.

    `owners` gets the row of each revision.
    """
    rows: list[TimelineRow] = []
    for change in lab.history.changes(since, until):
        write, one = change.write, change.object
        if not write.actor.startswith("kubernetes-admin") or getattr(one, "kind", "Lease") == "Lease":
            continue
        title, detail = f"{one.kind} {one.metadata.name}", summarise(change)
        if change.before is not None and change.after is not None and not one.metadata.deletionTimestamp:
            lines = written(lab, write.revision - 1, write.revision)
            detail = "; ".join(line.removeprefix(f"{title}: ") for line in lines)
        detail = translate_engine(detail)
        # The names of other objects are part of the answer, so only Pods share a row.
        if rows and (one.kind, rows[-1].title.split()[0], rows[-1].detail) == ("Pod", "Pod", detail):
            rows[-1] = rows[-1]._replace(title=one.kind, times=rows[-1].times + 1)
        else:
            rows.append(TimelineRow(write.revision, write.time, FAULT, title, detail))
        owners[write.revision] = rows[-1].revision
    return rows


def _reactions(
    trace: Trace, found: Walkthrough, owners: dict[int, int], numbers: Iterator[int]
) -> Iterator[TimelineRow]:
    """Yield a row for each entry of a component, linked to the nearest row that led to it."""
    for entry, group in zip(found.entries, found.groups, strict=True):
        first = group[0]
        if first.actor in (USER, FAULT):
            continue
        number = first.revision if first.is_write and first.revision not in owners else next(numbers)
        causes = _nearest(trace, first.causes, owners)
        owners.update({one.revision: number for one in group if one.is_write and one.revision not in owners})
        actor = first.actor if all(one.actor == first.actor for one in group) else entry.actor
        yield TimelineRow(number, first.time, actor, entry.text, why(entry), causes=causes)


def _nearest(trace: Trace, causes: Sequence[int], owners: dict[int, int]) -> tuple[int, ...]:
    """Return the row of the newest write that led to some revisions, through the writes that have no row."""
    pending, oldest = set(causes), min(owners, default=0)
    while pending and (revision := max(pending)) >= oldest:
        if revision in owners:
            return (owners[revision],)
        pending.remove(revision)
        if write := trace.writes.get(revision):
            pending.update(cause for cause in write.causes if cause < revision)
    return ()
