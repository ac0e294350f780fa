"""What a recorded action was done to: its text does not always say, but what happened next does."""

from __future__ import annotations

import json
import re
from typing import Any

from tests.golden.controllers.recording import flatten

PATCH = re.compile(r"^patch ([A-Z]\w+) (\S+)$")
BY_EVICTION = "EvictionByEvictionAPI"
Lines = list[dict[str, Any]]


class UnknownActionError(Exception):
    """An action that the runner cannot replay. Skipping it would cause differences that are not the controllers'."""


def options(text: str) -> dict[str, Any]:
    """Options of a deletion as actions name them: `propagationPolicy=Background gracePeriodSeconds=0`."""
    named = dict(word.split("=") for word in text.split())
    found: dict[str, Any] = {"propagation_policy": named.get("propagationPolicy")}
    return found | ({"grace_period_seconds": int(seconds)} if (seconds := named.get("gracePeriodSeconds")) else {})


def target(action: str, body: Any, before: list[dict[str, Any]], later: list[dict[str, Any]]) -> tuple[str, str]:
    """What a patch was for, which actions do not always say: what changed next in one of its fields, or was named.

    An object that only waited for its finalizers changes no more once they are removed: it goes.
    """
    if found := PATCH.match(action):
        return found[1], found[2]
    values = flatten(body)
    wanted = [path.split("[")[0] for path in values]
    held = {(line["kind"], line["name"]) for line in before if "metadata.finalizers" in json.dumps(_paths(line))}
    frees = "metadata.finalizers" in wanted
    for line in later:
        # The watch may report the result of an earlier patch after this one was sent: it has another value.
        if any(_contradicts(change, values) for change in line.get("changes", ())):
            continue
        if line["type"] == "MODIFIED" and any(
            change["path"].startswith((path, path.rsplit(".", 1)[0] + "["))
            for change in line["changes"]
            for path in wanted
        ):
            return line["kind"], line["name"]
        if frees and line["type"] == "DELETED" and (line["kind"], line["name"]) in held:
            return line["kind"], line["name"]
    for line in (*later, *reversed(before)):
        if "name" in line and line["name"].rpartition("/")[2] in action.split():
            kind, _, name = line["name"].rpartition("/")
            return kind or line["kind"], name
    raise UnknownActionError(f"cannot tell which object the action {action!r} patches: nothing changed after it")


def _contradicts(change: dict[str, Any], values: dict[str, Any]) -> bool:
    """Whether a change gives a field another value than a patch does. List entries may move, so they are not judged."""
    path = change["path"]
    return path in values and "[" not in path and change.get("to") != values[path] and "<" not in str(change.get("to"))


def _paths(line: dict[str, Any]) -> list[str]:
    """The fields that a line tells of."""
    if line["type"] == "ADDED":
        return list(flatten(line["object"]))
    return [change["path"] for change in line.get("changes", ())]


def is_eviction(action: str, body: Any) -> bool:
    """Whether a Pod was to be evicted."""
    return action.startswith("evict ") or (isinstance(body, dict) and body.get("kind") == "Eviction")


def evicted(action: str, body: Any, before: Lines, later: Lines) -> str:
    """The Pod that was to be evicted: the one that is named, or else the one that then was."""
    if isinstance(body, dict) and (body.get("metadata") or {}).get("name"):
        return body["metadata"]["name"]
    pods = [line["name"] for line in before if line["type"] == "ADDED" and line["kind"] == "Pod"]
    named = [name for name in pods if name in action.replace(",", " ").split()]
    gone = [
        line["name"]
        for line in later
        if line["type"] == "MODIFIED" and any(change.get("to") == BY_EVICTION for change in line["changes"])
    ]
    return [*named, *gone, *pods][0]


def deleted(later: Lines) -> tuple[str, str] | None:
    """Kind and name of what an action without more words deleted, if it did."""
    for line in later:
        if line["type"] == "ACTION":
            return None
        begins = any(change["path"] == "metadata.deletionTimestamp" for change in line.get("changes", ()))
        if line["type"] == "DELETED" or begins:
            return line["kind"], line["name"]
    return None
