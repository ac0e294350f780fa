"""Declaration of CEL functions: a signature for the type checker, and an implementation."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any, NamedTuple

from k8slab.kube.rules.cel.kinds import Kind, read_kind


class Overload(NamedTuple):
    """One overload of a function. `target` is the receiver type of a method."""

    name: str
    target: Kind | None
    args: tuple[Kind, ...]
    result: Kind
    run: Callable[..., Any] | None
    """The implementation, or None for operators that the interpreter implements itself."""
    cost: int = 1


Table = dict[tuple[str, bool], list[Overload]]
"""(name, whether it is a method) -> its overloads."""
_SIGNATURE = re.compile(r"(?:(?P<target>[A-Za-z_.]+(?:\(.*?\))?)~)?(?P<name>[^~\s(]+)\((?P<args>.*)\) (?P<result>\S.*)")


def declare(table: Table, run: Callable[..., Any] | None, *signatures: str, cost: int = 1) -> None:
    """Add a function such as `size(string) int` or a method such as `string~size() int`.

    `A` and `B` are type variables.
    """
    for signature in signatures:
        found = _SIGNATURE.fullmatch(signature)
        assert found is not None, signature
        target = read_kind(found["target"]) if found["target"] else None
        args = tuple(read_kind(each) for each in _split(found["args"]))
        made = Overload(found["name"], target, args, read_kind(found["result"]), run, cost)
        table.setdefault((made.name, target is not None), []).append(made)


def _split(text: str) -> list[str]:
    """Split an argument list at the commas outside parentheses."""
    found, depth, start = [], 0, 0
    for index, sign in enumerate(text):
        depth += (sign == "(") - (sign == ")")
        if sign == "," and not depth:
            found.append(text[start:index])
            start = index + 1
    return [each.strip() for each in (*found, text[start:]) if each.strip()]
