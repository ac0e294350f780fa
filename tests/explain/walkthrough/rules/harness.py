"""What every rule's test does: it changes the deciding field with `lab.what_if`, and sees another decision.

A module `cases_*.py` of this folder has a list `CASES`.
"""

import importlib
import pkgutil
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import k8slab
from k8slab.base.sim.decisions import Rule
from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.walkthrough.model import FAULT, REPEAT, USER
from tests.explain.walkthrough.rules.evidence import Evidence

#: A placeholder that was not filled in, or a Python value in place of words.
_UNFINISHED = re.compile(r"\{[a-z_]+(:\w+)?\}|<[A-Z]\w+ \S+>|\b[A-Z]\w+\(\w+=|\(['\"]\w+['\"],| object at 0x")

#: The `Case.cause` of a state that an action, a fault or the lab's set-up brings about, so that no field undoes it.
ACTION = "action"


class Case(NamedTuple):
    """A situation in which a rule applies with one value of a field, and not with another.

    Attributes:
        situation: a function that takes the value, and returns the lab after the last command and a wait.
        field: the path or the flag that `decided_by` must list with `value`. It is "" if the rule has no field.
        says: a regular expression for the entry's text and reason, from the documented behaviour of Kubernetes.
        cause: the arguments of the what-if that undoes the rule, if `other` in `field` alone cannot. That field may
            report a state, or need another field to change with it.
    """

    rule: Rule
    situation: Callable[[Any], Any]
    field: str
    value: Any
    other: Any
    says: str
    cause: Any = None


def cases():
    """Return the cases of all modules."""
    names = (one.name for one in pkgutil.iter_modules([str(Path(__file__).parent)]) if one.name.startswith("cases_"))
    return [case for name in names for case in importlib.import_module(f"{__package__}.{name}").CASES]


def defined_rules():
    """Return the keys of all rules in the source."""
    sources = (path.read_text(encoding="utf-8") for path in Path(k8slab.__file__).parent.rglob("*.py"))
    return [key for text in sources if "sim.decisions" in text for key in re.findall(r'\bRule\(\s*"([^"]+)"', text)]


def told(lab, since=None):
    """Return a lab's walkthrough, after a check of all its decisions."""
    with lab.lock:
        found = walkthrough(lab.cluster, since)
        problems = false_reasons(lab.cluster, found)
        assert not problems, "\n".join(problems)
        return found


def false_reasons(cluster, found):
    """Return a line for each statement of a walkthrough that the cluster's history contradicts."""
    evidence = Evidence(cluster)
    problems = [*evidence.effects_before_causes(found.groups), *evidence.holds_without_object()]
    for entry, group in zip(found.entries, found.groups, strict=True):
        problems += evidence.false_values(entry, group)
        if not entry.text or (entry.rule and not entry.reason) or _UNFINISHED.search(f"{entry.text} {entry.reason}"):
            problems.append(f"{entry.rule}: unfinished text: {entry.text} {entry.reason}")
    if found.outcome and _UNFINISHED.search(found.outcome.text):
        problems.append(f"unfinished outcome: {found.outcome.text}")
    return list(dict.fromkeys(problems))


def steps_without_decision(found):
    """Return the component, the step and the object's kind for each entry of a component that records no decision.

    Entries about a component that is not running are left out, because it cannot record anything. So are those that
    stand for repeated rounds, which share the decisions of the first round.
    """
    firsts = (group[0] for group in found.groups if not group[0].what.startswith(("stopped-", "outage-", REPEAT)))
    own = (one for one in firsts if one.actor not in (USER, FAULT, "k8slab"))
    return [(one.component, one.what, one.subject[0]) for one in own if one.decision is None]
