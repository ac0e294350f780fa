"""The manifest of a sequence's workload, and the settings of each kind."""

from tests.sequences import containers, jobs, volumes
from tests.sequences.draft import IMAGE, MISSING_IMAGE, OTHER_IMAGE, Draft
from tests.sequences.steps import Manifest, manifest


def workload(draft: Draft) -> Manifest:
    """Return a new manifest of the workload. Each call chooses other fields."""
    template = {"metadata": {"labels": draft.labels}, "spec": _pod_spec(draft)}
    if draft.kind == "Pod":
        metadata = {"name": draft.name, "labels": draft.labels}
        return manifest("v1", "Pod", draft.name, metadata=metadata, spec=template["spec"])
    if draft.kind == "Job":
        return manifest("batch/v1", "Job", draft.name, spec=jobs.job_spec(draft, template))
    if draft.kind == "CronJob":
        return manifest("batch/v1", "CronJob", draft.name, spec=jobs.cron_job_spec(draft, template))
    return manifest("apps/v1", draft.kind, draft.name, spec=_controller_spec(draft, template))


def _pod_spec(draft: Draft) -> Manifest:
    container: Manifest = {"name": "c", "image": draft.pick(*[IMAGE] * 4, OTHER_IMAGE, MISSING_IMAGE)}
    if draft.chance(0.4):
        container["ports"] = [{"name": "http", "containerPort": 80}]
    if draft.chance(0.3):
        container["resources"] = {"requests": {"cpu": "20m", "memory": "32Mi"}}
    spec = {"containers": [container]}
    if draft.has_kubelets:
        containers.add_runtime_fields(draft, spec)
    return spec


def _controller_spec(draft: Draft, template: Manifest) -> Manifest:
    spec: Manifest = {"selector": {"matchLabels": draft.labels}, "template": template}
    if draft.kind != "DaemonSet" and draft.chance(0.85):
        spec["replicas"] = draft.pick(1, 2, 2, 3, 4)
    if draft.kind == "StatefulSet":
        spec["serviceName"] = draft.name
        if draft.chance(0.33):
            spec["podManagementPolicy"] = "Parallel"
        if claim := volumes.claim_template(draft):
            spec["volumeClaimTemplates"] = [claim]
    if draft.has_kubelets:
        spec["minReadySeconds"] = draft.pick(0, 0, 5)
        if draft.kind == "Deployment":
            rolling = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
            spec["strategy"] = draft.pick({}, {}, rolling, {"type": "Recreate"})
            spec["progressDeadlineSeconds"] = 30
    if draft.chance(0.3):
        spec |= setting(draft)
    return spec


def setting(draft: Draft) -> Manifest:
    """Return a field of the workload's spec. Some are immutable or invalid."""
    rolling = {"maxSurge": draft.pick(0, 1, "50%"), "maxUnavailable": draft.pick(0, 1, "100%")}
    retention = {"whenDeleted": draft.pick("Delete", "Retain"), "whenScaled": draft.pick("Delete", "Retain")}
    history = {"revisionHistoryLimit": draft.pick(0, 1)}
    on_delete = {"updateStrategy": {"type": "OnDelete"}}
    settings: dict[str, list[Manifest]] = {
        "Deployment": [
            {"strategy": {"type": "Recreate"}},
            {"strategy": {"rollingUpdate": rolling}},
            {"paused": True},
            history,
        ],
        "ReplicaSet": [{"replicas": 0}, {"replicas": 3}],
        "StatefulSet": [
            on_delete,
            {"updateStrategy": {"rollingUpdate": {"partition": 1}}},
            {"ordinals": {"start": draft.pick(1, 5)}},
            {"persistentVolumeClaimRetentionPolicy": retention},
            history,
        ],
        "DaemonSet": [on_delete, {"updateStrategy": {"rollingUpdate": rolling}}, history],
        "Job": jobs.job_settings(draft),
        "CronJob": jobs.cron_job_settings(draft),
        "Pod": [
            {"restartPolicy": "Never"},
            {"nodeName": "worker-9"},
            {"activeDeadlineSeconds": 9000},
            {"tolerations": [{"operator": "Exists"}]},
        ],
    }
    return draft.pick(*settings[draft.kind])
