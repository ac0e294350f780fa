"""Validation of ClusterTrustBundles, PodCertificateRequests, DeviceTaintRules and StorageVersionMigrations.

Nothing in the lab acts on these kinds, so only their names and main fields are checked. The messages are those of
kube-apiserver v1.34 with the kinds' feature gates on.
"""

from __future__ import annotations

from functools import partial

from k8slab.errors import FieldError
from k8slab.kube.api.certificates_v1 import (
    ClusterTrustBundle,
    ClusterTrustBundleSpec,
    PodCertificateRequest,
    PodCertificateRequestSpec,
)
from k8slab.kube.api.resource_v1 import DeviceTaint, DeviceTaintRule
from k8slab.kube.api.storagemigration_v1 import StorageVersionMigration
from k8slab.kube.rules.validation import names
from k8slab.kube.rules.validation.certificates import signer_name
from k8slab.kube.rules.validation.metadata import Errors, immutable, label_key, object_meta, object_meta_update


def trust_bundle(obj: ClusterTrustBundle, errors: Errors) -> None:
    """Validate a new ClusterTrustBundle."""
    spec = obj.spec or ClusterTrustBundleSpec()
    signer = spec.signerName or ""
    object_meta(obj.metadata, False, partial(_bundle_name, signer), errors)
    if signer:
        signer_name(signer, "spec.signerName", errors)
    _anchors(spec, errors)


def update_trust_bundle(new: ClusterTrustBundle, old: ClusterTrustBundle, errors: Errors) -> None:
    """Validate a ClusterTrustBundle update. The signer is immutable."""
    spec, before = new.spec or ClusterTrustBundleSpec(), old.spec or ClusterTrustBundleSpec()
    object_meta_update(new.metadata, old.metadata, errors)
    immutable(spec.signerName or "", before.signerName or "", "spec.signerName", errors)
    _anchors(spec, errors)


def _bundle_name(signer: str, name: str, prefix: bool) -> names.Messages:
    start = f"{signer.replace('/', ':')}:" if signer else ""
    if not signer and ":" in name:
        return ('ClusterTrustBundle without signer name must not have ":" in its name',)
    if not name.startswith(start):
        return (f"ClusterTrustBundle for signerName {signer} must be named with prefix {start}",)
    return names.subdomain_name(name.removeprefix(start), prefix)


def _anchors(spec: ClusterTrustBundleSpec, errors: Errors) -> None:
    if "-----BEGIN CERTIFICATE-----" not in (spec.trustBundle or ""):
        text = "at least one trust anchor must be provided"
        errors.append(FieldError.invalid("spec.trustBundle", "<value omitted>", text))


def certificate_request(obj: PodCertificateRequest, errors: Errors) -> None:
    """Validate a new PodCertificateRequest."""
    object_meta(obj.metadata, True, names.subdomain_name, errors)
    signer_name((obj.spec or PodCertificateRequestSpec()).signerName or "", "spec.signerName", errors)


def taint_rule(obj: DeviceTaintRule, errors: Errors) -> None:
    """Validate a new DeviceTaintRule."""
    object_meta(obj.metadata, False, names.subdomain_name, errors)
    _taint(obj, errors)


def update_taint_rule(new: DeviceTaintRule, old: DeviceTaintRule, errors: Errors) -> None:
    """Validate a DeviceTaintRule update."""
    object_meta_update(new.metadata, old.metadata, errors)
    _taint(new, errors)


def _taint(obj: DeviceTaintRule, errors: Errors) -> None:
    taint = (obj.spec.taint if obj.spec is not None else None) or DeviceTaint()
    label_key(taint.key, "spec.taint.key", errors)
    if not taint.effect:
        errors.append(FieldError.required("spec.taint.effect"))


def migration(obj: StorageVersionMigration, errors: Errors) -> None:
    """Validate a new StorageVersionMigration."""
    object_meta(obj.metadata, False, names.subdomain_name, errors)
    if obj.spec is None or obj.spec.resource is None or not obj.spec.resource.resource:
        errors.append(FieldError.required("spec.resource.resource", "resource is required"))


def update_metadata(
    new: PodCertificateRequest | StorageVersionMigration,
    old: PodCertificateRequest | StorageVersionMigration,
    errors: Errors,
) -> None:
    """Validate an update of a kind whose spec is immutable."""
    object_meta_update(new.metadata, old.metadata, errors)
    immutable(new.spec, old.spec, "spec", errors)
