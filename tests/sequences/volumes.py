"""Claims with a volume that was made by hand, with provisioned volumes, and with a changing default StorageClass."""

from tests.sequences.draft import IMAGE, Draft
from tests.sequences.steps import Kubectl, Manifest, manifest, nested, patch, send

#: The provisioner of the default StorageClass, `standard`.
PROVISIONER = "k8s.io/minikube-hostpath"
IS_DEFAULT = "storageclass.kubernetes.io/is-default-class"
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
CLAIM_TARGET = "persistentvolumeclaim/data"


def static_volumes(draft: Draft) -> None:
    if "persistentvolume/NS-pv" not in draft.made:
        if draft.chance(0.3):
            binding = {"volumeBindingMode": "WaitForFirstConsumer"}
            draft.submit(storage_class("NS-disk", "kubernetes.io/no-provisioner", binding))
        spec = {"storageClassName": "NS-disk", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "2Gi"}}
        draft.submit(manifest("v1", "PersistentVolume", "NS-pv", spec={**spec, "hostPath": {"path": "/data"}}))
    elif CLAIM_TARGET not in draft.made:
        _submit_claim(draft)
    elif draft.chance(0.2):
        draft.delete("persistentvolume/NS-pv")
    else:
        _use_claim(draft)


def provisioned_volumes(draft: Draft) -> None:
    if "storageclass/NS-fast" not in draft.made:
        _submit_class(draft)
    if CLAIM_TARGET not in draft.made:
        _submit_claim(draft)
        if draft.chance(0.5):
            draft.add(send("apply", _reader("data")))
    if draft.chance(0.3):
        draft.add(_resize(draft.pick("4Gi", "5Gi")))
    elif draft.chance(0.75):
        _use_claim(draft)
    else:
        change = draft.pick({"allowVolumeExpansion": True}, {"allowVolumeExpansion": True}, {"reclaimPolicy": "Retain"})
        draft.add(patch("storageclass/NS-fast", change), "delete pv VOLUME --wait=false")


def default_class(draft: Draft) -> None:
    """Change which StorageClass is the default. This concerns all claims in the cluster."""
    if "storageclass/NS-fast" not in draft.made:
        draft.add(f"annotate storageclass standard {IS_DEFAULT}-")
        _submit_class(draft)
    elif draft.chance(0.5):
        name, value = draft.pick("standard", "NS-fast", "NS-fast"), draft.pick("true", "true", "false")
        draft.add(f"annotate storageclass {name} {IS_DEFAULT}={value} --overwrite")
    else:
        claim = manifest("v1", "PersistentVolumeClaim", draft.pick("first", "second", "third"), spec=CLAIM)
        draft.add(send("apply", claim), send("apply", claim), "get pvc")


def storage_class(name: str, provisioner: str, fields: Manifest) -> Manifest:
    return manifest("storage.k8s.io/v1", "StorageClass", name, provisioner=provisioner, **fields)


def _submit_class(draft: Draft) -> None:
    fields = {
        "reclaimPolicy": draft.pick("Delete", "Delete", "Retain"),
        "volumeBindingMode": draft.pick("Immediate", "Immediate", "WaitForFirstConsumer"),
        "allowVolumeExpansion": draft.chance(0.5),
    }
    draft.submit(storage_class("NS-fast", draft.pick(*[PROVISIONER] * 6, "example.com/absent"), fields))


def claim_template(draft: Draft) -> Manifest | None:
    """Return a StatefulSet's claim template, if the sequence is about volumes."""
    is_about_volumes = {static_volumes, provisioned_volumes, default_class} & set(draft.topics)
    if is_about_volumes or (draft.has_kubelets and draft.chance(0.5)):
        return {"metadata": {"name": "data"}, "spec": _claim_spec(draft)}
    return None


def _claim_spec(draft: Draft) -> Manifest:
    spec: Manifest = {
        "accessModes": [draft.pick(*["ReadWriteOnce"] * 4, "ReadWriteMany")],
        "resources": {"requests": {"storage": draft.pick("1Gi", "1Gi", "3Gi")}},
    }
    if static_volumes in draft.topics:
        spec["storageClassName"] = "NS-disk"
    elif provisioned_volumes in draft.topics and draft.chance(0.75):
        spec["storageClassName"] = draft.pick(*["NS-fast"] * 6, "NS-typo", "")
    return spec


def _submit_claim(draft: Draft) -> None:
    draft.submit(manifest("v1", "PersistentVolumeClaim", "data", spec=_claim_spec(draft)))


def _volumes(claim: str) -> list[Manifest]:
    return [{"name": "v", "persistentVolumeClaim": {"claimName": claim}}]


def _reader(claim: str) -> Manifest:
    spec = {"containers": [{"name": "c", "image": IMAGE}], "volumes": _volumes(claim)}
    return manifest("v1", "Pod", "reader", spec=spec)


def _resize(size: str) -> Kubectl:
    return patch("pvc/data", nested("spec.resources.requests.storage", size))


def _use_claim(draft: Draft) -> None:
    claim = draft.pick("data", "data", "data", "dta")
    if draft.chance(0.2):
        draft.delete(CLAIM_TARGET)
        return
    resize = _resize(draft.pick("2Gi", "5Gi", "1Mi"))
    draft.add(
        patch(draft.target, nested(f"{draft.pod_prefix}spec.volumes", _volumes(claim))),
        send("apply", _reader(claim)),
        resize,
        resize,
        patch("pvc/data", {"spec": draft.pick({"storageClassName": "standard"}, {"accessModes": ["ReadOnlyMany"]})}),
        patch("pv/VOLUME", {"spec": {"claimRef": None}}),
        patch("pv/VOLUME", {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}),
        draft.pick("get pvc", "get pv VOLUME", "describe pvc data --show-events=false"),
        "delete pvc --all --wait=false",
    )
