"""The wait for Jobs that replace a failed Pod only after a delay. Both sides follow it, each on its own clock."""

import json

from tests.sequences.steps import Manifest

#: The longest wait in seconds for one state of a Job. The third retry comes after 40 seconds.
LONGEST_WAIT = 45


class JobBackoff:
    """Remembers since when each Job of a sequence has had too few Pods."""

    def __init__(self) -> None:
        self._since: dict[str, float] = {}

    def is_waiting(self, objects: list[Manifest], now: float) -> bool:
        """Return whether a Job may still create a Pod without another command."""
        is_waiting = False
        for job in objects:
            if job["kind"] == "Job" and _lacks_pods(job):
                state = json.dumps([job["metadata"]["uid"], job["status"]], sort_keys=True)
                is_waiting |= now < self._since.setdefault(state, now) + LONGEST_WAIT
        return is_waiting


def _lacks_pods(job: Manifest) -> bool:
    spec, status = job["spec"], job["status"]
    has_ended = any(each["type"] != "Suspended" for each in status.get("conditions", []))
    if has_ended or spec.get("suspend") or "deletionTimestamp" in job["metadata"]:
        return False
    wanted = spec["parallelism"]
    if "completions" in spec:
        wanted = min(wanted, spec["completions"] - status.get("succeeded", 0))
    return status.get("active", 0) < wanted
