"""RBAC rules as table rows (kubectl/pkg/util/rbac: BreakdownRule, CompactRules, SortableRuleSlice)."""

from __future__ import annotations

from itertools import product
from typing import Any

KNOWN_VERBS = (
    "get", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "use", "bind", "escalate",
    "impersonate", "proxy", "approve", "sign", "*",
)  # fmt: skip
"""The verbs that kubectl accepts without a warning."""


def policy_rows(rules: list[dict[str, Any]], urls: list[dict[str, Any]]) -> list[list[str]]:
    """Return one row per resource, name and URL, sorted as in kubectl. The verbs of each resource are merged."""
    verbs: dict[tuple[str, str, str], list[str]] = {}
    for rule in rules:
        each_name = [bracket([name]) for name in rule.get("resourceNames") or ()] or ["[]"]
        for key in product(rule.get("apiGroups") or [""], rule.get("resources") or (), each_name):
            known = verbs.setdefault(key, [])
            known += [verb for verb in rule.get("verbs") or () if verb not in known]
    keyed = []
    for (group, resource, names), allowed in verbs.items():
        name = f"{resource}.{group}" if group else resource
        keyed.append(((bracket(allowed), f"[{group}]", f"[{resource}]", names), [name, "[]", names, bracket(allowed)]))
    for rule in urls:
        for url in rule.get("nonResourceURLs") or ():
            shown = bracket(rule.get("verbs"))
            keyed.append(((shown, "[]", "[]", f"[{url}]"), ["", f"[{url}]", "[]", shown]))
    return [row for _, row in sorted(keyed, key=_order)]


def _order(pair: tuple[tuple[str, ...], list[str]]) -> tuple[str, ...]:
    """Return a row's sort key. kubectl sorts rules by their text, which starts with the verbs, groups and resources."""
    return pair[0]


def bracket(values: Any) -> str:
    """Format a list as Go does: `[get list]`."""
    return "[" + " ".join(values or ()) + "]"
