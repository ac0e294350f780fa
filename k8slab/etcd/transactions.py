"""Transactions of etcd: comparisons, and the requests of the chosen branch."""

from __future__ import annotations

import operator
from collections.abc import Callable
from typing import Any

SIGNS: dict[str, Callable[[Any, Any], bool]] = {
    "=": operator.eq, "!=": operator.ne, "<": operator.lt, ">": operator.gt}  # fmt: skip
Answering = Callable[[str, dict[str, Any]], dict[str, Any]]
"""Does one request, by its verb."""


def transact(asked: dict[str, Any], answer: Answering) -> dict[str, Any]:
    """Do a transaction where the keys are.

    Args:
        asked: with `compared` and `branches`, as `command` sends them.
        answer: does one request; what is `joined` belongs to the write before it.
    """
    for branch in asked["branches"]:
        written = [each["key"] for each in branch if each["verb"] == "put"]
        if len(written) > len(set(written)):
            return {"refused": "Error: etcdserver: duplicate key given in txn request"}
    held = all(_holds(answer, *each) for each in asked["compared"])
    replies: list[dict[str, Any]] = []
    joined = False
    for each in asked["branches"][0 if held else 1]:
        reply = answer(each["verb"], {**each, "joined": joined})
        if "refused" in reply:
            return reply
        joined = joined or each["verb"] == "put" or bool(reply.get("deleted"))
        replies.append(reply)
    return {"succeeded": held, "responses": replies}


def _holds(answer: Answering, target: str, key: str, sign: str, wanted: str) -> bool:
    """Whether a comparison holds; a key that is not there has version and revisions 0, and no value to compare."""
    found = answer("get", {"key": key, "end": "", "prefix": False, "limit": 0, "rev": "0", "keys": False})["kvs"]
    if target == "value":
        return bool(found) and SIGNS[sign](found[0]["value"], wanted)
    return SIGNS[sign](int(found[0].get(target, 0)) if found else 0, int(wanted))
