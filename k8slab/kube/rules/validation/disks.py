"""Validation of external volume sources in Pods and PersistentVolumes (`pkg/apis/core/validation`).

CSI drivers have replaced nearly all of these sources, but the API server still validates them.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.errors import FieldError
from k8slab.kube.rules.validation import names
from k8slab.kube.rules.validation.metadata import Errors

Check = Callable[[Any, str, Errors], None]

_INITIATORS = {
    "iqn": re.compile(r"iqn\.\d{4}-\d{2}\.[A-Za-z0-9.-]+:[^,;*&$|\s]+\Z"),
    "eui": re.compile(r"eui.[A-Za-z0-9]{16}\Z"),
    "naa": re.compile(r"naa.[A-Za-z0-9]{32}\Z"),
}
_PAIRS = "must be a host:port pair or multiple pairs separated by commas"
MAX_BYTE = 255
MAX_TENANT = 64
CACHING = ("None", "ReadOnly", "ReadWrite")
AZURE_KINDS = ("Dedicated", "Managed", "Shared")
MANAGED = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
BLOB = "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"
RESERVED = (".kubernetes.io", ".k8s.io")


def _needs(fields: tuple[str, ...], source: Any, path: str, errors: Errors) -> None:
    errors.extend(FieldError.required(f"{path}.{name}") for name in fields if not getattr(source, name))


def _with_partition(field: str, source: Any, path: str, errors: Errors) -> None:
    _needs((field,), source, path, errors)
    if not 0 <= (source.partition or 0) <= MAX_BYTE:
        errors.append(FieldError.invalid(f"{path}.partition", source.partition, names.between(1, MAX_BYTE)))


def _lun(number: int | None, path: str, errors: Errors) -> None:
    if not 0 <= (number or 0) <= MAX_BYTE:
        errors.append(FieldError.invalid(f"{path}.lun", number, names.between(0, MAX_BYTE)))


def nfs(source: Any, path: str, errors: Errors) -> None:
    """Validate an NFS volume source."""
    _needs(("server", "path"), source, path, errors)
    if not (source.path or "").startswith("/"):
        errors.append(FieldError.invalid(f"{path}.path", source.path or "", "must be an absolute path"))


def _iscsi(source: Any, path: str, errors: Errors) -> None:
    _needs(("targetPortal", "iqn"), source, path, errors)
    if source.iqn:
        _initiator(source.iqn, f"{path}.iqn", errors)
    _lun(source.lun, path, errors)
    if (source.chapAuthDiscovery or source.chapAuthSession) and source.secretRef is None:
        errors.append(FieldError.required(f"{path}.secretRef"))
    if source.initiatorName is not None:
        _initiator(source.initiatorName, f"{path}.initiatorname", errors)


def _initiator(name: str, path: str, errors: Errors) -> None:
    pattern = _INITIATORS.get(name[:3])
    if pattern is None:
        errors.append(FieldError.invalid(path, name, "must be valid format starting with iqn, eui, or naa"))
    elif not pattern.search(name):
        errors.append(FieldError.invalid(path, name, "must be valid format"))


def _fibre_channel(source: Any, path: str, errors: Errors) -> None:
    place = f"{path}.targetWWNs"
    if not source.targetWWNs and not source.wwids:
        errors.append(FieldError.required(place, "must specify either targetWWNs or wwids, but not both"))
    if source.targetWWNs and source.wwids:
        text = "targetWWNs and wwids can not be specified simultaneously"
        errors.append(FieldError.invalid(place, list(source.targetWWNs), text))
    if source.targetWWNs and source.lun is None:
        errors.append(FieldError.required(f"{path}.lun", "lun is required if targetWWNs is specified"))
    elif source.targetWWNs:
        _lun(source.lun, path, errors)


def _quobyte(source: Any, path: str, errors: Errors) -> None:
    if not source.registry:
        errors.append(FieldError.required(f"{path}.registry", _PAIRS))
    elif len(source.tenant or "") > MAX_TENANT:
        text = "must be a UUID and may not exceed a length of 64 characters"
        errors.append(FieldError.required(f"{path}.tenant", text))
    else:
        wrong = [pair for pair in source.registry.split(",") if pair.count(":") != 1]
        errors.extend(FieldError.invalid(f"{path}.registry", source.registry, _PAIRS) for _ in wrong)
    _needs(("volume",), source, path, errors)


def _flocker(source: Any, path: str, errors: Errors) -> None:
    if not source.datasetName and not source.datasetUUID:
        errors.append(FieldError.required(path, "one of datasetName and datasetUUID is required"))
    if source.datasetName and source.datasetUUID:
        text = "datasetName and datasetUUID can not be specified simultaneously"
        errors.append(FieldError.invalid(path, "resource", text))
    if "/" in (source.datasetName or ""):
        errors.append(FieldError.invalid(f"{path}.datasetName", source.datasetName, "must not contain '/'"))


def _flex(source: Any, path: str, errors: Errors) -> None:
    _needs(("driver",), source, path, errors)
    for key in source.options or ():
        if f".{key.partition('/')[0].lower()}".endswith(RESERVED):
            text = "kubernetes.io and k8s.io namespaces are reserved"
            errors.append(FieldError.invalid(f"{path}.options[{key}]", key, text))


def _azure_disk(source: Any, path: str, errors: Errors) -> None:
    _needs(("diskName", "diskURI"), source, path, errors)
    uri, kind = source.diskURI or "", source.kind
    if source.cachingMode is not None and source.cachingMode not in CACHING:
        errors.append(FieldError.not_supported(f"{path}.cachingMode", source.cachingMode, CACHING))
    if kind is not None and kind not in AZURE_KINDS:
        errors.append(FieldError.not_supported(f"{path}.kind", kind, AZURE_KINDS))
    if kind == "Managed" and not uri.startswith("/subscriptions/"):
        errors.append(FieldError.not_supported(f"{path}.diskURI", uri, (MANAGED,)))
    if kind not in (None, "Managed") and not uri.startswith("https://"):
        errors.append(FieldError.not_supported(f"{path}.diskURI", uri, (BLOB,)))


def _azure_file(source: Any, path: str, errors: Errors) -> None:
    _needs(("secretName", "shareName"), source, path, errors)
    if getattr(source, "secretNamespace", None) == "":
        errors.append(FieldError.required(f"{path}.secretNamespace"))


def _secret(source: Any, path: str, errors: Errors) -> None:
    """Validate a secretRef, which must include the namespace in a PersistentVolume."""
    secret = source.secretRef
    if secret is not None:
        _needs(
            ("name", "namespace") if hasattr(secret, "namespace") else ("name",), secret, f"{path}.secretRef", errors
        )


def _cinder(source: Any, path: str, errors: Errors) -> None:
    _needs(("volumeID",), source, path, errors)
    _secret(source, path, errors)


def _storage_os(source: Any, path: str, errors: Errors) -> None:
    _needs(("volumeName",), source, path, errors)
    for field in ("volumeName", "volumeNamespace"):
        text = getattr(source, field)
        for message in names.dns_label(text) if text else ():
            errors.append(FieldError.invalid(f"{path}.{field}", text, message))
    _secret(source, path, errors)


def _needing(*fields: str) -> Check:
    return partial(_needs, fields)


DISKS: dict[str, Check] = {
    "gcePersistentDisk": partial(_with_partition, "pdName"),
    "awsElasticBlockStore": partial(_with_partition, "volumeID"),
    "nfs": nfs,
    "iscsi": _iscsi,
    "glusterfs": _needing("endpoints", "path"),
    "flocker": _flocker,
    "rbd": _needing("monitors", "image"),
    "cinder": _cinder,
    "cephfs": _needing("monitors"),
    "quobyte": _quobyte,
    "fc": _fibre_channel,
    "flexVolume": _flex,
    "azureFile": _azure_file,
    "vsphereVolume": _needing("volumePath"),
    "photonPersistentDisk": _needing("pdID"),
    "portworxVolume": _needing("volumeID"),
    "azureDisk": _azure_disk,
    "storageos": _storage_os,
    "scaleIO": _needing("gateway", "system", "volumeName"),
}
"""The validator of each volume source, by field name."""
PLACES = {"gcePersistentDisk": "persistentDisk"}
"""Fields that have a different name in error paths."""
