"""The fields and flags that a learner may take for the cause of a step, each with the rules that it cannot decide.

A rule lists the fields that explain it, but a component may read more. So only this table says that a field is a wrong
answer. `tests/explain/walkthrough/fairness.py` checks its rows with what-ifs.
"""

from __future__ import annotations

from typing import NamedTuple


class NonDeciding(NamedTuple):
    """A field or flag, and a pattern for the start of the names of those rules.

    Attributes:
        path: may have ``{container}`` and ``{probe}`` for those of the deciding field, and ``{name}`` for its own name.
        must_be_unset: whether the field could have led to the step if it had a value.
    """

    path: str
    rules: str
    must_be_unset: bool = False


_TEMPLATE = "spec.template."
_GRACE, _PULL = "spec.terminationGracePeriodSeconds", "spec.containers[0].imagePullPolicy"
_SCHEDULING = "scheduler/(?!victim|awaits-victims)"
_MATCHING = "ownership/|endpointslice/(ready|unselected)"
_CONTROLLING = f"taint-eviction/|{_MATCHING}"
_PULLING = "kubelet/(pull-|image-(not-found|denied)|invalid-image|never-pull)"
_PROBING = "kubelet/(probe-delay|ready-|unready-|readiness-failed|failing-)"
_RESTARTING = "kubelet/(restart-(always|failed)|crash-back-off|no-restart|failed|succeeded)"
_ENDING = f"{_RESTARTING}|kubelet/(out-of-memory|over-memory)"
_STOPPING = "kubelet/(stop-deleted|grace|kill|remove|unhealthy|stop-unhealthy)"
_COUNTING = "replicaset/(too-|replace|keeps-pods|.*-first)"
_SCALING = "deployment/(first-replicaset|replicas|paused)"
_ROLLING = "deployment/(surge|spare|unavailable-first|keeps-old)"
_DAEMONS = "daemonset/(missing|no-node|skip-|leave-)"
_SELECTING = "endpointslice/(ready|unselected|no-pod|none-ready)"
_HEARTBEAT = "node-lifecycle/(awaiting-heartbeat|silent)"
_RECLAIMING = "volume-binder/(retained|reclaimed|released)|provisioner/reclaimed"
_ON_NODES = "node-lifecycle/|taint-eviction/|scheduler/(taint|cordon|only-worker)"
_UNMEASURED = "autoscaler/(no-request|no-metrics)"
_AT_MAXIMUM, _AT_MINIMUM = "autoscaler/(at|up-to)-maximum", "autoscaler/(at|down-to)-minimum"
_AUTOSCALER = "--horizontal-pod-autoscaler-"

#: The rows by kind or component. A field that is more easily taken for the cause comes earlier.
NON_DECIDING: dict[str, tuple[NonDeciding, ...]] = {
    "Pod": (
        NonDeciding("{probe}.timeoutSeconds", "kubelet/(probe-delay|(failing|unready)-(status|refused))"),
        NonDeciding("{probe}.failureThreshold", "kubelet/(probe-delay|ready-probed)"),
        NonDeciding("{probe}.successThreshold", "kubelet/(probe-delay|failing-|(stop-)?unhealthy|readiness-failed)"),
        NonDeciding("{container}.livenessProbe.terminationGracePeriodSeconds", "kubelet/(failing-|unhealthy)"),
        NonDeciding(
            "{container}.livenessProbe.initialDelaySeconds", "kubelet/(unready-|ready-probed|readiness-)", True
        ),
        NonDeciding("{container}.livenessProbe", "kubelet/ready$"),
        NonDeciding("{container}.livenessProbe", _RESTARTING, must_be_unset=True),
        NonDeciding("{container}.readinessProbe", _RESTARTING),
        NonDeciding("{container}.lifecycle.preStop", "kubelet/ready$"),
        NonDeciding("{container}.ports", "kubelet/ready$"),
        NonDeciding("{container}.resources.limits.{name}", "scheduler/(full|too-small)"),
        NonDeciding("{container}.resources.requests.memory", "kubelet/over-memory-limit"),
        NonDeciding("{container}.resources.limits.cpu", "kubelet/over-memory-limit"),
        NonDeciding(
            "spec.imagePullSecrets", "kubelet/(pull-(always|missing)|never-pull|invalid-image)", must_be_unset=True
        ),
        NonDeciding("{container}.envFrom", "kubelet/env-kept", must_be_unset=True),
        NonDeciding("{container}.volumeMounts[0].subPath", "kubelet/env-kept"),
        NonDeciding("spec.nodeSelector", "kubelet/start$", must_be_unset=True),
        NonDeciding("metadata.annotations", f"scheduler/score-spread|{_MATCHING}"),
        NonDeciding("status.nominatedNodeName", "scheduler/(node-selector|node-affinity|taint)", must_be_unset=True),
        NonDeciding("spec.hostname", f"{_SCHEDULING}|kubelet/start$"),
        NonDeciding("spec.os.name", _SCHEDULING),
        NonDeciding("spec.tolerations[0].tolerationSeconds", "kubelet/(grace|kill)"),
        NonDeciding("metadata.generateName", f"{_SCHEDULING}|{_MATCHING}"),
        NonDeciding("metadata.creationTimestamp", "kubelet/(stop-deleted|remove)"),
        NonDeciding("metadata.finalizers", "kubelet/stop-deleted"),
        NonDeciding(_GRACE, f"{_CONTROLLING}|{_PULLING}|{_PROBING}|kubelet/start"),
        NonDeciding("spec.activeDeadlineSeconds", f"taint-eviction/|{_STOPPING}", must_be_unset=True),
        NonDeciding("{container}.imagePullPolicy", "scheduler/score-image"),
        NonDeciding("{container}.resizePolicy", f"{_SCHEDULING}|{_PULLING}"),
        NonDeciding("{container}.imagePullPolicy", f"{_CONTROLLING}|{_PROBING}|{_ENDING}|{_STOPPING}"),
        NonDeciding(
            "spec.restartPolicy", f"{_CONTROLLING}|{_PULLING}|kubelet/(start$|probe-delay|stop-deleted|grace|env-kept)"
        ),
        NonDeciding("spec.preemptionPolicy", f"{_PULLING}|{_PROBING}|{_ENDING}|{_STOPPING}"),
        NonDeciding("spec.dnsPolicy", f"{_CONTROLLING}|{_PULLING}|{_PROBING}|{_ENDING}|{_STOPPING}|kubelet/start"),
    ),
    "ReplicaSet": (
        NonDeciding("status.readyReplicas", _COUNTING),
        NonDeciding("spec.minReadySeconds", _COUNTING),
        NonDeciding(_TEMPLATE + "spec.restartPolicy", f"{_COUNTING}|replicaset/min-ready"),
        NonDeciding(_TEMPLATE + _GRACE, f"{_COUNTING}|replicaset/min-ready"),
    ),
    "Deployment": (
        NonDeciding("status.readyReplicas", _SCALING),
        NonDeciding("spec.strategy.rollingUpdate.maxSurge", _SCALING),
        NonDeciding("spec.strategy.rollingUpdate.maxUnavailable", f"{_SCALING}|deployment/new-template"),
        NonDeciding("spec.progressDeadlineSeconds", "deployment/(?!progress-deadline)"),
        NonDeciding("spec.revisionHistoryLimit", "deployment/(?!history-limit)"),
        NonDeciding(
            _TEMPLATE + _GRACE, f"{_SCALING}|{_ROLLING}|deployment/(min-ready|progress-deadline|history-limit)"
        ),
    ),
    "StatefulSet": (
        NonDeciding("spec.updateStrategy.type", "statefulset/(create-waits|delete-waits|surplus)"),
        NonDeciding("spec.podManagementPolicy", "statefulset/(partition|on-delete)"),
        NonDeciding("spec.persistentVolumeClaimRetentionPolicy.whenDeleted", "statefulset/(?!retention|claim)"),
        NonDeciding("spec.revisionHistoryLimit", "statefulset/"),
        NonDeciding(_TEMPLATE + "spec.restartPolicy", "statefulset/(?!outdated|on-delete|partition|update-waits)"),
    ),
    "DaemonSet": (
        NonDeciding("spec.selector", "daemonset/(no-node|skip-|leave-)"),
        NonDeciding(_TEMPLATE + "spec.hostname", _DAEMONS),
        NonDeciding("spec.updateStrategy.rollingUpdate.maxUnavailable", "daemonset/(no-node|skip-|leave-)"),
        NonDeciding("spec.revisionHistoryLimit", "daemonset/"),
        NonDeciding(_TEMPLATE + _PULL, _DAEMONS),
    ),
    "Job": (
        NonDeciding("spec.backoffLimit", "job/(at-parallelism|suspend|deadline$)"),
        NonDeciding(
            "spec.activeDeadlineSeconds", "job/(start|retry|at-parallelism|.*back-off|backoff-limit|ttl-)", True
        ),
        NonDeciding("spec.ttlSecondsAfterFinished", "job/(?!ttl-|untrack)"),
        NonDeciding(_TEMPLATE + _GRACE, "job/(start|at-parallelism|complete|back-off|retry|suspended|ttl-)"),
        NonDeciding(_TEMPLATE + _PULL, "job/"),
    ),
    "CronJob": (
        NonDeciding("spec.startingDeadlineSeconds", "cronjob/(not-due|suspended)"),
        NonDeciding("spec.concurrencyPolicy", "cronjob/(not-due|suspended)"),
        NonDeciding("spec.jobTemplate.spec.parallelism", "cronjob/(forbid|replace)", must_be_unset=True),
        NonDeciding("spec.successfulJobsHistoryLimit", "cronjob/(?!history-limit)"),
        NonDeciding("spec.failedJobsHistoryLimit", "cronjob/(?!history-limit)"),
    ),
    "HorizontalPodAutoscaler": (
        NonDeciding("spec.minReplicas", _AT_MAXIMUM),
        NonDeciding("spec.maxReplicas", _AT_MINIMUM),
        NonDeciding("spec.behavior.scaleDown.stabilizationWindowSeconds", f"{_AT_MAXIMUM}|{_UNMEASURED}"),
        NonDeciding("spec.behavior.scaleUp.stabilizationWindowSeconds", f"{_AT_MINIMUM}|{_UNMEASURED}"),
    ),
    "Service": (
        NonDeciding("metadata.labels", _SELECTING),
        NonDeciding("spec.clusterIP", _SELECTING),
        NonDeciding("spec.sessionAffinity", "endpointslice/|load-balancer/no-provider"),
        NonDeciding("spec.internalTrafficPolicy", "endpointslice/|load-balancer/no-provider"),
    ),
    "Node": tuple(NonDeciding(path, _ON_NODES) for path in ("metadata.annotations", "spec.podCIDR", "spec.providerID")),
    "PersistentVolume": tuple(
        NonDeciding(path, _RECLAIMING) for path in ("spec.accessModes", "spec.capacity.storage", "spec.volumeMode")
    ),
    "StorageClass": tuple(
        NonDeciding(path, "volume-binder/first-consumer") for path in ("reclaimPolicy", "allowVolumeExpansion")
    ),
    "kube-controller-manager": (
        NonDeciding("--node-eviction-rate", _HEARTBEAT),
        NonDeciding("--secondary-node-eviction-rate", "node-lifecycle/rate-limited"),
        NonDeciding("--node-startup-grace-period", f"{_HEARTBEAT}|node-lifecycle/rate-limited"),
        NonDeciding("--terminated-pod-gc-threshold", "node-lifecycle/"),
        NonDeciding(_AUTOSCALER + "downscale-stabilization", "autoscaler/within-tolerance"),
        NonDeciding(_AUTOSCALER + "sync-period", "autoscaler/(within-tolerance|default-window)"),
        NonDeciding(_AUTOSCALER + "initial-readiness-delay", "autoscaler/default-window"),
    ),
}
