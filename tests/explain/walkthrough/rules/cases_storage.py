"""The rules of the controllers of volumes."""

from k8slab.engine.controllers import ephemeral, expand
from k8slab.engine.controllers.attachdetach import attachdetach
from k8slab.engine.controllers.csi import attacher, installer, provisioner, resizer
from k8slab.engine.controllers.persistentvolume import binder, protection
from k8slab.engine.scheduler import filter_rules
from tests.explain.walkthrough.rules.harness import ACTION, Case
from tests.explain.walkthrough.rules.labs import manager_flags, patched, small, thing
from tests.explain.walkthrough.situations import fail, pod

API, DISK = "storage.k8s.io/v1", "hostpath.csi.k8s.io"
SIZE, CLASS, NAME = "spec.resources.requests.storage", "spec.storageClassName", "spec.volumeName"
POLICY, CLAIM_REF, ATTRIBUTES = (
    "spec.persistentVolumeReclaimPolicy",
    "spec.claimRef.name",
    "spec.volumeAttributesClassName",
)
ONCE, MANY = ["ReadWriteOnce"], ["ReadWriteMany"]
CLAIM_KEPT, VOLUME_KEPT = ["kubernetes.io/pvc-protection"], ["kubernetes.io/pv-protection"]
OUT_OF_SERVICE = "taint node worker-1 node.kubernetes.io/out-of-service:NoExecute"


def claim(size="1Gi", storage_class="", name="data", **spec):
    spec = {
        "accessModes": ONCE,
        "storageClassName": storage_class,
        "resources": {"requests": {"storage": size}},
        **spec,
    }
    return thing("PersistentVolumeClaim", name, spec=spec)


def volume(name="disk", size="2Gi", path="/tmp/disk", metadata=None, **spec):
    source = {} if "csi" in spec else {"hostPath": {"path": path}}
    return thing(
        "PersistentVolume",
        name,
        metadata=metadata,
        spec={"accessModes": ONCE, "capacity": {"storage": size}, **source, **spec},
    )


def storage_class(driver=DISK, **fields):
    return thing("StorageClass", "fast", API, provisioner=driver, allowVolumeExpansion=True, **fields)


def user(node="worker-1", name="app", **source):
    volumes = [{"name": "files", **(source or {"persistentVolumeClaim": {"claimName": "data"}})}]
    container = {"volumeMounts": [{"name": "files", "mountPath": "/files"}]}
    return pod(container, nodeName=node, volumes=volumes) | {"metadata": {"name": name}}


def reserved(name):
    return volume(claimRef={"namespace": "default", "name": name})


def asking(size):
    return small(volume(), volume("huge", "9Gi"), "1s", claim(size), "1s")


def reserved_for(name):
    return small(reserved(name), "1s", claim(), "1s")


def naming(name):
    return small(volume(), "1s", claim(volumeName=name), "1s")


def naming_with_size(size):
    return small(volume(), "1s", claim(size, volumeName="disk"), "1s")


def naming_reserved(name):
    return small(reserved(name), "1s", claim(volumeName="disk"), "1s")


def before_a_default(name):
    default = storage_class(metadata={"annotations": {"storageclass.kubernetes.io/is-default-class": "true"}})
    return small("delete storageclass --all", claim(storage_class=name), "1s", default, "15s")


def of_class(name):
    return small(storage_class(), "1s", claim(storage_class=name), "1s")


def with_mode(mode):
    return small(storage_class(volumeBindingMode=mode), "1s", claim(storage_class="fast"), "1s")


def with_driver(driver):
    return small(storage_class(driver), "1s", claim(storage_class="fast"), "2s")


def with_modes(modes):
    return small(storage_class(), "1s", claim(storage_class="fast", accessModes=modes), "2s")


def with_volume_mode(mode):
    return small(storage_class("docker.io/hostpath"), "1s", claim(storage_class="fast", volumeMode=mode), "2s")


def new_with_attributes(name):
    return small(storage_class(), "1s", claim(storage_class="fast", volumeAttributesClassName=name), "2s")


def late_volume(period):
    """Create a volume after its claim."""
    return small(claim(), "1s", volume(), "1s", flags=manager_flags(pvclaimbinder_sync_period=period))


def bound(*lines, **spec):
    return small(volume(**spec), claim(), "1s", *lines, "2s")


def without_volume(name):
    unprotected = patched("persistentvolumes", name, {"metadata": {"finalizers": None}})
    return bound(volume("spare", "9Gi"), "1s", unprotected, f"delete pv {name} --wait=false")


def pointed_to(name):
    """Point a bound volume to a claim. The binder looks at its old claim when that changes."""

    def point(lab):
        reference = {"name": name, "uid": lab.get(f"pvc/{name}").metadata.uid}
        lab.cluster.client.patch("persistentvolumes", "disk", {"spec": {"claimRef": reference}})

    return bound(claim("9Gi", name="other"), "1s", point, "1s", "label pvc data a=b")


def new_volume(uid):
    return small("1s", volume(claimRef={"namespace": "default", "name": "data", "uid": uid}), "1s")


def deleting_claim(name):
    return bound(claim("9Gi", name="other"), "1s", f"delete pvc {name} --wait=false")


def second_volume(name):
    """Provision a volume for a claim that is bound to the volume `name`."""

    def provision(lab):
        reference = {"namespace": "default", "name": "data", "uid": lab.get("pvc/data").metadata.uid}
        notes = {"annotations": {"pv.kubernetes.io/provisioned-by": "example.com/disks"}}
        lab.apply(
            volume("late", metadata=notes, claimRef=reference, persistentVolumeReclaimPolicy="Delete"), echo=False
        )

    return small(volume(), claim(volumeName=name), "1s", provision, "1s")


def reclaiming(policy, path="/tmp/disk"):
    return bound("delete pvc data --wait=false", persistentVolumeReclaimPolicy=policy, path=path)


def reclaiming_path(path):
    return reclaiming("Delete", path)


def used_claim(finalizers):
    unprotected = patched("persistentvolumeclaims", "data", {"metadata": {"finalizers": finalizers}}, "default")
    return bound(user(), "3s", unprotected, "delete pvc data --wait=false")


def claim_of_finished_pod(finalizers):
    unprotected = patched("persistentvolumeclaims", "data", {"metadata": {"finalizers": finalizers}}, "default")
    finished = user()
    finished["spec"]["restartPolicy"] = "Never"
    finished["spec"]["containers"][0] |= {"image": "busybox:1.37", "command": ["true"]}
    return bound(finished, "10s", unprotected, "delete pvc data --wait=false")


def without_claim_ref(reference):
    return bound(patched("persistentvolumes", "disk", {"spec": {"claimRef": reference}}), "15s")


def unused_claim(finalizers):
    return bound(
        patched("persistentvolumeclaims", "data", {"metadata": {"finalizers": finalizers}}, "default"),
        "delete pvc data --wait=false",
    )


def deleting_volume(phase):
    return small(volume(), *([claim()] if phase == "Bound" else []), "1s", "delete pv disk --wait=false", "1s")


def attributes(name="gold"):
    return thing("VolumeAttributesClass", name, API, driverName=DISK, parameters={"iops": "9"})


def used_attributes(finalizers):
    lines = [attributes(), claim(volumeAttributesClassName="gold"), "1s"]
    unprotected = patched("volumeattributesclasses", "gold", {"metadata": {"finalizers": finalizers}})
    return small(*lines, unprotected, "delete volumeattributesclass gold --wait=false", "1s")


def selecting(node):
    chosen = claim(storage_class="fast")
    chosen["metadata"]["annotations"] = {"volume.kubernetes.io/selected-node": node}
    return small(storage_class(volumeBindingMode="WaitForFirstConsumer"), "1s", chosen, "1s")


def provisioned(*lines, policy="Delete", driver=DISK, **options):
    return small(storage_class(driver, reclaimPolicy=policy), claim(storage_class="fast"), "2s", *lines, **options)


def deleting_provisioned(policy):
    return provisioned("delete pvc data --wait=false", "1s", policy=policy)


def deleting_attached(policy):
    lines = [user(), "5s", fail("worker-1"), "delete pod app --force", "delete pvc data --wait=false", "2s"]
    return provisioned(*lines, policy=policy)


def used_on(node):
    return provisioned(user(node), "3s")


def leaving(node):
    return provisioned(user(node), "5s", "delete pod app --wait=false", "15s")


def detaching_deleted_volume(was_attached):
    start = [
        volume(csi={"driver": DISK, "volumeHandle": "a"}),
        claim(),
        "1s",
        *([user(), "5s"] if was_attached else []),
    ]
    return small(*start, "delete pod,pvc,pv --all --wait=false", "20s")


def needing(driver):
    return small("1s", storage_class(driver), "1s")


def growing(size, driver=DISK):
    return provisioned(claim(size, "fast"), "3s", driver=driver)


def growing_disk(stage):
    return growing("2Gi", DISK if stage else "nfs.csi.k8s.io")


def growing_with(driver):
    return growing("2Gi", driver or "k8s.io/minikube-hostpath")


def modifying(name):
    return provisioned(attributes(), "1s", claim("1Gi", "fast", volumeAttributesClassName=name), "3s")


def shared(modes):
    disk = volume(csi={"driver": DISK, "volumeHandle": "a"}, accessModes=modes)
    return small(disk, claim(accessModes=modes), user(), "3s", user("worker-2", "second"), "1s", workers=2)


def attached_by(driver):
    return small(volume(csi={"driver": driver, "volumeHandle": "a"}), claim(), "1s", user(), "121s")


def stranded(node, *lines):
    """Force the deletion of a Pod with a disk after worker-1 has failed."""
    start = [user(node), "11s", fail("worker-1"), "30s"]
    flags = manager_flags(node_monitor_grace_period="15s")
    return provisioned(*start, "delete pod app --force", *lines, workers=2, flags=flags)


def stranded_briefly(node):
    return stranded(node, "1s")


def stranded_out_of_service(node):
    return stranded(node, OUT_OF_SERVICE, "1s")


def stranded_for_long(node):
    return stranded(node, "361s")


def with_ephemeral(name, *lines, node="worker-1"):
    scratch = user(node, ephemeral={"volumeClaimTemplate": {"spec": claim()["spec"]}}) if name else pod()
    if name:
        scratch["spec"]["volumes"][0]["name"] = scratch["spec"]["containers"][0]["volumeMounts"][0]["name"] = name
    return small(*lines, "1s", scratch, "1s")


def beside_a_claim(name):
    return with_ephemeral(name, claim(name="app-files"))


CASES = [
    Case(
        binder.BEST_FIT,
        asking,
        SIZE,
        "1Gi",
        "10Gi",
        "binds PersistentVolumeClaim data to PersistentVolume disk.*2Gi.*smallest",
    ),
    Case(binder.RESERVED, reserved_for, CLAIM_REF, "data", "other", "binds.*reserved for the claim data"),
    Case(binder.NAMED, naming, NAME, "disk", None, "binds.*to PersistentVolume disk.*names this volume"),
    Case(binder.DEFAULT_CLASS, before_a_default, CLASS, None, "", "data the StorageClass fast.*default"),
    Case(
        binder.FIRST_CONSUMER,
        with_mode,
        "volumeBindingMode",
        "WaitForFirstConsumer",
        "Immediate",
        "data pending.*a Pod that uses the claim",
    ),
    Case(binder.NO_CLASS, of_class, CLASS, "", "fast", "data pending.*1Gi.*no StorageClass"),
    Case(
        binder.STILL_RELEASED,
        lambda phase: bound("delete pvc data" if phase == "Released" else "1s", "3s", claim(name="new"), "1s"),
        "status.phase",
        "Released",
        "Bound",
        "new pending.*disk.*Released.*claimRef.*data",
        ACTION,
    ),
    Case(binder.NEAREST_TOO_SMALL, asking, SIZE, "10Gi", "1Gi", "data pending.*requests 10Gi.*huge.*only 9Gi"),
    Case(
        binder.NEAREST_LACKS_MODE,
        lambda modes: small(volume(), "1s", claim(accessModes=modes), "1s"),
        "spec.accessModes",
        MANY,
        ONCE,
        "needs ReadWriteMany.*disk.*only ReadWriteOnce",
    ),
    Case(
        binder.NEAREST_DIFFERS,
        lambda mode: small(volume(), "1s", claim(volumeMode=mode), "1s"),
        "spec.volumeMode",
        "Block",
        "Filesystem",
        "disk.*the claim's volumeMode",
    ),
    Case(binder.CLASS_MISSING, of_class, CLASS, "slow", "fast", "data pending.*StorageClass slow does not exist"),
    Case(
        binder.STATIC_CLASS,
        with_driver,
        "provisioner",
        "kubernetes.io/no-provisioner",
        DISK,
        "data pending.*creates none",
    ),
    Case(
        binder.PROVISIONING,
        with_driver,
        "provisioner",
        "example.com/slow",
        "kubernetes.io/no-provisioner",
        "data pending.*provisioner example.com/slow",
    ),
    Case(binder.VOLUME_MISSING, naming, NAME, "typo", "disk", "data pending.*typo.*does not exist"),
    Case(binder.MISMATCH, naming_with_size, SIZE, "3Gi", "2Gi", "data pending.*too small"),
    Case(binder.VOLUME_TAKEN, naming_reserved, CLAIM_REF, "other", "data", "data pending.*claim, default/other"),
    Case(
        binder.NEXT_CHECK,
        late_volume,
        "--pvclaimbinder-sync-period",
        "15s",
        "1s",
        "data pending.*disk is available now.*every 15s",
    ),
    Case(binder.LOST, without_volume, NAME, "disk", "spare", "ClaimLost.*disk, which no longer exists"),
    Case(binder.MISBOUND, pointed_to, CLAIM_REF, "other", "data", "ClaimMisbound.*another claim, other"),
    Case(binder.AVAILABLE, new_volume, "spec.claimRef.uid", None, "1234", "disk as Available"),
    Case(binder.RELEASED, deleting_claim, CLAIM_REF, "data", "other", "disk as Released.*data"),
    Case(binder.SURPLUS, second_volume, NAME, "disk", "late", "late as Released.*another volume, disk"),
    Case(binder.RETAINED, reclaiming, POLICY, "Retain", "Delete", "keeps PersistentVolume disk and its data"),
    Case(binder.RECLAIMED, reclaiming, POLICY, "Delete", "Retain", "deletes PersistentVolume disk"),
    Case(
        binder.UNDELETABLE,
        reclaiming_path,
        "spec.hostPath.path",
        "/data",
        "/tmp/disk",
        "cannot delete PersistentVolume disk",
    ),
    Case(binder.RECYCLING, reclaiming, POLICY, "Recycle", "Retain", "creates Pod recycler-for-disk"),
    Case(
        protection.CLAIM_IN_USE,
        used_claim,
        "metadata.finalizers",
        CLAIM_KEPT,
        None,
        "data Terminating.*Pod app still uses",
    ),
    Case(
        protection.CLAIM_OF_FINISHED_POD,
        claim_of_finished_pod,
        "metadata.finalizers",
        CLAIM_KEPT,
        None,
        "data Terminating.*Pod app has finished",
    ),
    Case(binder.REBOUND, without_claim_ref, "spec.claimRef", None, {}, "restores the claimRef.*still bound", ACTION),
    Case(
        protection.VOLUME_IN_USE,
        deleting_volume,
        "status.phase",
        "Bound",
        "Available",
        "disk Terminating.*claim data",
        ACTION,
    ),
    Case(
        protection.ATTRIBUTES_IN_USE,
        used_attributes,
        "metadata.finalizers",
        ["kubernetes.io/vac-protection"],
        None,
        "gold Terminating.*data",
    ),
    Case(
        protection.UNUSED,
        unused_claim,
        "metadata.finalizers",
        CLAIM_KEPT,
        None,
        "completes the deletion of PersistentVolumeClaim data",
    ),
    Case(
        provisioner.NEEDED,
        with_driver,
        "provisioner",
        DISK,
        "example.com/disks",
        "creates PersistentVolume.*1Gi of StorageClass fast",
    ),
    Case(
        provisioner.NOT_RUNNING,
        with_driver,
        "provisioner",
        "example.com/disks",
        DISK,
        "No provisioner creates.*example.com/disks",
    ),
    Case(provisioner.NO_BLOCK_VOLUMES, with_volume_mode, "spec.volumeMode", "Block", "Filesystem", "only file systems"),
    Case(provisioner.NO_ATTRIBUTES, new_with_attributes, ATTRIBUTES, "gold", None, "no VolumeAttributesClass gold"),
    Case(provisioner.UNSUPPORTED, with_modes, "spec.accessModes", MANY, ONCE, "cannot create a volume.*ReadWriteMany"),
    Case(provisioner.NODE_GONE, selecting, "", "nowhere", "worker-1", "back to the scheduler.*nowhere"),
    Case(provisioner.RECLAIMED, deleting_provisioned, POLICY, "Delete", "Retain", "deletes PersistentVolume"),
    Case(
        provisioner.STILL_ATTACHED,
        deleting_attached,
        POLICY,
        "Delete",
        "Retain",
        "does not delete.*attached to worker-1",
    ),
    Case(
        attacher.ATTACHED,
        used_on,
        "spec.nodeName",
        "worker-1",
        "nowhere",
        "attaches the volume pvc-.* to worker-1",
        ("pod/app", "spec.nodeName", "nowhere"),
    ),
    Case(
        attacher.DETACHED,
        leaving,
        "spec.nodeName",
        "worker-1",
        "nowhere",
        "deletion of VolumeAttachment.*detached",
        ("pod/app", "spec.nodeName", "nowhere"),
    ),
    Case(
        attacher.UNATTACHED,
        detaching_deleted_volume,
        "metadata.finalizers",
        ["external-attacher/hostpath-csi-k8s-io"],
        None,
        "deletion of PersistentVolume disk.*attached to no node",
        ACTION,
    ),
    Case(installer.NEEDED, needing, "", DISK, "example.com/disks", f"creates CSIDriver {DISK}"),
    Case(resizer.EXPANDED, growing, SIZE, "2Gi", "1Gi", "expands.*to 2Gi.*only 1Gi"),
    Case(
        resizer.FILE_SYSTEM_PENDING,
        growing_disk,
        "status.allocatedResourceStatuses.storage",
        "NodeResizePending",
        None,
        "old capacity.*kubelet",
        ("storageclass/fast", "provisioner", "nfs.csi.k8s.io"),
    ),
    Case(resizer.MODIFIED, modifying, ATTRIBUTES, "gold", "silver", "attributes of the VolumeAttributesClass gold"),
    Case(resizer.CLASS_MISSING, modifying, ATTRIBUTES, "silver", "gold", "silver does not exist"),
    Case(
        expand.NO_RESIZER,
        growing_with,
        "spec.csi.driver",
        None,
        DISK,
        "old capacity.*no CSI driver",
        ("storageclass/fast", "provisioner", "hostpath.csi.k8s.io"),
    ),
    Case(
        attachdetach.NEEDED,
        used_on,
        "spec.nodeName",
        "worker-1",
        "nowhere",
        "creates VolumeAttachment.*Pod app is assigned to worker-1",
    ),
    Case(
        attachdetach.ATTACHED_ELSEWHERE,
        shared,
        "spec.accessModes",
        ONCE,
        MANY,
        "to worker-2 for Pod second.*still attached to worker-1",
    ),
    Case(
        attachdetach.NOT_ATTACHED,
        attached_by,
        "spec.attacher",
        "disks.example.com",
        DISK,
        "cannot get the volume disk attached",
        ("persistentvolume/disk", "spec.csi.driver", "hostpath.csi.k8s.io"),
    ),
    Case(
        attachdetach.UNNEEDED,
        leaving,
        "spec.nodeName",
        "worker-1",
        "nowhere",
        "deletes VolumeAttachment.*no Pod on worker-1",
        ("pod/app", "spec.nodeName", "nowhere"),
    ),
    Case(
        attachdetach.STILL_MOUNTED,
        stranded_briefly,
        "spec.nodeName",
        "worker-1",
        "worker-2",
        "does not detach.*6m",
        ("pod/app", "spec.nodeName", "worker-2"),
    ),
    Case(
        attachdetach.OUT_OF_SERVICE,
        stranded_out_of_service,
        "spec.nodeName",
        "worker-1",
        "worker-2",
        "deletes VolumeAttachment.*out-of-service",
        ("pod/app", "spec.nodeName", "worker-2"),
    ),
    Case(
        attachdetach.UNMOUNT_OVERDUE,
        stranded_for_long,
        "spec.nodeName",
        "worker-1",
        "worker-2",
        "deletes VolumeAttachment.*within 6m",
        ("pod/app", "spec.nodeName", "worker-2"),
    ),
    Case(
        ephemeral.NEEDED,
        with_ephemeral,
        "spec.volumes[0].name",
        "files",
        None,
        "creates PersistentVolumeClaim app-files",
        ("pod/app", "spec.volumes[0]", {"name": "files", "emptyDir": {}}),
    ),
    Case(
        filter_rules.FOREIGN_CLAIM,
        lambda name: with_ephemeral(name, claim(name="app-files"), node=None),
        "spec.volumes[0].name",
        "files",
        "cache",
        "app-files, which was not created for this Pod",
        ("pod/app", "spec.volumes[0]", {"name": "files", "emptyDir": {}}),
    ),
    Case(
        ephemeral.NAME_TAKEN,
        beside_a_claim,
        "spec.volumes[0].name",
        "files",
        "cache",
        "no claim for Pod app.*app-files already",
        ("pod/app", "spec.volumes[0]", {"name": "files", "emptyDir": {}}),
    ),
]
