"""The operators of jq."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.commands.unix.jq.values import JqFault, finite, kind, named, order
from k8slab.programs.runtime.outcome import MAX_TEXT


def bounds(part: dict[str, Any]) -> slice:
    """Convert the path element `{"start": ..., "end": ...}` to a slice."""
    first, last = part.get("start"), part.get("end")
    if any(each is not None and kind(each) != "number" for each in (first, last)):
        raise JqFault("Start and end indices of an array slice must be numbers")
    return slice(None if first is None else int(first // 1), None if last is None else int(-(-last // 1)))


def item(value: Any, key: Any) -> Any:
    """Return `value[key]`. The key may be a slice."""
    if isinstance(key, dict) and (value is None or isinstance(value, str | list)):
        return None if value is None else value[bounds(key)]
    if value is None and (key is None or kind(key) in ("string", "number")):
        return None
    if isinstance(value, dict) and isinstance(key, str):
        return value.get(key)
    if isinstance(value, list) and kind(key) == "number":
        place = int(key // 1)
        return value[place] if -len(value) <= place < len(value) else None
    if isinstance(value, list) and isinstance(key, list):
        return [at for at in range(len(value)) if key and order(value[at : at + len(key)]) == order(key)]
    raise JqFault(f"Cannot index {kind(value)} with " + (f'string "{key}"' if isinstance(key, str) else kind(key)))


def arithmetic(operator: str, left: Any, right: Any) -> Any:
    """Apply the operator `-`, `*`, `/` or `%`."""
    kinds = kind(left), kind(right)
    if kinds == ("number", "number"):
        return _number(operator, left, right)
    if operator == "-" and kinds == ("array", "array"):
        gone = [order(each) for each in right]
        return [each for each in left if order(each) not in gone]
    if operator == "*" and kinds == ("object", "object"):
        both = {key: arithmetic("*", left[key], each) for key, each in right.items() if _merge(left.get(key), each)}
        return {**left, **right, **both}
    if operator == "*" and kinds == ("string", "number"):
        if len(left) * right > MAX_TEXT:
            raise JqFault("Repeat string result too long")
        return left * max(1, int(-(-right // 1))) if right > 0 else None
    if operator == "/" and kinds == ("string", "string"):
        return left.split(right) if right and left else list(left)
    done = {"-": "subtracted", "*": "multiplied"}.get(operator, "divided")
    raise JqFault(f"{named(left)} and {named(right)} cannot be {done}")


def _merge(left: Any, right: Any) -> bool:
    return isinstance(left, dict) and isinstance(right, dict)


def _number(operator: str, left: Any, right: Any) -> Any:
    if operator in "/%" and not (int(right) if operator == "%" else right):
        raise JqFault(f"{named(left)} and {named(right)} cannot be divided because the divisor is zero")
    if operator == "%":
        rest = abs(int(left)) % abs(int(right))
        return -rest if left < 0 else rest
    return finite(left - right if operator == "-" else left * right if operator == "*" else left / right)
