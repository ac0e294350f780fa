"""The watch events of one controller scenario, as the lines and placeholders of a recording."""

from __future__ import annotations

import heapq
import json
import re
from collections import Counter
from collections.abc import Iterator
from operator import itemgetter
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from tests.golden.controllers.recording import Scenario, changes_between, flatten, trimmed
from tests.golden.controllers.replay import LEASE, NEVER_MADE, Names
from tests.golden.placeholders import ANY
from tests.golden.record import Line
from tests.golden.record.connection import typed

RESOURCES = (
    *("namespaces", "nodes", "pods", "events", "configmaps", "serviceaccounts", "resourcequotas", "leases"),
    *("deployments", "replicasets", "replicationcontrollers", "statefulsets", "daemonsets", "controllerrevisions"),
    *("jobs", "cronjobs", "horizontalpodautoscalers", "poddisruptionbudgets"),
    *("services", "endpoints", "endpointslices", "persistentvolumes", "persistentvolumeclaims"),
)
HEARTBEATS = ("lastHeartbeatTime", "lastProbeTime", "renewTime", "lastUpdateTime")
POD_METADATA = ("labels", "annotations", "ownerReferences", "finalizers")
POD_SPEC = ("nodeName", "nodeSelector", "affinity", "hostname", "subdomain", "tolerations", "schedulingGates")
CONDITION = re.compile(r"status\.conditions\[(\w+)\]")
CERTIFICATE = re.compile(r'-----BEGIN CERTIFICATE-----[^"]*')


class Change(NamedTuple):
    """One watch event. `t` is in seconds since the scenario began."""

    revision: int
    t: float
    type: str
    obj: dict[str, Any]


class NewNames(Names):
    """Names whose hashes are all numbered by order of appearance, without those of an earlier recording."""

    def __init__(self) -> None:
        super().__init__(Scenario("", "", 0, {}, []))

    def _learn_hash(self, obj: Any, label: str, written: str) -> None:
        labels = obj.metadata.labels or {}
        # A DaemonSet's revisions have their hash under another label than a StatefulSet's.
        if value := labels.get(label) or labels.get("controller-revision-hash"):
            number = sum(known.startswith(written) for known in self.hashes.values()) + 1
            self.hashes.setdefault(value, f"{written}{number}>")


class Timeline:
    """The changes in a scenario's namespace, of the cluster-scoped objects that it creates, and of the leader."""

    def __init__(self, namespace: str, began: int, elects: bool) -> None:
        self.namespace, self.began, self.elects = namespace, began, elects
        self._seen: list[Change] = []

    def observe(self, event: dict[str, Any], arrival: int) -> None:
        """Keep a watch event of any object."""
        revision = int(event["object"]["metadata"]["resourceVersion"])
        self._seen.append(Change(revision, (arrival - self.began) / SECOND, event["type"], event["object"]))

    def _changes(self) -> Iterator[Change]:
        """Yield the scenario's own changes in the order of etcd."""
        elsewhere = {LEASE} if self.elects else set()
        for change in sorted(self._seen, key=itemgetter(0)):
            obj = change.obj
            about = obj["involvedObject"] if obj["kind"] == "Event" else obj["metadata"] | {"kind": obj["kind"]}
            key = f"{about.get('kind')}/{about.get('name')}"
            if change.type == "ADDED" and "namespace" not in obj["metadata"]:
                elsewhere.add(key)
            if about.get("namespace") == self.namespace or key in elsewhere:
                yield change

    def has_reached(self, old: list[Line]) -> bool:
        """Return whether there are as many creations and deletions as in old lines, and each type of condition."""
        changes = list(self._changes())
        due = Counter((line["type"], line["kind"]) for line in old if line["type"] in ("ADDED", "DELETED"))
        paths = [(line["kind"], each["path"]) for line in old for each in line.get("changes", ())]
        missing = {(kind, found[1]) for kind, path in paths if (found := CONDITION.match(path))}
        for *_, obj in changes:
            missing -= {(obj["kind"], each["type"]) for each in obj.get("status", {}).get("conditions") or ()}
        return not missing and Counter((change.type, change.obj["kind"]) for change in changes) >= due

    def names(self) -> Names:
        """Return the hashes and generated names so far."""
        names = NewNames()
        for change in self._changes():
            if change.type == "ADDED" and change.obj["kind"] != "Event":
                names.learn(typed(change.obj))
        return names

    def hashes(self) -> dict[str, str]:
        """Return the value behind each `<hash:n>` and `<rev:n>`."""
        return {label: value for value, label in self.names().hashes.items() if not label.startswith("<minute:")}

    def lines(self, actions: list[Line]) -> list[Line]:
        """Return the lines of the changes, with the actions between them, and with placeholders."""
        merged = heapq.merge(actions, self._lines(), key=itemgetter("t"))
        lines = [line | {"t": round(line["t"], 2)} for line in merged]
        text = json.dumps(lines)
        for value, placeholder in self._placeholders(json.dumps(actions)).items():
            text = re.sub(rf"\b{re.escape(value)}\b", placeholder, text)
        text = ANY["<time>"].sub("<time>", CERTIFICATE.sub("<ca bundle>", NEVER_MADE.sub(r"\1-<rand5>\2", text)))
        # An action's body is input, so a replay needs its times and addresses as they were sent.
        pairs = zip(json.loads(text), lines, strict=True)
        return [new | {"body": line["body"]} if "body" in line else new for new, line in pairs]

    def _placeholders(self, inputs: str) -> dict[str, str]:
        """Return placeholders by value, in the order of replacement: those of uids and addresses contain names."""
        addresses: dict[str, str] = {}
        leaders: dict[str, str] = {}
        for *_, obj in self._changes():
            for part, field in (("status", "podIP"), ("spec", "clusterIP")):
                if (address := obj.get(part, {}).get(field)) and f'"{address}"' not in inputs:
                    addresses[address] = f"<{field}:{obj['metadata']['name']}>"
            if f"{obj['kind']}/{obj['metadata']['name']}" == LEASE and (holder := obj["spec"].get("holderIdentity")):
                leaders.setdefault(holder, f"<controller-manager-{len(leaders) + 1}>")
        names = self.names()
        numbered = enumerate(names.by_actual.items(), 1)
        generated = {name: f"{alias.rpartition('-')[0]}-<{number}>" for number, (name, alias) in numbered}
        return leaders | addresses | names.values | generated | names.hashes

    def _lines(self) -> Iterator[Line]:
        states: dict[str, dict[str, Any]] = {}
        for _, t, what, obj in self._changes():
            line = {"t": t, "type": what, "kind": obj["kind"], "name": obj["metadata"]["name"]}
            if obj["kind"] == "Event":
                if what != "DELETED":
                    yield line | _event(obj)
                continue
            uid, content = obj["metadata"]["uid"], trimmed(obj)
            # The Lease is older than the scenario, so its first change shows its whole spec.
            before = states.get(uid) or flatten({"metadata": content["metadata"]})
            states[uid] = flatten(content)
            if what == "ADDED":
                yield line | {"object": _pod(content) if obj["kind"] == "Pod" else content}
            elif what == "DELETED":
                yield line
            elif changes := [each for each in changes_between(before, states[uid]) if not _is_heartbeat(each)]:
                yield line | {"changes": changes}


def _is_heartbeat(change: dict[str, Any]) -> bool:
    return change["path"].endswith(HEARTBEATS) and "from" in change and "to" in change


def _event(obj: dict[str, Any]) -> Line:
    return {
        "type": "EVENT",
        "name": "{kind}/{name}".format(**obj["involvedObject"]),
        "eventType": obj["type"],
        "reason": obj["reason"],
        "message": obj.get("message", ""),
        "count": obj.get("count") or obj.get("series", {}).get("count", 1),
        "source": obj["source"].get("component") or obj["reportingComponent"],
    }


def _pod(pod: dict[str, Any]) -> dict[str, Any]:
    """Return the fields of a new Pod that controllers and the scheduler decide."""
    metadata = {key: value for key, value in pod["metadata"].items() if key in POD_METADATA}
    spec = {key: value for key, value in pod["spec"].items() if key in POD_SPEC}
    spec["volumes"] = [one for one in pod["spec"].get("volumes", ()) if not one["name"].startswith("kube-api-access-")]
    spec["images"] = [container["image"] for container in pod["spec"]["containers"]]
    return {"metadata": metadata, "spec": spec, "status": pod["status"]}
