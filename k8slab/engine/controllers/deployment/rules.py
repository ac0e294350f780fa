"""The rules of the Deployment controller, with which walkthroughs explain its decisions."""

from __future__ import annotations

from k8slab.base.sim.decisions import N_, Field, Rule

# --- ReplicaSets

FIRST = Rule(
    "deployment/first-replicaset",
    N_("{object} should have {replicas:replica}, and has no ReplicaSet yet"),
    {"replicas": Field("spec.replicas")},
    writes="ReplicaSet",
)
# Only an image is a deciding field, because other parts of a template can be environment values or commands.
NEW_TEMPLATE = Rule(
    "deployment/new-template",
    N_(
        "no ReplicaSet has the current Pod template of {object}, which differs from the previous one in {change}; "
        "with maxSurge {surge}, the new one starts with {size:replica}"
    ),
    {
        "image": Field("spec.template.{change}", of="with_image"),
        "replicas": Field("spec.replicas"),
        "surge": Field("spec.strategy.rollingUpdate.maxSurge"),
    },
    writes="ReplicaSet",
)
RECREATED = Rule(
    "deployment/recreated",
    N_(
        "no ReplicaSet has the current Pod template of {object}, which differs from the previous one in {change}; no "
        "old Pod runs any more, so the strategy {strategy} starts {replicas:replica} at once"
    ),
    {
        "image": Field("spec.template.{change}", of="with_image"),
        "replicas": Field("spec.replicas"),
        "strategy": Field("spec.strategy.type"),
    },
    writes="ReplicaSet",
)
REUSE = Rule(
    "deployment/reuse",
    N_("it already has the Pod template that {object} now asks for"),
    writes="ReplicaSet",
    sentence=N_("{actor} reuses {objects} as revision {revision}."),
)
MIN_READY = Rule(
    "deployment/min-ready",
    N_("the current ReplicaSet gets the minReadySeconds of {object}, which is {seconds}"),
    {"seconds": Field("spec.minReadySeconds", default=0)},
    writes="ReplicaSet",
)
HISTORY = Rule(
    "deployment/history-limit",
    N_(
        "{object} has {count:ReplicaSet} from earlier revisions, and keeps {limit} for rollbacks (revisionHistoryLimit)"
    ),
    {"limit": Field("spec.revisionHistoryLimit")},
    writes="ReplicaSet",
)

# --- scaling

RESIZE = Rule(
    "deployment/replicas",
    N_("{object} should have {replicas:replica}"),
    {"replicas": Field("spec.replicas")},
    writes="ReplicaSet",
)
PROPORTIONAL = Rule(
    "deployment/proportional",
    N_(
        "{object} should have {replicas:replica} in the middle of a rollout, so its ReplicaSets share {allowed} (with "
        "maxSurge {surge}) in proportion to their sizes"
    ),
    {"replicas": Field("spec.replicas"), "surge": Field("spec.strategy.rollingUpdate.maxSurge")},
    writes="ReplicaSet",
)
SURGE = Rule(
    "deployment/surge",
    N_(
        "during a rolling update, {object} may have {most:Pod} in all (replicas {replicas}, maxSurge {surge}), which "
        "leaves room for more with the current Pod template"
    ),
    {"replicas": Field("spec.replicas"), "surge": Field("spec.strategy.rollingUpdate.maxSurge")},
    writes="ReplicaSet",
)
SPARE = Rule(
    "deployment/spare",
    N_(
        "{object} has {available:Pod} available, and needs only {least} during a rolling update (replicas {replicas}, "
        "maxUnavailable {unavailable}), so Pods with an old template can go"
    ),
    {"replicas": Field("spec.replicas"), "unavailable": Field("spec.strategy.rollingUpdate.maxUnavailable")},
    writes="ReplicaSet",
)
UNAVAILABLE = Rule(
    "deployment/unavailable-first",
    N_("old replicas that are not available go first, because removing them costs no available Pod"),
    {"replicas": Field("spec.replicas"), "unavailable": Field("spec.strategy.rollingUpdate.maxUnavailable")},
    writes="ReplicaSet",
)
RECREATE = Rule(
    "deployment/recreate",
    N_(
        "{object} has another Pod template now, and the strategy {strategy} stops all old Pods before it starts new "
        "ones"
    ),
    {"strategy": Field("spec.strategy.type")},
    writes="ReplicaSet",
)

# --- waiting

KEEPS_OLD = Rule(
    "deployment/keeps-old",
    N_(
        "not all new Pods are available, and {object} needs {least:Pod} available (replicas minus maxUnavailable "
        "{unavailable}) and may have {most} in all (replicas plus maxSurge {surge}), so no further old Pod can go"
    ),
    {
        "replicas": Field("spec.replicas"),
        "unavailable": Field("spec.strategy.rollingUpdate.maxUnavailable"),
        "surge": Field("spec.strategy.rollingUpdate.maxSurge"),
    },
    sentence=N_("{actor} keeps the remaining old Pods of {objects}."),
    until=N_("more new Pods are ready and count as available"),
)
OLD_PODS_RUN = Rule(
    "deployment/old-pods-run",
    N_("with the strategy {strategy}, old and new Pods never run together"),
    {"strategy": Field("spec.strategy.type")},
    sentence=N_("{actor} does not start the new Pods of {objects} yet."),
    until=N_("all old Pods have terminated"),
)
PAUSED = Rule(
    "deployment/paused",
    N_("{object} is paused (spec.paused)"),
    {"paused": Field("spec.paused")},
    sentence=N_("{actor} does not roll out the Pod template of {objects}."),
    until=N_("you resume it with kubectl rollout resume"),
)
REFUSED = Rule(
    "deployment/replicaset-refused",
    N_("the API server has refused the ReplicaSet for the current Pod template of {object}"),
    writes="Deployment",
)
TIMED_OUT = Rule(
    "deployment/progress-deadline",
    N_(
        "the rollout has made no progress for {seconds}s (progressDeadlineSeconds); Kubernetes only reports this, and "
        "does not roll back"
    ),
    {"seconds": Field("spec.progressDeadlineSeconds")},
    writes="Deployment",
)
