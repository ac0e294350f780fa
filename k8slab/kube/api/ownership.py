"""Owner references, which link an object to its controller (apimachinery's `meta/v1/controller_ref.go`)."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.meta_v1 import OwnerReference


def controller_of(obj: Any) -> OwnerReference | None:
    """Return the owner reference of the object's controller, or None."""
    for reference in obj.metadata.ownerReferences or ():
        if reference.controller:
            return reference
    return None


def controller_reference(owner: Any) -> OwnerReference:
    """Return a reference to `owner` with `controller` and `blockOwnerDeletion` set."""
    return owner_reference(owner).replace(controller=True, blockOwnerDeletion=True)


def owner_reference(owner: Any) -> OwnerReference:
    """Return a plain owner reference to `owner`."""
    metadata = owner.metadata
    return OwnerReference(apiVersion=owner.apiVersion, kind=owner.kind, name=metadata.name, uid=metadata.uid)


def is_controlled_by(obj: Any, owner: Any) -> bool:
    """Return whether `owner` is the object's controller, comparing UIDs."""
    reference = controller_of(obj)
    return reference is not None and reference.uid == owner.metadata.uid
