"""The choices in the question about an incident's cause: one correct cause, and others with a similar symptom."""

from __future__ import annotations

from functools import partial

from k8slab.base.sim.seed import Streams
from k8slab.course.incidents.catalogue import Fault, bundled_faults, choice_rules
from k8slab.course.incidents.plan import Plan, Planned

_WRONG_CHOICES = 3


def choices(plan: Plan, seed: int) -> list[list[str]]:
    """Return the English choices for each of a plan's faults. Only the fault's own title is true."""
    streams, unused = Streams(seed), _false_kinds(plan)
    found = []
    for fault in plan.faults:
        if fault.kind.wrong_causes:
            wrong = [fault.fill(text) for text in fault.kind.wrong_causes]
        else:
            # A choice that two questions share would be known to be wrong, so each is used once.
            unused.sort(key=partial(_rank, streams, fault))
            wrong, unused = [kind.title for kind in unused[:_WRONG_CHOICES]], unused[_WRONG_CHOICES:]
        texts = {fault.fill(fault.kind.title), *wrong}
        found.append(sorted(texts, key=lambda text: streams.secret(f"choice-order/{text}")))
    return found


def _rank(streams: Streams, fault: Planned, other: Fault) -> tuple[bool, bool, int]:
    """Rank a wrong choice: a similar symptom comes first, and then the same area. The seed breaks ties."""
    names = {fault.kind.name, other.name}
    is_similar = any(names <= group for group in choice_rules().groups.values())
    return not is_similar, other.area != fault.kind.area, streams.secret(f"choice/{fault.kind.name}/{other.name}")


def _false_kinds(plan: Plan) -> list[Fault]:
    """Return the bundled kinds of fault whose titles describe none of a plan's faults and distractions."""
    present = {fault.kind.name for fault in plan.faults} | {one.name for one in plan.distractions}
    titles = {fault.fill(fault.kind.title) for fault in plan.faults}
    custom = [fault for fault in plan.faults if fault.kind not in bundled_faults()]
    found = []
    for kind in bundled_faults():
        described = {kind.name, *choice_rules().also_describes.get(kind.name, ())}
        if kind.title in titles or described & present or any(_may_describe(kind, fault) for fault in custom):
            continue
        found.append(kind)
    return found


def _may_describe(kind: Fault, custom: Planned) -> bool:
    """Return whether a title could describe an instructor's fault, of which only the area and component are known."""
    is_general = kind.name in choice_rules().also_describes
    return is_general or kind.area == custom.kind.area or custom.component in kind.components
