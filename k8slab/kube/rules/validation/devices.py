"""Validation of ResourceClaims (pkg/apis/resource/validation)."""

from __future__ import annotations

from k8slab.errors import FieldError
from k8slab.kube.api.resource_v1 import ResourceClaim
from k8slab.kube.rules.validation import names
from k8slab.kube.rules.validation.metadata import immutable, object_meta

Errors = list[FieldError]


def resource_claim(obj: ResourceClaim, errors: Errors) -> None:
    """Validate a new ResourceClaim."""
    object_meta(obj.metadata, True, names.subdomain_name, errors)


def update_resource_claim(new: ResourceClaim, old: ResourceClaim, errors: Errors) -> None:
    """Validate a ResourceClaim update. The spec is immutable."""
    immutable(new.spec, old.spec, "spec", errors)
