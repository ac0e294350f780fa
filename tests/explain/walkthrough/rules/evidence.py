"""The comparison of a walkthrough's values and order with the cluster's history."""

import re
from functools import cached_property
from typing import Any, NamedTuple

from k8slab.base.sim.activity import HOLD, REFUSAL, subject_of
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration, parse_duration
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.explain.walkthrough.model import API_SERVER, FAULT
from k8slab.explain.walkthrough.reasons import plain, readings
from k8slab.kube.etcd.store import Event

#: The time for which a connected component may act on a replaced value: its watch's delay, and its rate limit.
CACHE_LAG = 2 * SECOND
#: After these faults, a component may run with a cache of any age.
_DISCONNECTING = ("partition", "cut_link", "close_port", "slow_link", "lossy_link", "restore_etcd")
#: After these faults, a component may not have seen a deletion yet.
_SUSPENDING = (*_DISCONNECTING, "pause")


class Version(NamedTuple):
    """An object as a write stored it. It is None after its deletion."""

    revision: int
    time: int
    object: Any


class Evidence:
    """What a cluster's history proves. Each check yields a line for each contradiction."""

    def __init__(self, cluster):
        self._cluster, self._trace = cluster, cluster.trace
        self._faults = [(one.time, one.data["verb"]) for one in cluster.journal.entries if one.kind == "fault"]

    @cached_property
    def _versions(self):
        """The versions of each object by its UID, without the automatic renewals of Leases and Nodes."""
        store, found = self._cluster.store, {}
        for kv in store.range("/registry/", store.compacted) if store.compacted else ():
            if hasattr(kv.value, "metadata"):
                found[kv.value.metadata.uid] = [Version(kv.mod_revision, 0, kv.value)]
        for event in store.entries(store.compacted + 1):
            if isinstance(event, Event):
                revision, obj = event.kv.mod_revision, event.kv.value or event.prev.value
                write = self._trace.write(revision)
                if hasattr(obj, "metadata"):
                    version = Version(revision, write.time if write else 0, event.kv.value)
                    found.setdefault(obj.metadata.uid, []).append(version)
        return found

    def _had_fault(self, verbs, time):
        outages = self._trace.log.outages
        return any(at <= time and verb in verbs for at, verb in self._faults) or bool(outages and outages[0][0] <= time)

    def false_values(self, entry, group):
        """Check the fields and flags that decided an entry."""
        read = []
        for one in (one for one in group if one.decision):
            for reading in readings(one.decision).values():
                read.append((reading.name, reading.path, plain(reading.value)))
                problem = self._false_flag(reading) if reading.source is None else self._false_field(reading, one)
                if problem:
                    yield f"{one.decision.rule.key}: {reading.name} {reading.path} = {reading.value}: {problem}"
        for listed in entry.decided_by:
            if tuple(listed) not in read and MASK not in str(listed.value):
                yield f"{entry.rule}: no decision has read {tuple(listed)}"

    def _false_field(self, reading, one):
        source, value = reading.source, plain(reading.value)
        known = self._versions.get(source.metadata.uid, [])
        if _is_outside_store(source, one, known):
            return ""
        # A component reads its cache, which may be behind the store, but never ahead of it.
        earlier = [version for version in known if version.revision <= one.revision and version.object is not None]
        same = [index for index, old in enumerate(earlier) if plain(field(old.object, reading.path)) == value]
        if not same:
            return "" if self._is_renewed(reading, one) else "the cluster had not had this value"
        if same[-1] == len(earlier) - 1 or self._had_fault(_DISCONNECTING, one.time):
            return ""
        age = one.time - earlier[same[-1] + 1].time
        return f"it was replaced {format_duration(age)} earlier" if age > CACHE_LAG else ""

    def _is_renewed(self, reading, one):
        """Return whether an automatic renewal had stored a value. An activity's revision does not count those."""
        if reading.source.kind not in ("Lease", "Node"):
            return False
        uid, changes = reading.source.metadata.uid, self._cluster.history.changes()
        renewals = (each for each in changes if each.write.revision not in self._trace.writes)
        own = (each.object for each in renewals if each.write.time <= one.time and each.object.metadata.uid == uid)
        return any(field(obj, reading.path) == reading.value for obj in own)

    def _false_flag(self, reading):
        """Compare a flag with the option of the same name. Other flags are constants of the simulation."""
        cluster, name = self._cluster, reading.path.lstrip("-").replace("-", "_")
        if reading.name == "cluster-autoscaler":
            options = [one.options for one in cluster.node_groups.autoscalers]
        else:
            managers = (one for one in cluster.managers if one.name == reading.name)
            options = [controller.options for one in managers for controller in one.controllers.values()]
        real = [getattr(one, name) for one in options if isinstance(getattr(one, name, None), int | float | str)]
        is_duration = re.fullmatch(r"([\d.]+(ms|s|m|h))+", str(reading.value))
        value = parse_duration(reading.value) if is_duration else reading.value
        return f"the component runs with {real[0]}" if real and value not in real else ""

    def effects_before_causes(self, groups):
        """Check the revisions and times of all occurrences, and the order of the entries."""
        activities = {(one.revision, one.what, one.subject): one for one in self._trace.log.activities}
        positions, steps = {}, []
        for position, group in enumerate(groups):
            for one in group:
                write = self._trace.writes.get(one.revision)
                if activity := activities.get((one.revision, one.what, one.subject)):
                    steps.append((position, one, activity.causes, one.revision))
                elif write and write.time == one.time and one.actor != FAULT and one.kind != "wait":
                    steps.append((position, one, write.causes, one.revision - 1))
                    positions.setdefault(one.revision, position)
        for position, one, causes, newest in steps:
            name = f"{one.component} {one.what} {'/'.join(one.subject)}"
            # A timer may count from an earlier moment, such as a node's last heartbeat.
            is_timer = one.kind == "wait" and one.what != HOLD
            for write in filter(None, map(self._trace.writes.get, causes)):
                if write.revision > newest or (write.time > one.time and not is_timer):
                    yield f"{name} happens before its cause, revision {write.revision}"
            if one is groups[position][0] and not is_timer:
                for cause in self._shown_causes(causes, positions):
                    if positions[cause] > position:
                        yield f"{name} is entry {position}, and its cause is entry {positions[cause]}"

    def _shown_causes(self, causes, positions):
        """Yield the nearest causes that have an entry, also through writes that have none."""
        first, left, seen = min(positions, default=0), list(causes), set()
        while left:
            cause = left.pop()
            if cause in positions:
                yield cause
            elif cause > first and cause not in seen and cause in self._trace.writes:
                seen.add(cause)
                left += self._trace.writes[cause].causes

    def holds_without_object(self):
        """Check that each open hold is about an object that exists, or that has only just been deleted."""
        now = self._cluster.clock.now
        holds = [one for one in self._trace.log.waits.values() if one.what == HOLD and one.subject[2]]
        # This hold is about the Pods of a node that does not exist.
        holds = [one for one in holds if one.decision.rule.key != "pod-gc/node-missing"]
        if not holds or self._had_fault(_SUSPENDING, now):
            return
        recent = (each for each in self._versions.values() if each[-1].object or each[-1].time >= now - CACHE_LAG)
        existing = {subject_of(each[0].object) for each in recent if each[0].object}
        # A component may name an object of kube-system without its namespace, so that walkthroughs show the hold.
        existing |= {(kind, "", name) for kind, namespace, name in existing if namespace == "kube-system"}
        for one in holds:
            if one.subject not in existing:
                yield f"{one.decision.rule.key}: the hold on {'/'.join(one.subject)} is open, and the object is gone"


def _is_outside_store(source, one, known):
    """Return whether a component has read an object from a request or from a static Pod's file."""
    if one.actor == API_SERVER and subject_of(source) == one.subject:
        return True
    is_static = (source.metadata.annotations or {}).get("kubernetes.io/config.source") == "file"
    return not known and (one.kind == REFUSAL or one.actor == API_SERVER or is_static)
