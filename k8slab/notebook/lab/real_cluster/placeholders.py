"""Placeholders for objects missing from an imported cluster, such as the Secrets that Pods use.

The dump may omit them, or the user may lack permission to read them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from k8slab.base.i18n import _
from k8slab.engine.controllers import history
from k8slab.engine.controllers.csi.drivers import DRIVERS
from k8slab.kube.api import apps_v1 as apps
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.kube.api.codec import convert, to_dict
from k8slab.kube.api.ownership import controller_reference
from k8slab.kube.api.scheduling_v1 import PriorityClass
from k8slab.kube.api.storage_v1 import CSIDriver, CSIDriverSpec
from k8slab.kube.api.volumes import claim_names
from k8slab.kube.rules.defaults import set_defaults
from k8slab.notebook.lab.real_cluster.inventory import PLACEHOLDER, Inventory, made_up

WORKLOADS = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job", "CronJob")
HASH_LABEL, TEMPLATE_HASH = "controller-revision-hash", "pod-template-hash"


def complete(inventory: Inventory) -> None:
    """Add placeholders to the inventory for missing Nodes, Secrets and other objects that Pods need."""
    _nodes(inventory)
    _configuration(inventory)
    _volumes(inventory)
    _drivers(inventory)
    _revisions(inventory)
    _replica_sets(inventory)
    _owners(inventory)
    for namespace in sorted({namespace for found in inventory.objects.values() for namespace, _name in found} - {""}):
        if inventory.get("Namespace", None, namespace) is None:
            spec, status = core.NamespaceSpec(finalizers=("kubernetes",)), core.NamespaceStatus(phase="Active")
            metadata = made_up("Namespace", None, namespace)
            inventory.put(set_defaults(core.Namespace(metadata=metadata, spec=spec, status=status)))


def pod_specs(inventory: Inventory) -> Iterator[tuple[Any, core.PodSpec]]:
    """Yield each Pod and each workload, with its Pod spec."""
    for obj in inventory.of("Pod", *WORKLOADS):
        spec = obj.spec.jobTemplate.spec if obj.kind == "CronJob" else obj.spec
        yield obj, spec if obj.kind == "Pod" else spec.template.spec


def containers_of(spec: core.PodSpec) -> tuple[Any, ...]:
    """Return all containers of a Pod spec."""
    return (*(spec.initContainers or ()), *spec.containers, *(spec.ephemeralContainers or ()))


def statuses_of(pod: core.Pod) -> dict[str, core.ContainerStatus]:
    """Return the statuses of a Pod's containers, by name."""
    status = pod.status or core.PodStatus()
    lists = (status.initContainerStatuses, status.containerStatuses, status.ephemeralContainerStatuses)
    return {each.name: each for found in lists for each in found or ()}


def waits_for(status: core.ContainerStatus) -> str:
    """Return the reason why a container is waiting, or ""."""
    return (status.state and status.state.waiting and status.state.waiting.reason) or ""


def _add(inventory: Inventory, obj: Any) -> None:
    inventory.put(set_defaults(obj))
    if obj.metadata.name not in ("default", "kube-root-ca.crt"):  # every namespace has these
        inventory.note(_("Placeholders were added for: {names}."), f"{obj.kind} {obj.metadata.name}")


def placeholder_node(name: str, cpu: int = 8, gibibytes: int = 16, pods: int = 110) -> core.Node:
    """Return a placeholder Node, Ready and of an assumed size, for a node known only by name."""
    size: dict[str, Any] = {"cpu": str(cpu), "memory": f"{gibibytes}Gi", "pods": str(pods)}
    metadata = made_up("Node", None, name).replace(labels={"kubernetes.io/hostname": name, "kubernetes.io/os": "linux"})
    ready = core.NodeCondition(type="Ready", status="True", reason="Assumed", message="the Node could not be read")
    status = core.NodeStatus(capacity=size, allocatable=size, conditions=(ready,))
    return core.Node(metadata=metadata, spec=core.NodeSpec(), status=status)


def _nodes(inventory: Inventory) -> None:
    if "Node" in inventory.listed:
        for name in {pod.spec.nodeName for pod in inventory.of("Pod")}:
            if name and inventory.get("Node", None, name) is None:
                inventory.note(_("These Nodes are missing, so the twin deletes their Pods: {names}."), name)
        return
    placed: dict[str, list[core.Pod]] = {}
    for pod in inventory.of("Pod"):
        placed.setdefault(pod.spec.nodeName or "", []).append(pod)
    placed.pop("", None)
    for name, pods in placed.items():
        requests = [each.resources.requests or {} for pod in pods for each in containers_of(pod.spec) if each.resources]
        cpu, memory = (sum(quantity.milli(each.get(key, "0")) for each in requests) for key in ("cpu", "memory"))
        node = placeholder_node(name, max(8, cpu // 1000 + 1), max(16, memory // (1000 << 30) + 1), max(110, len(pods)))
        selected = {key: value for pod in pods for key, value in (pod.spec.nodeSelector or {}).items()}
        inventory.put(node.replace(metadata=node.metadata.replace(labels={**node.metadata.labels, **selected})))
        inventory.note(_("The sizes, labels and taints of these nodes are guessed: {names}."), name)


def _references(spec: core.PodSpec) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the kind, name and keys of each ConfigMap and Secret that a Pod requires."""
    found: list[tuple[str, Any]] = []
    for container in containers_of(spec):
        for source in container.envFrom or ():
            found += [("Secret", source.secretRef), ("ConfigMap", source.configMapRef)]
        for value in (variable.valueFrom for variable in container.env or () if variable.valueFrom):
            found += [("Secret", value.secretKeyRef), ("ConfigMap", value.configMapKeyRef)]
    for volume in spec.volumes or ():
        sources: tuple[Any, ...] = (volume, *((volume.projected and volume.projected.sources) or ()))
        for each in sources:
            found += [("Secret", each.secret), ("ConfigMap", each.configMap)]
    for kind, reference in found:
        if reference is not None and not reference.optional:
            keys = [each.key for each in getattr(reference, "items", None) or (reference,) if hasattr(each, "key")]
            yield kind, getattr(reference, "secretName", None) or reference.name, keys


def _configuration(inventory: Inventory) -> None:
    """Add placeholder ServiceAccounts, PriorityClasses, ConfigMaps and Secrets that Pods refer to.

    Skip those that are known not to exist.
    """
    wanted: dict[tuple[str, str, str], dict[str, None]] = {}
    used, stuck = set(), set()
    for obj, spec in pod_specs(inventory):
        namespace, statuses = obj.metadata.namespace, statuses_of(obj).values() if obj.kind == "Pod" else ()
        for kind, name, keys in _references(spec):
            wanted.setdefault((kind, namespace, name), {}).update(dict.fromkeys(keys))
            if any(waits_for(status) == "CreateContainerConfigError" for status in statuses):
                stuck.add((kind, namespace, name))
            elif any(status.containerID for status in statuses):
                used.add((kind, namespace, name))
        account, class_name = spec.serviceAccountName or "default", spec.priorityClassName
        if obj.kind == "Pod" and not inventory.get("ServiceAccount", namespace, account):
            _add(inventory, core.ServiceAccount(metadata=made_up("ServiceAccount", namespace, account)))
        is_own_class = obj.kind == "Pod" and class_name and not class_name.startswith("system-")
        if is_own_class and not inventory.get("PriorityClass", None, class_name):
            _add(
                inventory, PriorityClass(metadata=made_up("PriorityClass", None, class_name), value=spec.priority or 0)
            )
    for key, names in wanted.items():
        kind, namespace, name = key
        there = inventory.get(*key)
        if there is None and (key in used or (kind not in inventory.listed and key not in stuck)):
            if kind == "Secret":
                _add(inventory, core.Secret(metadata=made_up(*key), data=dict.fromkeys(names, PLACEHOLDER)))
            else:
                _add(inventory, core.ConfigMap(metadata=made_up(*key), data=dict.fromkeys(names, "placeholder")))
        elif there is not None and kind == "Secret" and not there.data and (key in used or key not in stuck):
            inventory.put(there.replace(data=dict.fromkeys(names, PLACEHOLDER) or None))


def _volumes(inventory: Inventory) -> None:
    """Add placeholder PVCs for scheduled Pods, and a placeholder PV for each bound PVC without one.

    Any node can mount these volumes.
    """
    size = {"storage": "1Gi"}
    for pod in inventory.of("Pod") if "PersistentVolumeClaim" not in inventory.listed else ():
        for name in claim_names(pod) if pod.spec.nodeName else ():
            metadata = made_up("PersistentVolumeClaim", pod.metadata.namespace, name)
            metadata = metadata.replace(annotations={**metadata.annotations, "pv.kubernetes.io/bind-completed": "yes"})
            spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": size}, "volumeName": metadata.uid}
            data = {"metadata": to_dict(metadata), "spec": spec, "status": {"phase": "Bound"}}
            _add(inventory, convert(data, core.PersistentVolumeClaim))
    for claim in inventory.of("PersistentVolumeClaim") if "PersistentVolume" not in inventory.listed else ():
        metadata, name = claim.metadata, claim.spec.volumeName
        if name:
            volume = core.PersistentVolumeSpec(
                accessModes=claim.spec.accessModes,
                capacity=claim.spec.resources.requests,
                claimRef=core.ObjectReference(name=metadata.name, namespace=metadata.namespace, uid=metadata.uid),
                hostPath=core.HostPathVolumeSource(path=f"/var/lib/placeholders/{name}"),
                storageClassName=claim.spec.storageClassName,
                volumeMode=claim.spec.volumeMode,
            )
            bound, metadata = core.PersistentVolumeStatus(phase="Bound"), made_up("PersistentVolume", None, name)
            _add(inventory, core.PersistentVolume(metadata=metadata, spec=volume, status=bound))


def _drivers(inventory: Inventory) -> None:
    """Enable controller-managed attach and detach on all Nodes, so that volumes can move.

    Volumes of a CSI driver that the lab does not simulate are mounted without attaching.
    """
    for node in inventory.of("Node"):
        annotations = {
            **(node.metadata.annotations or {}),
            "volumes.kubernetes.io/controller-managed-attach-detach": "true",
        }
        inventory.put(node.replace(metadata=node.metadata.replace(annotations=annotations)))
    for name in sorted(
        {each.spec.csi.driver for each in inventory.of("PersistentVolume") if each.spec.csi} - {*DRIVERS}
    ):
        driver = CSIDriver(metadata=made_up("CSIDriver", None, name), spec=CSIDriverSpec(attachRequired=False))
        _add(inventory, driver)


def _revisions(inventory: Inventory) -> None:
    """Give DaemonSets and StatefulSets a revision that equals their template, so that no rollout begins."""
    owned = set()
    for revision in inventory.of("ControllerRevision"):
        owned |= {owner.uid for owner in revision.metadata.ownerReferences or ()}
        # Another version of Kubernetes writes the same template with other fields and defaults.
        template = convert(history.template_of(revision), core.PodTemplateSpec, False)
        data = history.template_patch(set_defaults(core.PodTemplate(template=template)).template)
        inventory.put(revision.replace(data=data))
    for owner in inventory.of("DaemonSet", "StatefulSet"):
        if owner.metadata.uid in owned:
            continue
        pods = [
            pod for pod in inventory.of("Pod") if controller_reference(owner) in (pod.metadata.ownerReferences or ())
        ]
        newest = max(pods, key=lambda pod: pod.metadata.creationTimestamp or "", default=None)
        label = getattr(owner.status, "updateRevision", None) or (newest and newest.metadata.labels.get(HASH_LABEL))
        if label:
            digest = label.rpartition("-")[2]
            labels = {**owner.spec.template.metadata.labels, HASH_LABEL: digest}
            uid = made_up("ControllerRevision", owner.metadata.uid, digest).uid
            inventory.put(history.make(owner, history.template_patch(owner.spec.template), 1, digest, labels, uid=uid))


def _replica_sets(inventory: Inventory) -> None:
    """Link Deployments to their Pods if no ReplicaSets were listed, so that they do not start a second set of Pods."""
    pods = inventory.of("Pod") if "ReplicaSet" not in inventory.listed else ()
    owned = Counter(
        (pod.metadata.namespace, owner.name, owner.uid)
        for pod in pods
        for owner in pod.metadata.ownerReferences or ()
        if owner.kind == "ReplicaSet" and not pod.metadata.deletionTimestamp
    )
    for (namespace, name, uid), replicas in owned.items():
        prefix, _dash, digest = name.rpartition("-")
        if deployment := inventory.get("Deployment", namespace, prefix):
            template, selector, hashed = deployment.spec.template, deployment.spec.selector, {TEMPLATE_HASH: digest}
            labels = {**template.metadata.labels, **hashed}
            spec = apps.ReplicaSetSpec(
                replicas=replicas,
                selector=selector.replace(matchLabels={**(selector.matchLabels or {}), **hashed}),
                template=template.replace(metadata=template.metadata.replace(labels=labels)),
            )
            owners = (controller_reference(deployment),)
            metadata = made_up("ReplicaSet", namespace, name).replace(uid=uid, labels=labels, ownerReferences=owners)
            _add(inventory, apps.ReplicaSet(metadata=metadata, spec=spec, status=apps.ReplicaSetStatus(replicas=0)))


def _owners(inventory: Inventory) -> None:
    """Remove references to owners that were not listed, because the garbage collector would delete their objects."""
    unlisted = inventory.objects.keys() - inventory.listed
    added = {obj.metadata.uid for obj in inventory.of("ReplicaSet")}
    for obj in inventory.of(*inventory.objects):
        owners = obj.metadata.ownerReferences or ()
        kept = tuple(
            owner
            for owner in owners
            if owner.kind not in unlisted or owner.uid in added or "." in owner.apiVersion.partition("/")[0]
        )
        if kept != owners:
            inventory.put(obj.replace(metadata=obj.metadata.replace(ownerReferences=kept or None)))
            for owner in (each for each in owners if each not in kept and each.kind != "Node"):
                inventory.note(
                    _("Owners of these kinds are missing, so their Pods are not replaced: {names}."), owner.kind
                )
