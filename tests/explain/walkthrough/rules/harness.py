"""What every rule's test does: it changes the deciding field, and sees another decision.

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
from k8slab.explain.analysis.fields import field
from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.walkthrough.reasons import plain, readings


class Case(NamedTuple):
    """A situation in which a rule applies with one value of a field, and not with another.

    Attributes:
        situation: a function that takes the value, and returns the lab after the last command and a wait.
        field: the path or the flag that `decided_by` must list with `value`. It is "" if the rule has no field.
        says: a regular expression for the entry's text and reason, from the documented behaviour of Kubernetes.
    """

    rule: Rule
    situation: Callable[[Any], Any]
    field: str
    value: Any
    other: Any
    says: str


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
        assert false_reasons(lab.cluster, found) == []
        return found


def false_reasons(cluster, found):
    """Return a line for each deciding value that the cluster did not have, and for each effect before its cause."""
    versions = {}
    for change in cluster.history.changes(cluster.store.compacted, cluster.store.revision):
        if hasattr(change.object, "metadata"):
            versions.setdefault(change.object.metadata.uid, []).append((change.write.revision, change.object))
    problems = []
    for one in (one for group in found.groups for one in group if one.decision):
        for reading in readings(one.decision).values():
            if reading.source is None:
                continue
            known = versions.get(reading.source.metadata.uid, [])
            # The object of a refused request was never stored.
            if not known and one.kind == "refusal":
                continue
            # A component reads its cache, which may be behind the store, but never ahead of it.
            had = [plain(field(obj, reading.path)) for revision, obj in known if revision <= one.revision]
            if plain(reading.value) not in had:
                problems.append(f"{one.decision.rule.key}: {reading.name} {reading.path} was never {reading.value}")
    return problems
