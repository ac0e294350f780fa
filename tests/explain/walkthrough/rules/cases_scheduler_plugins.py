"""The rules of the scheduler's binding cycle, and of its plugins for volumes, devices and affinity."""

from k8slab import Lab
from k8slab.engine.scheduler import filter_rules, rules
from tests.explain.walkthrough.rules.cases_api_server import PODS, check, policy
from tests.explain.walkthrough.rules.cases_devices import API, DRIVER, REQUEST
from tests.explain.walkthrough.rules.cases_scheduler import (
    REQUIRED,
    SSD,
    after,
    claim,
    disk,
    manifest,
    named,
    near,
    pod,
    requiring,
    volumes,
    with_affinity,
)
from tests.explain.walkthrough.rules.harness import ACTION, Case

STORAGE, ZONE, CSI = "storage.k8s.io/v1", "topology.kubernetes.io/zone", "disk.example.com"
SELECTED, NO_PROVISIONER = "volume.kubernetes.io/selected-node", "kubernetes.io/no-provisioner"
AFFINITY = f"spec.affinity.podAffinity.{REQUIRED}"
USER = pod(volumes=volumes("data"), automountServiceAccountToken=False)


def configured(plugin, **args):
    profile = {"schedulerName": "default-scheduler", "pluginConfig": [{"name": plugin, "args": args}]}
    return {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "profiles": [profile]}


def permitted(answer, *steps):
    lab = Lab(workers=1)
    lab.plugin(lambda pod, node: answer, point="permit", name="Mine")
    return after(pod(), *steps, lab=lab)


def dividing(number):
    lab = Lab(workers=1)
    lab.plugin(lambda pod, node: 1 / number > 0, point="filter", name="Mine")
    return after(pod(), lab=lab)


def guarded(resource):
    match = {"resourceRules": [PODS[0] | {"resources": [resource]}]}
    return after(*policy("ValidatingAdmissionPolicy", validations=check("false"), matchConstraints=match), pod())


def deleted_at_once(name):
    """Delete a Pod after the scheduler has taken it from its queue, and before the binding."""
    lab = Lab(workers=1)

    def delete(pod):
        if pod.metadata.name == name:
            lab.cluster.client.delete("pods", name, "default")

    lab.plugin(delete, point="pre_bind", name="Mine")
    return after(pod(), lab=lab)


def late(provisioner=CSI, **fields):
    return manifest(
        "StorageClass", "late", STORAGE, provisioner=provisioner, volumeBindingMode="WaitForFirstConsumer", **fields
    )


def provisioning(*steps, metadata=None, size="1Gi", **options):
    own = claim(storageClassName="late", resources={"requests": {"storage": size}})
    own["metadata"] |= metadata or {}
    return after(*steps, own, USER, workers=[SSD], **options)


def timing_out(seconds):
    return provisioning(late(), scheduler_config=configured("VolumeBinding", bindTimeoutSeconds=seconds))


def topology(value):
    return [{"matchLabelExpressions": [{"key": "disk", "values": [value]}]}]


def with_capacity(size):
    driver = manifest("CSIDriver", CSI, STORAGE, spec={"storageCapacity": True})
    capacity = manifest("CSIStorageCapacity", "all", STORAGE, storageClassName="late", capacity="5Gi", nodeTopology={})
    return provisioning(driver, capacity, late(), size=size)


def selected(node):
    return {SELECTED: node} | {f"volume.{beta}kubernetes.io/storage-provisioner": CSI for beta in ("", "beta.")}


def selecting(annotations):
    lab = after(late())
    lab.client.create(
        claim(storageClassName="late") | {"metadata": {"name": "data", "annotations": annotations}}, "default"
    )
    return after(USER, lab=lab)


def drivers(count):
    return [{"name": CSI, "nodeID": "worker-1", "allocatable": {"count": count}}]


def limited(own):
    return provisioning(
        "delete csinode worker-1", manifest("CSINode", "worker-1", STORAGE, spec={"drivers": own}), late()
    )


def bound(*steps, labels=None, modes=("ReadWriteOnce",), finalizers=None):
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": list(modes), "hostPath": {"path": "/mnt"}}
    volume, own = manifest("PersistentVolume", "disk", spec=spec), claim(storageClassName="", accessModes=list(modes))
    volume["metadata"]["labels"], own["metadata"]["finalizers"] = labels, finalizers
    return after(volume, own, *steps, USER, workers=[{"labels": {ZONE: "a"}}])


def losing(name):
    return bound(f"delete pv {name} --wait=false", f"""patch pv {name} -p '{{"metadata":{{"finalizers":null}}}}'""")


def deleting(grace):
    return bound(*(["delete pvc data --wait=false"] if grace is not None else []), finalizers=["example.com/keep"])


def iscsi(name):
    source = {"targetPortal": "10.0.0.9:3260", "iqn": f"iqn.2001-04.com.example:{name}", "lun": 0}
    return [{"name": "data", "iscsi": source | {"iscsiInterface": "default"}}]


def sharing(own):
    return after(pod("first", volumes=iscsi("one")), pod(volumes=own, automountServiceAccountToken=False))


def card(name):
    return [{"name": "card", "resourceClaimName": name}]


def requests(name):
    return [{"name": "one", "exactly": {"deviceClassName": name, "allocationMode": "ExactCount", "count": 1}}]


def claiming(claims=None, devices=None, allocation=None):
    own = manifest("ResourceClaim", "card", API, spec={"devices": {"requests": devices}} if devices else REQUEST)
    lab = after(manifest("DeviceClass", DRIVER, API, spec={}), own, workers=[SSD])
    if allocation:
        result = {"request": "one", "driver": DRIVER, "pool": "worker-1", "device": "gpu-0"}
        status = {"allocation": {"devices": {"results": [result]}} | allocation}
        lab.cluster.client.patch("resourceclaims", "card", {"status": status}, "default", "status")
    return after(pod(resourceClaims=claims or card("card")), lab=lab)


def terms(value):
    return {"nodeSelectorTerms": [disk(value)]}


def declaring(features):
    lab, web = after(), pod()
    lab.cluster.client.patch("nodes", "worker-1", {"status": {"declaredFeatures": features}}, None, "status")
    restart = {"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [1]}}
    web["spec"]["containers"][0] |= {"restartPolicy": "Never", "restartPolicyRules": [restart]}
    return after(web, lab=lab)


def adding(profile):
    config = configured("NodeAffinity", addedAffinity={REQUIRED: terms("ssd")})
    return after(pod(schedulerName=profile), scheduler_config=config)


def attracted(own):
    return with_affinity({"podAffinity": {REQUIRED: own}})


def without_nodes(target):
    return after(f"delete node {target}", pod())


OS = {"topologyKey": "kubernetes.io/os"}
CASES = [
    Case(rules.AWAITS_PERMIT, permitted, "", 30, True, "worker-1, but the Permit plugin Mine.* at most 30s"),
    Case(rules.PERMIT_TIMEOUT, permitted, "", 1, 30, "scheduler does not assign Pod web to worker-1.* within 1s"),
    Case(rules.PLUGIN_REJECTS, permitted, "", "closed", True, "plugin Mine rejects.*: closed"),
    Case(rules.PLUGIN_FAILS, dividing, "", 0, 1, "ends with an error.*Mine"),
    Case(rules.WRITE_FAILS, guarded, "", "pods/binding", "secrets", "request to the API server fails.*needs a team"),
    Case(rules.POD_GONE, deleted_at_once, "", "web", "other", "drops Pod web.* deleted in the meantime"),
    Case(rules.VOLUMES_TIMEOUT, timing_out, "bindTimeoutSeconds", 1, 600, "not all bound within 1s"),
    Case(
        rules.AWAITS_DEVICE_CLAIM,
        claiming,
        "spec.resourceClaims",
        card("typo"),
        card("card"),
        "does not look for a node",
    ),
    Case(
        filter_rules.POD_AFFINITY_DOMAIN,
        attracted,
        AFFINITY,
        [near("cache") | OS],
        [near("db") | OS],
        "app=cache.* none on the nodes with the same value",
    ),
    Case(
        filter_rules.POD_AFFINITY_LABEL,
        attracted,
        AFFINITY,
        [near("db") | {"topologyKey": "rack"}],
        [near("db")],
        "lacks the label rack",
    ),
    Case(
        filter_rules.VOLUME_ZONE,
        lambda labels: bound(labels=labels),
        "metadata.labels",
        {ZONE: "b"},
        {ZONE: "a"},
        "disk has the label .*zone=b, which Node worker-1",
    ),
    Case(
        filter_rules.NO_FREE_VOLUME,
        lambda name: provisioning(late(name)),
        "provisioner",
        NO_PROVISIONER,
        CSI,
        "no available PersistentVolume suits PersistentVolumeClaim data",
    ),
    Case(
        filter_rules.OTHER_TOPOLOGY,
        lambda own: provisioning(late(allowedTopologies=own)),
        "allowedTopologies",
        topology("tape"),
        topology("ssd"),
        "StorageClass late do not include Node worker-1",
    ),
    Case(filter_rules.NO_CAPACITY, with_capacity, "spec.resources.requests.storage", "9Gi", "1Gi", "new volume of 9Gi"),
    Case(
        filter_rules.CLAIM_SELECTED,
        selecting,
        "metadata.annotations",
        selected("worker-9"),
        selected("worker-1"),
        "selected the node worker-9",
    ),
    Case(filter_rules.VOLUME_LIMIT, limited, "spec.drivers", drivers(0), drivers(1), "more attached volumes"),
    Case(filter_rules.DISK_IN_USE, sharing, "spec.volumes", iscsi("one"), iscsi("two"), "uses the same disk"),
    Case(
        filter_rules.CLAIM_IN_USE,
        lambda modes: bound(pod("first", volumes=volumes("data")), modes=modes),
        "spec.accessModes",
        ["ReadWriteOncePod"],
        ["ReadWriteOnce"],
        "ReadWriteOncePod, and another Pod",
    ),
    Case(filter_rules.VOLUME_MISSING, losing, "spec.volumeName", "disk", "other", "PersistentVolume disk is lost"),
    Case(
        filter_rules.CLAIM_DELETED,
        deleting,
        "metadata.deletionGracePeriodSeconds",
        0,
        None,
        "data, which is being deleted",
        ACTION,
    ),
    Case(
        filter_rules.NO_DEVICE_CLASS,
        lambda own: claiming(devices=own),
        "spec.devices.requests",
        requests("typo"),
        requests(DRIVER),
        "DeviceClass typo",
    ),
    Case(
        filter_rules.NOT_ALLOCATED,
        lambda own: claiming(allocation=own),
        "status.allocation",
        None,
        {"nodeSelector": terms("ssd")},
        "no devices allocated",
        ACTION,
    ),
    Case(
        filter_rules.DEVICES_ELSEWHERE,
        lambda own: claiming(allocation={"nodeSelector": own}),
        "status.allocation.nodeSelector",
        terms("tape"),
        terms("ssd"),
        "not available on Node worker-1",
    ),
    Case(
        filter_rules.NO_FEATURE,
        declaring,
        "status.declaredFeatures",
        ["Other"],
        ["RestartAllContainersOnContainerExits"],
        "feature RestartAllContainersOnContainerExits",
    ),
    Case(
        filter_rules.ADDED_AFFINITY,
        adding,
        "spec.schedulerName",
        "default-scheduler",
        "other",
        "addedAffinity.* worker-1",
    ),
    Case(
        filter_rules.NO_NAMED_NODE,
        requiring,
        rules.REQUIRED_NODES,
        named("worker-9"),
        named("worker-1"),
        "worker-9, and no node has a name",
    ),
    Case(filter_rules.NO_NODES, without_nodes, "", "--all", "worker-1", "has no nodes"),
]
