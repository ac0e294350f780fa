"""The deciding fields of recorded decisions, and their rules' texts in the current language."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from string import Formatter
from typing import Any, NamedTuple

import msgspec

from k8slab.base.i18n import _, ngettext
from k8slab.base.sim.activity import subject_of
from k8slab.base.sim.decisions import Decision, Field
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.explain.walkthrough.names import duration_name, listed, objects_name, plural

#: A function that masks the values of Secrets in a text.
Mask = Callable[[str], str]


class DecidingField(NamedTuple):
    """A field or flag that decided, such as ``("deployment/web", "spec.replicas", 3)``.

    Attributes:
        object: ``kind/name``, or a component for a flag.
        field: The field's path, or the flag.
        value: Its value as plain data, or None if it was not set.
    """

    object: str
    field: str
    value: Any


class Reading(NamedTuple):
    """A field or flag as a component read it. ``source`` is the API object, or None for a flag."""

    source: Any
    name: str
    path: str
    value: Any


def readings(decision: Decision) -> dict[str, Reading]:
    """Return a decision's fields and flags by the names that its rule gives them, unmasked."""
    found = {}
    for name, one in decision.rule.fields.items():
        if not isinstance(one, Field):
            found[name] = Reading(None, one.component, one.name, decision.values[name])
        elif (source := decision.values[one.of] if one.of else decision.object) is not None:
            path = one.path.format_map(decision.values)
            found[name] = Reading(source, f"{source.kind.lower()}/{source.metadata.name}", path, field(source, path))
    return found


def decided_by(decisions: Sequence[Decision], mask: Mask) -> tuple[DecidingField, ...]:
    """Return the different fields that decided, with masked values."""
    found: dict[tuple[str, str, str], DecidingField] = {}
    for decision in decisions:
        for one in readings(decision).values():
            value = _public(one, mask)
            found.setdefault((one.name, one.path, repr(value)), DecidingField(one.name, one.path, value))
    return tuple(found.values())


def filled(template: str, decisions: Sequence[Decision], mask: Mask, given: Mapping[str, str] | None = None) -> str:
    """Translate a rule's text and fill it in. A placeholder lists the different values that the decisions have."""
    parts = []
    for text, name, style, _conversion in Formatter().parse(_(template) if template else ""):
        parts.append(text)
        if name and given and name in given:
            parts.append(given[name])
        elif name:
            values = [_value(decision, name, mask) for decision in decisions]
            parts.append(_listed(values, style or "", mask))
    return "".join(parts)


def plain(value: Any) -> Any:
    """Return a field's value as it is in a manifest."""
    if isinstance(value, msgspec.Struct):
        fields = ((one.encode_name, getattr(value, one.name)) for one in msgspec.structs.fields(value))
        return {name: plain(item) for name, item in fields if item is not None}
    if isinstance(value, Mapping):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [plain(item) for item in value]
    return value if value is None or type(value) in (bool, int, float, str) else str(value)


def is_object(value: Any) -> bool:
    """Return whether a value is an API object. `etcdctl put` may have stored any bytes."""
    return isinstance(getattr(value, "kind", None), str) and getattr(value, "metadata", None) is not None


def is_secret_field(kind: str, path: str) -> bool:
    """Return whether a field belongs to a Secret and may hold confidential data."""
    return kind == "Secret" and not path.startswith(("metadata.name", "type", "immutable"))


def _public(one: Reading, mask: Mask) -> Any:
    if one.source is not None and is_secret_field(one.source.kind, one.path):
        return MASK
    return masked_value(plain(one.value), mask)


def masked_value(value: Any, mask: Mask) -> Any:
    """Return plain data with each of its strings masked."""
    if isinstance(value, dict):
        return {key: masked_value(item, mask) for key, item in value.items()}
    if isinstance(value, list):
        return [masked_value(item, mask) for item in value]
    return mask(value) if isinstance(value, str) else value


def _value(decision: Decision, name: str, mask: Mask) -> Any:
    if name == "object":
        return decision.object
    if name == "name":
        return decision.object.metadata.name
    if name not in decision.rule.fields:
        return decision.values[name]
    reading, declared = readings(decision).get(name), decision.rule.fields[name]
    value = None if reading is None else _public(reading, mask)
    return declared.default if value is None and isinstance(declared, Field) else value


def _listed(values: list[Any], style: str, mask: Mask) -> str:
    if all(map(is_object, values)):
        return objects_name(dict.fromkeys(map(subject_of, values)))
    return listed(_text(value, style, mask) for value in values)


def _text(value: Any, style: str, mask: Mask) -> str:
    if value is None:
        return _("not set")
    if style == "duration":
        return duration_name(value)
    if style == "node":
        return ngettext("{n} node", "{n} nodes", value).format(n=value)
    if style == "replica":
        return ngettext("{n} replica", "{n} replicas", value).format(n=value)
    if style:
        return _("{n} {kind}").format(n=value, kind=style if value == 1 else plural(style))
    if isinstance(value, Mapping):
        return ",".join(f"{key}={_text(item, '', mask)}" for key, item in value.items()) or _("none")
    if isinstance(value, list | tuple):
        return _listed(list(value), "", mask) if value else _("none")
    return str(value).lower() if isinstance(value, bool) else mask(str(value))
