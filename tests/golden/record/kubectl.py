"""Record sessions of the real kubectl, each on its own control plane with four fake nodes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.kube.client import Client
from tests.golden.fakenodes import FakeNodes
from tests.golden.kubectl import AFTER, AT_ONCE, EVENTS, MASKS, READING, SUFFIX
from tests.golden.record import Case, Line, Settings
from tests.golden.record.api_placeholders import NODE_PORT, SERVICE_IP, TOKEN
from tests.golden.record.cluster import RealCluster

INPUTS = ("id", "case", "group", "seq", "namespace", "command", "stdin")
PLACEHOLDERS = [
    *(mask for mask in MASKS if mask[1] in ("<uid>", "<time>", "<date>", r'\1"<rv>"')),
    (re.compile(r"^[IWEF]\d{4} [\d:.]+ +\d+ [\w.-]+:\d+\]", re.MULTILINE), "<klog>"),
    (re.compile(r"/tmp/[\w./-]+"), "<path>"),
    (re.compile(r"127\.0\.0\.1:\d+"), "<server>"),
    (re.compile(r"\b10\.0\.0\.\d+\b"), "<podIP>"),
    (SERVICE_IP, "<clusterIP>"),
    (NODE_PORT, "<nodePort>"),
    (TOKEN, "<token>"),
]
RANDOM_SUFFIX = re.compile(rf"([\w.-]+-){SUFFIX}(?![\w-])")
DURATION = re.compile(r"(?<![\w=])(?=\d+[ms])(?:(\d+)m)?(?:(\d+)s)?\b")


def record(cases: list[Case], settings: Settings) -> Iterator[Line]:
    """Yield each command of the sessions with its new output."""
    for case in cases:
        with RealCluster(settings.programs) as cluster:
            session = Session(cluster, case[0]["namespace"])
            for line in case:
                yield session.record({key: line[key] for key in INPUTS if key in line})


class Session:
    """The commands of one case, in its namespace."""

    def __init__(self, cluster: RealCluster, namespace: str) -> None:
        self.cluster, self.clock, client = cluster, cluster.clock, cluster.client
        self.pods: list[str] = []
        self.has_changed = False
        FakeNodes(Client(client.handle, client.clock, client.trace, user_agent="kubelet"), self.clock)
        client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        for resource in ("pods", "deployments", "statefulsets", "daemonsets", "jobs", "resourcequotas", "pdb"):
            client.watch(resource, self._see, namespace)
        cluster.wait_for_nodes()
        self.kubeconfig = cluster.kubeconfig_for(namespace)

    def _see(self, event: Any) -> None:
        self.has_changed = True
        if event.type == "ADDED" and event.object.kind == "Pod":
            self.pods.append(event.object.metadata.name)

    def record(self, inputs: Line) -> Line:
        """Run a command and return its line. As in the replay, controllers get time to act on a change."""
        words, self.has_changed = inputs["command"][1:], False
        result = self.cluster.run_kubectl(words, self.kubeconfig, inputs.get("stdin") or "")
        stdout, stderr = (
            normalized(text, self.pods, self.clock.now / SECOND) for text in (result.stdout, result.stderr)
        )
        if words[:2] == ["describe", "node"]:
            stdout = EVENTS.sub("Events: <left out>\n", stdout)
        if words[0] not in READING and self.clock.becomes_true(lambda: self.has_changed, AT_ONCE):
            self.clock.run_for(AFTER)
        versions = {"kubernetes": self.cluster.version, "client": self.cluster.client_version}
        return inputs | versions | {"stdout": stdout, "stderr": stderr, "exit": result.exit_code}


def normalized(text: str, pods: list[str], uptime: float) -> str:
    """Return output with placeholders. No age exceeds the cluster's `uptime` in seconds, so `100m` of CPU stays."""

    def suffix(found: re.Match[str]) -> str:
        return found[1] + (f"<r{pods.index(found[0]) + 1:02}>" if found[0] in pods else "<rand5>")

    def age(found: re.Match[str]) -> str:
        seconds = 60 * int(found[1] or 0) + int(found[2] or 0)
        return "<age>" if found[0] and seconds <= uptime else found[0]

    for pattern, placeholder in PLACEHOLDERS:
        text = pattern.sub(placeholder, text)
    return DURATION.sub(age, RANDOM_SUFFIX.sub(suffix, text))
