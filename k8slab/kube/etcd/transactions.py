"""etcd transactions: evaluate the comparisons, then run the requests of the chosen branch."""

from __future__ import annotations

import operator
from collections.abc import Callable
from typing import Any

SIGNS: dict[str, Callable[[Any, Any], bool]] = {
    "=": operator.eq, "!=": operator.ne, "<": operator.lt, ">": operator.gt}  # fmt: skip
Answering = Callable[[str, dict[str, Any]], dict[str, Any]]
"""A function that executes one request, given its verb and arguments."""


def transact(asked: dict[str, Any], answer: Answering) -> dict[str, Any]:
    """Execute a transaction against the key space and return the response.

    Args:
        asked: the request, with `compared` and `branches`, as `command` sends them.
        answer: executes one request. A request marked `joined` is part of the preceding write.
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
    """Return whether a comparison is true. A missing key has version and revisions 0, and no value."""
    found = answer("get", {"key": key, "end": "", "prefix": False, "limit": 0, "rev": "0", "keys": False})["kvs"]
    if target == "value":
        return bool(found) and SIGNS[sign](found[0]["value"], wanted)
    return SIGNS[sign](int(found[0].get(target, 0)) if found else 0, int(wanted))
