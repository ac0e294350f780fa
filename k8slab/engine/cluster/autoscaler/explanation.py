"""The sentences with which `lab.why` says why a node was added, and why it stays."""

# i18n: engine-module

from __future__ import annotations

from k8slab.engine.cluster.autoscaler.scale_down import lab_time
from k8slab.engine.cluster.node_groups import NodeGroups


def node_history(cloud: NodeGroups, name: str, until: int) -> list[str]:
    """Say where a node came from, and whether the autoscaler had deleted it by a lab time."""
    instance = cloud.instances.get(name)
    if instance is None:
        return [f"{name} belongs to no node group, so the cluster autoscaler never removes it."]
    group, pod, lines = instance.group, instance.pod, []
    if instance.requested is None:
        lines.append(f"{name} has been in the node group `{group}` since the cluster was created.")
    elif instance.requested <= until:
        time = lab_time(instance.requested)
        lines.append(f"The cluster autoscaler requested {name} at {time}, because the Pod {pod} fit no node.")
    if instance.removed is not None and instance.removed <= until:
        time = lab_time(instance.removed)
        lines.append(f"The cluster autoscaler deleted its instance at {time}.")
    return lines


def node_verdict(cloud: NodeGroups, name: str) -> list[str]:
    """Say what the autoscaler's last scan concluded about a node. The list is empty for a node outside the groups."""
    if name not in cloud.instances or cloud.is_deleted(name):
        return []
    if not cloud.autoscalers:
        return ["It stays: no cluster autoscaler is running."]
    autoscaler = cloud.autoscalers[0]
    if name in autoscaler.scale_down.drains:
        return ["It is unneeded, and the cluster autoscaler is removing it."]
    if error := autoscaler.error:
        return [f"It stays: the cluster autoscaler reports `{error}`."]
    if not autoscaler.group_of(name):
        return ["It stays: the cluster autoscaler's `--nodes` flags do not name its node group."]
    return [autoscaler.scale_down.verdicts.get(name) or "The cluster autoscaler has not considered it for removal yet."]
