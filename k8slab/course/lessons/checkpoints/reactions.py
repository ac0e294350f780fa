"""The answer to "What happened?": which components reacted to an experiment, and when.

A write counts if one of its recorded causes counts. A timer or a failed node is no recorded cause, so other writes are
compared with a fork that runs without the experiment.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from html import escape
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.course.lessons.checkpoints.changes import summary
from k8slab.course.lessons.checkpoints.checkpoint import is_simulated
from k8slab.course.lessons.checkpoints.workspace import Experiment
from k8slab.engine.cluster.causes import summarise
from k8slab.engine.cluster.gate import load_request
from k8slab.engine.cluster.history import Change
from k8slab.explain.views.display import Display
from k8slab.explain.views.frame import columns
from k8slab.explain.views.result_box import block
from k8slab.explain.views.write_reason import reason_text

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

MAX_ROWS, MAX_MINUTES = 200, 30
#: The beginnings of the summaries of a Pod's intermediate steps.
_DETAILS = ("metadata.deletion", "conditions.", "Ready=False", "PodReadyToStartContainers", "DisruptionTarget")


class Reaction(NamedTuple):
    """What one actor did in one second, counted from the experiment's first change, and the reason that it recorded."""

    second: int
    actor: str
    what: str
    why: str


def what_happened(experiment: Experiment) -> Display:
    """Return a table of the learner's changes and the components' reactions. Its `graph` lists the `Reaction`s."""
    actions = [action for action in experiment.actions if action.changes]
    entries = [entry for action in actions for entry in action.entries]
    if not entries or experiment.end.lab is not experiment.start.lab or not is_simulated(experiment.end.lab):
        return _display([], [_("This experiment made no change to the lesson's cluster that components react to.")])
    lab, control = experiment.end.fork()["lab"], experiment.start.fork()["lab"]
    first = entries[0].time
    end = min(lab.clock.now, first + MAX_MINUTES * 60 * SECOND)
    own = [Reaction((one.entries[0].time - first) // SECOND, _("You"), summary(one.changes), "") for one in actions]
    users = {load_request(entry.data).user.name for entry in entries if entry.kind == "request"}
    changes = [one for one in _caused(lab, control, first, end) if one.write.actor not in users]
    rows = sorted([*own, *_grouped(changes, first)], key=lambda one: one.second)
    remarks = [] if len(rows) > len(own) else [_("No component has changed an object in response so far.")]
    if len(rows) > MAX_ROWS or end < lab.clock.now:
        remarks.append(_("The table shows only the beginning. Click an object on the board for its own history."))
    else:
        text = _(
            "Lab time since your first change: {time}. Some reactions take minutes, so let more time pass to see them."
        )
        remarks.append(text.format(time=_duration((end - first) // SECOND)))
    return _display(rows[:MAX_ROWS], remarks)


def _caused(lab: Lab, control: Lab, first: int, end: int) -> Iterator[Change]:
    """Yield the writes between two lab times that the lab would not have made without the experiment."""
    since = control.history.revision
    control.cluster.advance(max(end - control.clock.now, 0))
    anyway = Counter(map(_signature, _writes(control, since, first, end)))
    caused: set[int] = set()
    for change in _writes(lab, since, first, end):
        if caused.isdisjoint(change.write.causes) and anyway[_signature(change)]:
            anyway[_signature(change)] -= 1
        else:
            caused.add(change.write.revision)
            yield change


def _writes(lab: Lab, since: int, first: int, end: int) -> Iterator[Change]:
    """Yield a lab's writes, without Events and heartbeats."""
    for change in lab.history.changes(since):
        if change.write.time > end:
            return
        is_object = getattr(change.object, "kind", "Event") not in ("Event", "Lease")
        if is_object and change.write.time >= first and not summarise(change).endswith("HeartbeatTime updated"):
            yield change


def _signature(change: Change) -> tuple[object, ...]:
    """Identify a write without the generated names and the nodes, which an experiment changes by chance."""
    metadata = change.object.metadata
    return change.write.actor.partition("/")[0], change.object.kind, metadata.generateName or metadata.name, change.type


def _is_detail(change: Change, text: str) -> bool:
    """Return whether a write only keeps a status, or an object that repeats another, up to date."""
    before, after, kind = change.before, change.after, change.object.kind
    if kind in ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet") and before is not None and after is not None:
        return before.metadata.generation == after.metadata.generation and "ReplicaFailure" not in text
    return kind in ("Endpoints", "IPAddress") or text.startswith(_DETAILS)


def _grouped(changes: list[Change], first: int) -> Iterator[Reaction]:
    """Yield one row for the same write of an actor to several objects in one second."""
    groups: dict[tuple[int, str, str, str], list[Change]] = {}
    for change in changes:
        if not _is_detail(change, text := summarise(change)):
            second = (change.write.time - first) // SECOND
            groups.setdefault((second, change.write.actor, change.object.kind, text), []).append(change)
    for (second, actor, kind, text), group in groups.items():
        names = summary([one.object.metadata.name or "" for one in group])
        # A note of one word is the client's user agent, which is not a reason.
        notes = list(dict.fromkeys(one.write.note for one in group if " " in one.write.note))
        why = "; ".join([*map(reason_text, notes[:2]), *["…"] * (len(notes) > 2)])
        yield Reaction(second, actor, f"{kind} {names}: {translate_engine(text)}", why)


def _duration(seconds: int) -> str:
    return format_duration(seconds * SECOND) if seconds else "0s"


def _display(reactions: list[Reaction], remarks: list[str]) -> Display:
    head = (_("TIME"), _("WHO"), _("WHAT"), _("WHY"))
    rows = [(f"+{_duration(one.second)}", *one[1:]) for one in reactions]
    style = 'style="text-align:left;vertical-align:top;padding:3px 12px 3px 0"'
    own = '<tr class="k8slab-own-change">'
    body = "".join(
        f"{own if actor == _('You') else '<tr>'}<td {style}>{time}</td><th {style}>{escape(actor)}</th>"
        f"<td {style}>{escape(what)}{block('muted small', escape(why))}</td></tr>"
        for time, actor, what, why in rows
    )
    text = "\n".join([columns([head, *rows]), *remarks] if rows else remarks)
    return Display(text, f"<table>{body}</table>" + block("row", escape(" ".join(remarks))), reactions)
