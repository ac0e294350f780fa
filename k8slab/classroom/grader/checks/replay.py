"""Replay of a learner's journal on a new lab.

Writes reserved for components are skipped, because a hand-written status could mark Pods as ready that never started.
The learner's own controllers and plugins never run here. Everything else is replayed, so experiments cost no points.
"""

# i18n: results

from __future__ import annotations

import contextlib
from collections.abc import Collection
from typing import Any

from k8slab.base.sim.clock import HOUR
from k8slab.base.sim.journal import Entry, Journal, JournalError
from k8slab.course.checks.check import Failed
from k8slab.course.checks.prepared import FOREIGN, new_inputs, prepare, since
from k8slab.engine.cluster.cluster import Cluster, begin, enter_recorded
from k8slab.engine.cluster.extensions.components import Library
from k8slab.errors import K8sLabError
from k8slab.notebook.lab import Lab

#: The maximum length of a journal. A day's work has a few thousand entries, and millions would tie up the grader.
MAX_ENTRIES = 20_000
MAX_BYTES = 8 * 2**20
#: The maximum lab time: ten years, by which time all certificates have expired.
MAX_TIME = 10 * 365 * 24 * HOUR

ENDPOINTS = ("endpoints", "endpointslices")
SERVICE_LABEL = "kubernetes.io/service-name"
#: The namespaces of the Leases that components use for heartbeats and leader election.
COMPONENTS_LEASES = ("kube-node-lease", "kube-system")
#: The user name prefixes of Kubernetes components.
COMPONENTS = ("system:node:", "system:kube-", "system:serviceaccount:kube-system:", "system:apiserver")


def read_journal(text: str) -> Journal:
    """Parse a learner's journal and enforce the limits on its size. Raises JournalError."""
    if len(text) > MAX_BYTES:
        raise JournalError(f"the journal has more than {MAX_BYTES >> 20} MiB")
    journal = Journal.loads(text)
    if not journal.entries or journal.entries[0].kind != "setup":
        raise JournalError("the lab was opened from a file: make it with Lab(workers=3)")
    if len(journal) > MAX_ENTRIES:
        raise JournalError(f"the journal has more than {MAX_ENTRIES} entries")
    if any(entry.kind == "advance" and not 0 <= _number(entry.data.get("until")) <= MAX_TIME for entry in journal):
        raise JournalError("more than ten years of the lab's time passed")
    return journal


def relive(journal: Journal, scenario: str = "") -> Lab:
    """Replay a journal on a new lab, skipping writes reserved for components. Fails the check if the replay fails.

    ``scenario`` is the source of the exercise's ``scenario.py``, if it has one.
    """
    try:
        cluster = _play(journal, scenario, ())
        if _forges_endpoints(cluster, journal):
            cluster = _play(journal, scenario, ENDPOINTS)
        return Lab._of(cluster)
    except Failed:
        raise
    except K8sLabError as error:
        raise Failed(f"what was done on the lab cannot be replayed: {error}") from None
    except (KeyError, TypeError, ValueError, AttributeError) as error:
        raise Failed(f"what was done on the lab cannot be replayed: {type(error).__name__}: {error}") from None


def _play(journal: Journal, scenario: str, left_out: Collection[str]) -> Cluster:
    first, *rest = journal
    if scenario:
        done = since(scenario, journal)
        if done is None:
            raise Failed(FOREIGN)
        cluster, rest = prepare(scenario, first.data["seed"]).cluster, new_inputs(done)
    else:
        cluster = begin(first, Library())
    for entry in rest:
        if is_components(entry) or entry.data.get("resource") in left_out:
            continue
        if entry.time > cluster.clock.now:
            cluster.gate.advance(entry.time)
        # An input that fails here either had no effect originally, or refers to an object that the learner's code
        # created.
        with contextlib.suppress(K8sLabError, KeyError, TypeError, ValueError):
            enter_recorded(cluster, entry)
    return cluster


def is_components(entry: Entry) -> bool:
    """Return whether a journal entry is reserved for components or comes from the learner's own code."""
    if entry.kind != "request":
        return entry.kind == "extension"
    data = entry.data
    if str((data.get("user") or {}).get("name", "")).startswith(COMPONENTS):
        return True
    if data.get("subresource") == "status":
        # No built-in component writes the status of a custom resource, so the learner may write it.
        group = str(data.get("group", ""))
        return "." not in group or group.endswith(".k8s.io")
    if data.get("resource") == "leases":
        return data.get("namespace") in COMPONENTS_LEASES
    body = data.get("body")
    return data.get("resource") == "nodes" and isinstance(body, (dict, str)) and "status" in body


def _forges_endpoints(cluster: Cluster, journal: Journal) -> bool:
    """Return whether the learner wrote endpoints by hand for a Service that has a selector.

    A Service without a selector needs hand-written endpoints, so those are allowed.
    """
    snapshot = cluster.snapshot()
    for entry in journal:
        data = entry.data
        if entry.kind != "request" or data.get("resource") not in ENDPOINTS:
            continue
        name = entry.name
        found = name and snapshot.get(data["resource"], data.get("namespace"), name)
        if found and data["resource"] == "endpointslices":
            name = (found.metadata.labels or {}).get(SERVICE_LABEL)
        service = name and snapshot.get("services", data.get("namespace"), name)
        if not entry.name or (service and service.spec.selector):
            return True
    return False


def _number(value: Any) -> int:
    return value if isinstance(value, int) else -1
