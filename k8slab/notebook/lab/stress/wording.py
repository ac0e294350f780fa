"""Sentences that describe a disturbance and its effect."""

from __future__ import annotations

from k8slab.base.i18n import _
from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.duration import format_duration
from k8slab.engine.cluster.extensions.disturbances import (
    CONFLICT,
    CRASH,
    MISSED,
    REPEAT,
    TIMEOUT,
    Disturbance,
    Interceptor,
    Written,
)
from k8slab.notebook.lab.stress.plan import size


def sentence(problem: str, chosen: Disturbance | None, undisturbed: Interceptor | None) -> str:
    """Return the sentence for a problem that a disturbance caused. `undisturbed` is the component's record."""
    values = {"problem": problem.rstrip(".。")}
    if chosen is None:
        return _("Even without a disturbance, {problem}.").format(**values)
    values |= {"kind": chosen.resource, "type": chosen.type, "duration": time_text(chosen.duration)}
    values["time"] = time_text(chosen.at)
    if chosen.kind == REPEAT and chosen.number:
        values["name"] = undisturbed.events[chosen.number - 1].name
        text = _("When the {type} event of {kind} {name} arrives twice, {problem}.")
    elif chosen.kind == REPEAT:
        text = _("When the {type} events of each {kind} arrive twice, {problem}.")
    elif chosen.kind == MISSED:
        text = _("When the {kind} watch misses the events from {time} to {end}, {problem}.")
        values["end"] = time_text(chosen.at + size(chosen))
    elif chosen.kind not in (CRASH, CONFLICT, TIMEOUT):
        text = _("When the {kind} cache lags {duration} behind, {problem}.")
    elif not chosen.number:
        text = _("When it is down during the scenario's step at {time}, {problem}.")
    else:
        write, *later = undisturbed.writes[chosen.number - 1 :]
        following = next((one for one in later if one.changed and one.time == write.time), None)
        values |= {"write": action(write), "following": action(following) if following else ""}
        text = _write_sentence(chosen.kind, following is not None)
    return text.format(**values)


def _write_sentence(kind: str, is_followed: bool) -> str:
    if kind == CONFLICT:
        return _("When {write} fails with a conflict, {problem}.")
    if kind == TIMEOUT:
        return _("When {write} succeeds but reports a timeout, {problem}.")
    if is_followed:
        return _("After a crash between {write} and {following}, {problem}.")
    return _("After a crash that follows {write}, {problem}.")


def action(write: Written) -> str:
    """Describe a write, such as "creating Pod web-x2x4z"."""
    by_subresource = {
        "status": _("updating the status of {kind} {name}"),
        "binding": _("binding {kind} {name}"),
        "eviction": _("evicting {kind} {name}"),
    }
    by_verb = {"create": _("creating {kind} {name}"), "delete": _("deleting {kind} {name}")}
    text = by_subresource.get(write.subresource) or by_verb.get(write.verb.removesuffix("collection"))
    return (text or _("updating {kind} {name}")).format(kind=write.kind, name=write.name or "*")


def time_text(time: int) -> str:
    """Format a lab time or duration in microseconds, to the millisecond."""
    return format_duration(time // MILLISECOND * MILLISECOND)
