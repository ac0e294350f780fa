"""Objects that configure or restrict the workload: ConfigMaps, quotas, limits, disruption budgets and priorities."""

from tests.sequences.draft import Draft
from tests.sequences.edits import EVICT
from tests.sequences.steps import Manifest, manifest


def config_maps(draft: Draft) -> None:
    if "configmap/conf" not in draft.made or draft.chance(0.2):
        draft.submit(manifest("v1", "ConfigMap", "conf", data={draft.pick("A", "B"): draft.pick("1", "2")}))
    elif draft.chance(0.33):
        draft.add(f"set env {draft.target} --from=configmap/conf")
    else:
        changes: list[Manifest] = [{"data": data} for data in ({"A": None}, {"a b": "1"}, {"C": 3})]
        draft.patch("configmap/conf", draft.pick({"immutable": True}, {"immutable": False}, *changes))


def quotas(draft: Draft) -> None:
    hard = draft.pick(
        {"pods": draft.pick("0", "2", "3")},
        {"pods": draft.pick("1", "2")},
        {"requests.cpu": "50m"},
        {"limits.memory": "100Mi"},
        {"count/replicasets.apps": "1"},
        {"services": "0", "configmaps": "1"},
        {"persistentvolumeclaims": "1"},
        {"pod": "1"},
    )
    spec: Manifest = {"hard": hard}
    if draft.chance(0.4):
        spec["scopes"] = [draft.pick("BestEffort", "NotTerminating")]
    draft.submit(manifest("v1", "ResourceQuota", "cap", spec=spec))


def limit_ranges(draft: Draft) -> None:
    limits = draft.pick(
        {"default": {"cpu": "10m"}},
        {"max": draft.pick({"memory": "48Mi"}, {"cpu": "100m"})},
        {"min": {"cpu": "25m"}},
        {"defaultRequest": {"cpu": "20m"}, "default": {"cpu": "50m", "memory": "64Mi"}},
        {"maxLimitRequestRatio": {"cpu": "1"}},
        {"min": {"cpu": "2"}, "max": {"cpu": "1"}},
    )
    item = {"type": draft.pick("Container", "Container", "Pod"), **limits}
    draft.submit(manifest("v1", "LimitRange", "range", spec={"limits": [item]}))


def budgets(draft: Draft) -> None:
    if "poddisruptionbudget/guard" in draft.made and draft.chance(0.6):
        draft.add(EVICT)
        return
    spec = {
        draft.pick("minAvailable", "maxUnavailable"): draft.pick(0, 1, 2, "50%", "100%"),
        "selector": draft.pick(*[{"matchLabels": draft.labels}] * 3, {}, {"matchLabels": {"app": "other"}}),
    }
    name = draft.pick("guard", "guard", "guard", "second")
    draft.submit(manifest("policy/v1", "PodDisruptionBudget", name, spec=spec))


def priorities(draft: Draft) -> None:
    if "priorityclass/NS-high" in draft.made and draft.chance(0.6):
        draft.patch_pod_spec({"priorityClassName": "NS-high"})
    else:
        value = draft.pick(100, 100, 200, 2_000_000_000)
        draft.submit(manifest("scheduling.k8s.io/v1", "PriorityClass", "NS-high", value=value))
