"""Record the answers of a real API server that runs without controllers or a scheduler."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.kube.api.request import Response
from tests.golden.api import INVALID_TOKEN, MANAGED_CASES, compare, filled, meanwhile, prepare
from tests.golden.overhttp import TOKENS, OverHttps
from tests.golden.placeholders import NUMBERED, Bindings
from tests.golden.record import Case, Line, RecordingError, Settings
from tests.golden.record.api_placeholders import Placeholders
from tests.golden.record.cluster import RealCluster

INPUTS = ("id", "case", "group", "seq", "namespace", "note")
CACHED = re.compile(
    r"/(resourcequotas|limitranges|\w+classes|(cluster)?role(binding)?s|customresourcedefinitions)\b"
    r"|/admissionregistration\.k8s\.io/|/namespaces(/[^/]+)?$"
)
"""The paths of objects that the API server reads through informers, so that a write takes effect a little later."""


def record(cases: list[Case], settings: Settings) -> Iterator[Line]:
    """Yield each request of the cases with its new answer."""
    # The API server would renew its identity Lease during a case, which changes the resourceVersion of lists.
    flags = {"kube-apiserver": "--feature-gates=APIServerIdentity=false"}
    if any("watch" in entry["request"].get("query", {}) for case in cases for entry in case):
        flags["etcd"] = _etcd_flags(settings)
    with RealCluster(settings.programs, flags, controllers=False, scheduler=False) as cluster:
        recorder = RealRecorder(cluster)
        for case in cases:
            yield from recorder.record(case)


def _etcd_flags(settings: Settings) -> str:
    """Make etcd 3.4 report its progress, which costs CPU time. Otherwise watches from the newest revision time out."""
    version = subprocess.check_output([settings.programs / "etcd", "--version"], text=True, env={})
    return "--experimental-watch-progress-notify-interval=800ms" if "etcd Version: 3.4." in version else ""


class Setup:
    """The two methods of the lab's API server with which a runner prepares a case and cleans up."""

    def __init__(self, cluster: RealCluster) -> None:
        self.handle, self.create = cluster.client.handle, cluster.client.create


class RealRecorder(OverHttps):
    """A recorder whose requests go to a real API server."""

    def __init__(self, cluster: RealCluster) -> None:
        self.server, self.clock, self.version = Setup(cluster), cluster.clock, cluster.version
        self.port, self.tls = cluster.port, cluster.tls
        self.tokens = cluster.tokens | {INVALID_TOKEN: TOKENS[INVALID_TOKEN]}
        self.cluster_scoped = []

    def align(self, case: str) -> None:
        """Wait for a whole second only if the order of managers is recorded, because real seconds add up."""
        if case in MANAGED_CASES:
            super().align(case)

    def record(self, case: Case) -> Iterator[Line]:
        """Send the requests of one case, and yield its lines."""
        name = case[0]["case"]
        old, new = Bindings(), Placeholders([entry["request"] for entry in case], name in MANAGED_CASES)
        prepare(self, name, case)
        for entry in case:
            request = renumbered(entry, old, new)
            self.meanwhile = meanwhile(entry)
            response, _ = self.send(filled(entry["request"], old))
            if self.stepping and self.stepping.is_alive():
                raise RecordingError(f"the watch of {entry['id']} ended before its steps. Use a less busy machine.")
            # Only the old answer tells which field a placeholder in a later request refers to. Comparing binds it.
            compare(entry, response, old)
            inputs = {key: entry[key] for key in INPUTS if key in entry}
            yield inputs | {
                "kubernetes": self.version,
                "request": request,
                "response": new.apply(self._answer(response)),
            }
            is_cached = request["method"] != "GET" and response.is_success and CACHED.search(request["path"])
            self.clock.run_for(SECOND if is_cached else 5 * MILLISECOND)
        removes = bool(self.cluster_scoped)
        self.end()
        self.clock.run_for(SECOND if removes else 0)

    def _answer(self, response: Response) -> dict[str, Any]:
        headers: dict[str, Any] = {
            name: self.headers[name] for name in ("Content-Type", "Allow", "Retry-After", "Location")
        }
        headers["Warning"] = self.headers.get_all("Warning")
        headers = {name: value for name, value in headers.items() if value not in (None, "application/json")}
        body = self.content.decode() if self.headers.get_content_type() == "application/yaml" else response.body
        return {"code": response.code, **({"headers": headers} if headers else {}), "body": body}


def renumbered(entry: Line, old: Bindings, new: Placeholders) -> dict[str, Any]:
    """Return an entry's request with the numbers that its placeholders have in the new answers."""

    def placeholder(found: re.Match[str]) -> str:
        if found[0] not in old.values:
            raise RecordingError(f"{entry['id']} needs {found[0]}, but no new answer has that value. Adapt the case.")
        return new.numbered(found[1], old.values[found[0]])

    return json.loads(NUMBERED.sub(placeholder, json.dumps(entry["request"])))
