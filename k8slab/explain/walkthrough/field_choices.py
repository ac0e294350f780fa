"""The choices of the question "Which field decides?": one deciding field, and others of its object that do not decide.

A rule lists the fields that explain it, but a component may read more. So a wrong choice comes only from the table
below, which names the rules that each field cannot affect.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from k8slab.explain.analysis.fields import field, steps
from k8slab.explain.walkthrough.model import Entry
from k8slab.explain.walkthrough.reasons import Reading

_TEMPLATE = "spec.template."
_GRACE, _PULL, _DNS = "spec.terminationGracePeriodSeconds", "spec.containers[0].imagePullPolicy", "spec.dnsPolicy"
_PLACING = "scheduler/(?!victim|awaits-victims)|taint-eviction/|ownership/|endpointslice/(ready|unselected)"
_PULLING = "kubelet/(pull-|image-(not-found|denied)|invalid-image|never-pull)"
_PROBING = "kubelet/(probe-delay|ready|unready-|readiness-failed|failing-)"
_ENDING = "kubelet/(restart-(always|failed)|crash-back-off|no-restart|failed|succeeded|out-of-memory|over-memory)"
_STOPPING = "kubelet/(stop-deleted|grace|kill|remove|unhealthy|stop-unhealthy)"
_COUNTING = "replicaset/(too-|replace|keeps-pods|min-ready|.*-first)"
_SCALING = "deployment/(first-replicaset|replicas|paused|min-ready)"
_DAEMONS = "daemonset/(missing|no-node|skip-|leave-)"
_HEARTBEAT = "node-lifecycle/(awaiting-heartbeat|silent)"
_RECLAIMING = "volume-binder/(retained|reclaimed|released)|provisioner/reclaimed"
_ON_NODES = "node-lifecycle/|taint-eviction/|scheduler/(taint|cordon|only-worker)"
#: By kind or component, the fields that can be wrong choices, each with a pattern for the start of those rules' names.
#: The most plausible ones come first.
_UNRELATED = {
    "Pod": {
        "spec.containers[0].livenessProbe": "kubelet/ready$",
        "spec.containers[0].ports": "kubelet/ready$",
        "spec.containers[0].lifecycle.preStop": "kubelet/ready$",
        _GRACE: f"{_PLACING}|{_PULLING}|{_PROBING}|kubelet/start",
        "spec.restartPolicy": f"{_PLACING}|{_PULLING}|kubelet/(start$|probe-delay|stop-deleted|grace|env-kept)",
        _PULL: f"{_PLACING}|{_PROBING}|{_ENDING}|{_STOPPING}|kubelet/env-kept",
        _DNS: f"{_PLACING}|{_PULLING}|{_PROBING}|{_ENDING}|{_STOPPING}|kubelet/start",
        "spec.preemptionPolicy": f"{_PULLING}|{_PROBING}|{_ENDING}|{_STOPPING}",
    },
    "ReplicaSet": {_TEMPLATE + path: _COUNTING for path in ("spec.restartPolicy", _GRACE, _PULL)},
    "Deployment": {
        "spec.strategy.rollingUpdate.maxUnavailable": "deployment/first-replicaset",
        "spec.progressDeadlineSeconds": "deployment/(?!progress-deadline)",
        "spec.revisionHistoryLimit": "deployment/(?!history-limit)",
        _TEMPLATE + _GRACE: f"{_SCALING}|deployment/(progress-deadline|history-limit)",
    },
    "StatefulSet": {
        "spec.revisionHistoryLimit": "statefulset/",
        "spec.persistentVolumeClaimRetentionPolicy.whenDeleted": "statefulset/(?!retention|claim)",
        _TEMPLATE + "spec.restartPolicy": "statefulset/(?!outdated|on-delete|partition|update-waits)",
    },
    "DaemonSet": {
        "spec.updateStrategy.rollingUpdate.maxUnavailable": "daemonset/(no-node|skip-|leave-)",
        "spec.revisionHistoryLimit": "daemonset/",
        _TEMPLATE + _PULL: _DAEMONS,
    },
    "Job": {
        _TEMPLATE + _GRACE: "job/(start|at-parallelism|complete|back-off|retry|suspended|ttl-)",
        _TEMPLATE + _PULL: "job/",
        _TEMPLATE + _DNS: "job/",
    },
    "CronJob": {
        "spec.concurrencyPolicy": "cronjob/(not-due|suspended)",
        "spec.successfulJobsHistoryLimit": "cronjob/(?!history-limit)",
        "spec.failedJobsHistoryLimit": "cronjob/(?!history-limit)",
    },
    "HorizontalPodAutoscaler": {
        "spec.minReplicas": "autoscaler/(at-maximum|up-to-maximum|no-request|no-metrics)",
        "spec.maxReplicas": "autoscaler/(at-minimum|down-to-minimum|no-request|no-metrics)",
    },
    "Service": {
        "spec.sessionAffinity": "endpointslice/|load-balancer/no-provider",
        "spec.internalTrafficPolicy": "endpointslice/|load-balancer/no-provider",
    },
    "Node": dict.fromkeys(("spec.podCIDR", "status.nodeInfo.kubeletVersion"), _ON_NODES),
    "PersistentVolume": dict.fromkeys(("spec.accessModes", "spec.capacity.storage", "spec.volumeMode"), _RECLAIMING),
    "StorageClass": dict.fromkeys(("reclaimPolicy", "allowVolumeExpansion"), "volume-binder/first-consumer"),
    "kube-controller-manager": {
        "--node-eviction-rate": f"{_HEARTBEAT}|autoscaler/",
        "--node-startup-grace-period": f"{_HEARTBEAT}|node-lifecycle/rate-limited",
        "--terminated-pod-gc-threshold": "node-lifecycle/|autoscaler/",
    },
}


def field_choices(entry: Entry, deciding: Reading) -> Iterator[Reading]:
    """Yield the fields of a deciding field's object that cannot affect an entry's rule.

    They are set only if the deciding field is, so that it does not stand out.
    """
    source = deciding.source
    for path, rules in _UNRELATED.get(deciding.name if source is None else source.kind, {}).items():
        # The reason may name a field that the rule does not list.
        is_involved = any(is_named(path, text) for text in (entry.reason, *(one.field for one in entry.decided_by)))
        value = None if source is None else field(source, path)
        is_alike = source is None or (value is None) == (deciding.value is None)
        if re.match(rules, entry.rule) and is_alike and not is_involved:
            yield deciding._replace(path=path, value=value)


def is_background(entry: Entry, deciding: Reading) -> bool:
    """Return whether another deciding field, if there is one, says more about an entry."""
    # Nearly every rule of a workload reads its replicas. A probe's address says why one check fails, but its threshold
    # says why the kubelet acts now.
    is_after_probes = re.match("kubelet/(unhealthy|stop-unhealthy|readiness-failed)", entry.rule) is not None
    return deciding.path == "spec.replicas" or (is_after_probes and not deciding.path.endswith("failureThreshold"))


def is_named(path: str, text: str) -> bool:
    """Return whether a text has the last name of a field's path as a word.

    >>> is_named("spec.containers[0].image", "It pulls the image."), is_named("spec.replicas", "It has a ReplicaSet.")
    (True, False)
    """
    name = [step for step in steps(path) if isinstance(step, str)][-1]
    return re.search(rf"(?<!\w){re.escape(name)}(?!\w)", text, re.ASCII) is not None
