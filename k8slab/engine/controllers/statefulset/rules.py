"""The rules of the StatefulSet controller, with which walkthroughs explain its decisions."""

from __future__ import annotations

from k8slab.base.sim.decisions import N_, Field, Rule

# --- Pods

IN_ORDER = Rule(
    "statefulset/create-in-order",
    N_(
        "{object} should have {replicas:Pod}; with {policy}, it creates the lowest missing ordinal once all Pods "
        "before it are Running and ready"
    ),
    {"replicas": Field("spec.replicas"), "policy": Field("spec.podManagementPolicy")},
    writes="Pod",
)
IN_PARALLEL = Rule(
    "statefulset/create-in-parallel",
    N_("{object} should have {replicas:Pod}; with {policy}, it creates all missing ordinals at once"),
    {"replicas": Field("spec.replicas"), "policy": Field("spec.podManagementPolicy")},
    writes="Pod",
)
SURPLUS = Rule(
    "statefulset/surplus",
    N_("{object} should have {replicas:Pod}, and removes the ordinals outside that range, the highest first"),
    {"replicas": Field("spec.replicas"), "start": Field("spec.ordinals.start")},
    writes="Pod",
)
OUTDATED = Rule(
    "statefulset/outdated",
    N_(
        "{object} has another Pod template now; a {strategy} replaces one Pod at a time from the highest ordinal "
        "down, each once those above it are Running and ready"
    ),
    {"strategy": Field("spec.updateStrategy.type")},
    writes="Pod",
)
ENDED = Rule(
    "statefulset/ended",
    N_("a Pod in the phase {phase} never runs again, and {object} needs its name for the replacement"),
    {"phase": Field("status.phase", of="pod")},
    writes="Pod",
)
IDENTITY = Rule(
    "statefulset/identity",
    N_("each Pod of {object} must have its own name in the label statefulset.kubernetes.io/pod-name"),
    writes="Pod",
)

# --- claims

CLAIM = Rule(
    "statefulset/claim",
    N_("each Pod of {object} gets its own claim from the volumeClaimTemplate {template}"),
    {"template": Field("spec.volumeClaimTemplates[{index}].metadata.name")},
    writes="PersistentVolumeClaim",
)
CLAIM_DELETED = Rule(
    "statefulset/claim-deleted",
    N_("at the last attempt, {claim} was being deleted, and the new claim needs the same name"),
    {"finalizers": Field("metadata.finalizers", "claim"), "deleted": Field("metadata.deletionTimestamp", "claim")},
    sentence=N_("{actor} cannot give {pod} of {objects} its claim yet."),
    until=N_("the old claim is gone and the controller tries again"),
)
CLAIM_STALE = Rule(
    "statefulset/claim-stale",
    N_("at the last attempt, {claim} still belonged to an earlier Pod of that name, with which it is to be deleted"),
    {
        "policy": Field("spec.persistentVolumeClaimRetentionPolicy.whenScaled"),
        "owners": Field("metadata.ownerReferences", "claim"),
    },
    sentence=N_("{actor} cannot give {pod} of {objects} its claim yet."),
    until=N_("the old claim is gone and the controller tries again"),
)
RETENTION = Rule(
    "statefulset/retention",
    N_(
        "a claim is deleted with its owner, and the retention policy of {object} is whenDeleted: {deleted}, "
        "whenScaled: {scaled}"
    ),
    {
        "deleted": Field("spec.persistentVolumeClaimRetentionPolicy.whenDeleted", default="Retain"),
        "scaled": Field("spec.persistentVolumeClaimRetentionPolicy.whenScaled", default="Retain"),
    },
    writes="PersistentVolumeClaim",
)

# --- waiting

CREATE_WAITS = Rule(
    "statefulset/create-waits",
    N_("with {policy}, a Pod starts only after all Pods with lower ordinals"),
    {"policy": Field("spec.podManagementPolicy")},
    sentence=N_("{actor} does not create the next Pod of {objects} yet."),
    until=N_("{pod} is Running and ready"),
)
DELETE_WAITS = Rule(
    "statefulset/delete-waits",
    N_("with {policy}, a Pod is removed only while the Pods with lower ordinals are healthy"),
    {"policy": Field("spec.podManagementPolicy")},
    sentence=N_("{actor} does not scale down {objects} yet."),
    until=N_("{pod} is Running and ready"),
)
UPDATE_WAITS = Rule(
    "statefulset/update-waits",
    N_("a {strategy} takes down no further Pod while one is not ready"),
    {"strategy": Field("spec.updateStrategy.type")},
    sentence=N_("{actor} does not replace the next Pod of {objects} yet."),
    until=N_("{pod} is Running and ready"),
)
BROKEN = Rule(
    "statefulset/outdated-not-ready",
    N_(
        "with {policy}, an update goes on only while all Pods are ready, even if the Pod that is not ready has an "
        "earlier template"
    ),
    {"policy": Field("spec.podManagementPolicy")},
    sentence=N_("{actor} does not replace {pod} of {objects}."),
    until=N_("{pod} is Running and ready, or you delete it"),
)
MIN_READY = Rule(
    "statefulset/min-ready",
    N_("a Pod counts as available only after minReadySeconds"),
    {"seconds": Field("spec.minReadySeconds")},
    sentence=N_("{actor} does not go on with {objects} yet."),
    until=N_("{pod} has been ready for {seconds}s"),
)
NAME_IN_USE = Rule(
    "statefulset/name-in-use",
    N_("the replacement gets the same name, and a StatefulSet never runs two Pods with one identity"),
    {"deleted": Field("metadata.deletionTimestamp", "pod")},
    sentence=N_("{actor} does not create {pod} of {objects} again yet."),
    until=N_("the terminating {pod} is gone"),
)
ONE_AT_A_TIME = Rule(
    "statefulset/one-at-a-time",
    N_("with {policy}, it removes one Pod at a time"),
    {"policy": Field("spec.podManagementPolicy")},
    sentence=N_("{actor} does not go on with {objects} yet."),
    until=N_("the terminating {pod} is gone"),
)
PARTITION = Rule(
    "statefulset/partition",
    N_("the partition is {partition}, so a rolling update leaves the first {partition:Pod} unchanged"),
    {"partition": Field("spec.updateStrategy.rollingUpdate.partition")},
    sentence=N_("{actor} keeps {kept} of {objects} on an earlier template."),
    until=N_("you lower the partition"),
)
ON_DELETE = Rule(
    "statefulset/on-delete",
    N_("the update strategy {strategy} replaces no Pod by itself"),
    {"strategy": Field("spec.updateStrategy.type")},
    sentence=N_("{actor} keeps {kept} of {objects} on an earlier template."),
    until=N_("you delete the old Pods"),
)
