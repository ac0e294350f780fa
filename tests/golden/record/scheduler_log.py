"""Read a real kube-scheduler's log, which is the only place where it shows feasible nodes and scores."""

from __future__ import annotations

import re
from typing import Any, TextIO

from tests.golden.record import RecordingError

FLAGS = "--v=3 --vmodule=schedule_one=10"
MESSAGE = re.compile(r'\] "([^"]*)"(.*)')
FIELD = re.compile(r' (\w+)="?([^" ]*)')


class SchedulerLog:
    """What the scheduler logs from now on."""

    def __init__(self, file: TextIO) -> None:
        self._file = file
        self._unfinished = file.read().rpartition("\n")[2]
        self._cached: set[str] = set()
        self._attempts: dict[str, dict[str, Any]] = {}

    def has_cached(self, names: set[str]) -> bool:
        """Return whether the scheduler has seen these nodes and bound Pods."""
        self._read()
        return names <= self._cached

    def has_bound(self, pod: str) -> bool:
        """Return whether the binding of a Pod is in the log."""
        self._read()
        return "node" in self._attempts.get(pod, {})

    def decision(self, pod: str) -> dict[str, Any]:
        """Return the fields of a result that describe the attempt that bound a Pod."""
        attempt = self._attempts[pod]
        total = dict(sorted(attempt["total"].items()))
        found: dict[str, Any] = {name: int(attempt[name]) for name in ("evaluatedNodes", "feasibleNodes")}
        found["feasible"] = list(total) or [attempt["node"]]
        if len(found["feasible"]) != found["feasibleNodes"] or total.keys() != attempt["scores"].keys():
            raise RecordingError(f"the scheduler's log lacks scores of {pod}. Adapt {__name__} to this version.")
        if total:
            found |= {"scores": dict(sorted(attempt["scores"].items())), "total": total}
        best = [node for node, score in total.items() if score == max(total.values())]
        return found | {"tied": best} if len(best) > 1 else found

    def _read(self) -> None:
        *lines, self._unfinished = (self._unfinished + self._file.read()).split("\n")
        for line in lines:
            if found := MESSAGE.search(line):
                self._note(found[1], dict(FIELD.findall(found[2])))

    def _note(self, message: str, fields: dict[str, str]) -> None:
        pod, node = fields.get("pod", ""), fields.get("node", "")
        if message in ("Add event for node", "Add event for scheduled pod"):
            self._cached.add(pod or node)
        elif message == "Attempting to schedule pod":
            self._attempts[pod] = {"scores": {}, "total": {}}
        elif pod not in self._attempts:
            return
        elif message == "Plugin scored node for pod":
            self._attempts[pod]["scores"].setdefault(node, {})[fields["plugin"]] = int(fields["score"])
        elif message == "Calculated node's final score for pod":
            self._attempts[pod]["total"][node] = int(fields["score"])
        elif message == "Successfully bound pod to node":
            self._attempts[pod] |= fields
