"""The compiler that turns a pattern's syntax tree into instructions for `machine.py`.

An instruction is (code, argument, argument). LETTER, PLACE and SAVE continue with the next instruction.
"""

from __future__ import annotations

from typing import Any

from k8slab.base.patterns.syntax import Node, PatternError

LETTER, SPLIT, JUMP, SAVE, PLACE, END = range(6)
LARGEST = 50_000
"""The maximum number of instructions in a program."""

Instruction = tuple[int, Any, Any]


def program(tree: Node) -> list[Instruction]:
    """Compile a syntax tree into instructions. Raises PatternError if there are too many."""
    made: list[Instruction] = []
    _write(("group", 0, tree), made)
    made.append((END, None, None))
    return made


def _write(node: Node, made: list[Instruction]) -> None:
    if len(made) > LARGEST:
        raise PatternError("pattern too large - compile failed")
    kind = node[0]
    if kind == "letter":
        made.append((LETTER, node[1], None))
    elif kind == "place":
        made.append((PLACE, node[1], None))
    elif kind == "row":
        for each in node[1]:
            _write(each, made)
    elif kind == "choice":
        _choice(node[1], made)
    elif kind == "group":
        made.append((SAVE, 2 * node[1], None))
        _write(node[2], made)
        made.append((SAVE, 2 * node[1] + 1, None))
    else:
        _repeat(node, made)


def _choice(nodes: list[Node], made: list[Instruction]) -> None:
    jumps = []
    for each in nodes[:-1]:
        split = _reserve_slot(made)
        _write(each, made)
        jumps.append(_reserve_slot(made))
        made[split] = (SPLIT, split + 1, len(made))
    _write(nodes[-1], made)
    for jump in jumps:
        made[jump] = (JUMP, len(made), None)


def _repeat(node: Node, made: list[Instruction]) -> None:
    _, inner, least, most, greedy = node
    if most is None and least <= 1:
        # Compile x* as (x+)?, so that an operand that can match the empty string is tried once.
        _loop(inner, greedy, made, may_skip=least == 0)
        return
    for _ in range(least if most is not None else least - 1):
        _write(inner, made)
    if most is None:
        _loop(inner, greedy, made, may_skip=False)
        return
    splits = []
    for _ in range(most - least):
        splits.append(_reserve_slot(made))
        _write(inner, made)
    for split in splits:
        made[split] = _either(split + 1, len(made), greedy)


def _loop(inner: Node, greedy: bool, made: list[Instruction], may_skip: bool) -> None:
    skip = _reserve_slot(made) if may_skip else None
    start = len(made)
    _write(inner, made)
    made.append(_either(start, len(made) + 1, greedy))
    if skip is not None:
        made[skip] = _either(skip + 1, len(made), greedy)


def _reserve_slot(made: list[Instruction]) -> int:
    """Reserve a slot for an instruction that is filled in later, and return its index."""
    made.append((JUMP, None, None))
    return len(made) - 1


def _either(first: int, second: int, greedy: bool) -> Instruction:
    return (SPLIT, first, second) if greedy else (SPLIT, second, first)
