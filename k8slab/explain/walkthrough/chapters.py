"""The chapters of a walkthrough: consecutive entries of one phase, under a short title."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

from k8slab.base.i18n import N_, _
from k8slab.base.sim.activity import HOLD, REFUSAL, WAIT, Subject
from k8slab.base.sim.waits import Wait
from k8slab.explain.walkthrough.model import FAULT, KUBELET, REPEAT, SCHEDULER, USER, Chapter, Occurrence
from k8slab.explain.walkthrough.steps import BACK_OFFS, FAILING_PROBES, STARTING, STOPPING, is_failure, step_of

#: Short chapters are joined until there are no more than this.
MAX_CHAPTERS = 8
#: The title of each phase. A chapter with several phases gets the title of the first one here.
_TITLES = {
    "commands": N_("Several commands and their effects"),
    "command": N_("Your command"),
    "fault": N_("The trigger"),
    "stopped": N_("A component is not running"),
    "slow-start": N_("Pods start and need several probes"),
    "recovery": N_("Pods fail and recover"),
    "failure": N_("Something fails"),
    "unschedulable": N_("No node fits"),
    "refusal": N_("A request is refused"),
    "blocked": N_("The work is blocked"),
    "repeat": N_("The same again"),
    "replacement": N_("Pods are replaced"),
    "start": N_("Pods start"),
    "preparation": N_("Pods are prepared"),
    "stop": N_("Pods are deleted"),
    "finish": N_("Pods finish"),
    "node": N_("A node changes"),
    "control": N_("The control plane reacts"),
    "kubelet": N_("The kubelet reacts"),
    "network": N_("The nodes' network rules change"),
    "wait": N_("Waiting"),
}
#: The titles for a chapter about one Pod.
_SINGULAR = {
    "slow-start": N_("A Pod starts and needs several probes"),
    "recovery": N_("A Pod fails and recovers"),
    "replacement": N_("A Pod is replaced"),
    "start": N_("A Pod starts"),
    "preparation": N_("A Pod is prepared"),
    "stop": N_("A Pod is deleted"),
    "finish": N_("A Pod finishes"),
}
#: These phases keep a chapter of their own for as long as others can be joined.
_DISTINCT = ("command", "fault", "repeat")
#: The phases in which work does not go on.
_HINDERED = ("stopped", "unschedulable", "refusal", "blocked")
#: Without one of these steps, a chapter must not say that a Pod starts.
_RUNNING = ("start", "restart", "ready", "add-endpoint")
#: It is routine that these probes fail while an application starts.
_FIRST_PROBES = (Wait.READINESS_FAILING.value.key, Wait.STARTUP_FAILING.value.key)
_Groups = Sequence[list[Occurrence]]


def chapters_of(groups: _Groups) -> tuple[Chapter, ...]:
    """Return the chapters for the occurrences of a walkthrough's entries."""
    if not groups:
        return ()
    phases = _phases(groups)
    inside = _inside_starts(groups, phases)
    cuts = [at for at in range(1, len(groups)) if phases[at] != phases[at - 1] and at not in inside]
    bounds = _joined([0, *cuts, len(groups)], phases)
    chapters: list[Chapter] = []
    for start, end in pairwise(bounds):
        title = _title(groups[start:end], phases[start:end])
        if chapters and chapters[-1].title == title:
            start = chapters.pop().start
        chapters.append(Chapter(title, start, end))
    return tuple(chapters)


def _phases(groups: _Groups) -> list[str]:
    phases: list[str] = []
    seen = set()
    bound = {one.subject for group in groups for one in group if one.what == "bind"}
    pending = {one.subject for group in groups for one in group if one.what == "unschedulable"} - bound
    for first, *_others in groups:
        previous = phases[-1] if phases else ""
        # The steps that end the last round belong to the chapter of the repetition.
        is_again = previous == "repeat" and step_of(first) in seen
        # The scheduler's other steps about a Pod that gets no node lead to that refusal, and not to a start.
        is_pending = first.component == SCHEDULER and first.subject in pending
        phases.append("repeat" if is_again else "unschedulable" if is_pending else _phase(first, previous))
        seen.add(step_of(first))
    return phases


def _phase(one: Occurrence, previous: str) -> str:
    if one.what == REPEAT:
        return "repeat"
    if one.actor in (USER, FAULT):
        return "command" if one.actor == USER else "fault"
    if one.what.startswith(("stopped-", "outage-")):
        return "stopped"
    if one.what == HOLD and one.decision is not None and one.decision.rule.is_stuck:
        return "blocked"
    if one.kind == REFUSAL and one.what in ("request", "unschedulable"):
        return "refusal" if one.what == "request" else "unschedulable"
    if one.what in _FIRST_PROBES and previous == "start" and one.until is not None:
        return "start"
    if is_failure(one) or one.what in BACK_OFFS:
        return "failure"
    if one.subject[0] == "Pod" and (phase := _phase_of_pod(one, previous)):
        return phase
    if one.component == "kube-proxy" and previous in ("start", "stop"):
        return previous
    if one.component in ("kube-proxy", "network-plugin") and one.kind != WAIT:
        return "network"
    if one.kind == WAIT:
        # A wait belongs to the work that it interrupts.
        return "wait" if previous in ("", *_DISTINCT) else previous
    return "node" if one.subject[0] == "Node" else "kubelet" if one.component == KUBELET else "control"


def _phase_of_pod(one: Occurrence, previous: str) -> str:
    if one.is_deleted or one.what in ("delete", "evict"):
        return "stop"
    if one.what == HOLD and one.component == SCHEDULER and previous != "start":
        return "wait"
    if one.what == "finish" or (one.what == "exit" and previous != "start"):
        return "finish"
    if one.what in STARTING or one.component == SCHEDULER or (one.what == "create" and previous != "control"):
        return "start"
    if one.what in STOPPING or one.what in ("restart", "not-ready", "exit"):
        return previous if previous not in ("", *_DISTINCT) else ""
    return previous if one.component == KUBELET and previous in ("start", "failure") else ""


def _inside_starts(groups: _Groups, phases: list[str]) -> set[int]:
    """Return the indexes of the entries between a Pod's first step on a node and its readiness, if nothing failed."""
    begun: dict[Subject, int] = {}
    ends: dict[int, int] = {}
    for index, (group, phase) in enumerate(zip(groups, phases, strict=True)):
        if phase in _DISTINCT:
            begun.clear()
            continue
        for one in group:
            if one.what == "bind":
                begun[one.subject] = index
            elif phase == "failure":
                begun.pop(one.subject, None)
            elif one.what in STARTING and one.subject in begun:
                ends[begun[one.subject]] = index
    return set(_covered(ends, len(groups)))


def _covered(ends: dict[int, int], count: int) -> Iterator[int]:
    reach = -1
    for index in range(count):
        if index <= reach:
            yield index
        reach = max(reach, ends.get(index, -1))


def _joined(bounds: list[int], phases: list[str]) -> list[int]:
    """Return the bounds of at most `MAX_CHAPTERS` chapters. The shortest neighbours are joined first."""
    firm = {at for at in bounds[1:-1] if phases[at] in _DISTINCT or phases[at - 1] in _DISTINCT}
    commands = {at for at in firm if phases[at] in ("command", "fault")}
    for protected in (firm, commands, set()):
        size = 2
        while len(bounds) - 1 > MAX_CHAPTERS and size <= 2 * len(phases):
            kept, surplus = [0], len(bounds) - 1 - MAX_CHAPTERS
            for cut, end in pairwise(bounds[1:]):
                if surplus and end - kept[-1] <= size and cut not in protected:
                    surplus -= 1
                else:
                    kept.append(cut)
            bounds, size = [*kept, len(phases)], size + max(size // 4, 1)
    return bounds


def _title(groups: _Groups, phases: list[str]) -> str:
    found = set(phases)
    inputs = sum(one in ("command", "fault") and one != before for before, one in pairwise(["", *phases]))
    if inputs > 1:
        found.add("commands")
    if "failure" in found and _recovers(groups):
        is_slow = "start" in found and all(one[0].what in FAILING_PROBES for one in groups if is_failure(one[0]))
        found.add("slow-start" if is_slow else "recovery")
    if {"start", "stop"} <= found:
        found.add("replacement")
    phase = next(one for one in _TITLES if one in found)
    if phase in _HINDERED and "start" in found:
        # The Pods that start are not the ones that are held up, so neither title would be true of the whole chapter.
        return " · ".join(_name(one, groups, phases) for one in sorted(("start", phase), key=phases.index))
    return _name(phase, groups, phases)


def _name(phase: str, groups: _Groups, phases: list[str]) -> str:
    own = "start" if phase in ("replacement", "slow-start") else "failure" if phase == "recovery" else phase
    pods = {one.subject for group, each in zip(groups, phases, strict=True) if each == own for one in group}
    is_one = sum(subject[0] == "Pod" for subject in pods) == 1
    if phase == "start" and not any(group[0].what in _RUNNING for group in groups):
        phase = "preparation"
    return _(_SINGULAR[phase] if is_one and phase in _SINGULAR else _TITLES[phase])


def _recovers(groups: _Groups) -> bool:
    """Return whether each object that fails in these entries is ready by their end."""
    failing: set[Subject] = set()
    for one in sorted((one for group in groups for one in group), key=lambda one: one.time):
        if is_failure(one):
            failing.add(one.subject)
        elif one.what == "ready":
            failing.discard(one.subject)
    return not failing and any(one.what == "ready" for group in groups for one in group)
