"""The files named by the API server's flags, as container paths mounted from the node."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
from typing import Any, ClassVar

from k8slab.engine.cluster.controlplane.flags import flags_of
from k8slab.errors import quote
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import documents
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import convert, encode_json, type_of
from k8slab.kube.api.decoding import DecodeError
from k8slab.kube.apiserver.authentication import COLUMNS, listed
from k8slab.programs.runtime.filesystem import MARK, MAX_LINKS, Attributes

CONFIGURATIONS = tuple(f"apiserver.config.k8s.io/{version}" for version in ("v1", "v1beta1", "v1alpha1"))


class Condition(KubeStruct):
    """A path that allows anonymous requests."""

    GO_TYPE: ClassVar[str] = "v1.AnonymousAuthCondition"
    path: str = ""


class Anonymous(KubeStruct):
    """The settings for anonymous requests."""

    GO_TYPE: ClassVar[str] = "v1.AnonymousAuthConfig"
    enabled: bool = False
    conditions: tuple[Condition, ...] = ()


class AuthenticationConfiguration(KubeStruct):
    """The API server's authentication configuration file. The lab ignores its external JWT issuers."""

    GO_TYPE: ClassVar[str] = "v1.AuthenticationConfiguration"
    apiVersion: str = ""
    kind: str = ""
    jwt: tuple[Any, ...] = ()
    anonymous: Anonymous | None = None


class AuthenticationError(ValueError):
    """An authentication configuration that the API server rejects."""


def on_machine(pod: core.Pod, path: str) -> str:
    """Return the node path of a file in a Pod's first container, or "" if it is not on a hostPath volume."""
    sources = {volume.name: volume.hostPath.path for volume in pod.spec.volumes or () if volume.hostPath is not None}
    for mount in sorted(pod.spec.containers[0].volumeMounts or (), key=_length, reverse=True):
        top = mount.mountPath.rstrip("/")
        if mount.name in sources and (path == top or path.startswith(f"{top}/")):
            return sources[mount.name].rstrip("/") + path[len(top) :]
    return ""


def _length(mount: core.VolumeMount) -> int:
    return len(mount.mountPath)


def resolved(kubelet: Any, pod: core.Pod, path: str) -> str:
    """Return the path in a Pod's first container that a symbolic link points to. Any other path stays as it is."""
    for _ in range(MAX_LINKS):
        place = on_machine(pod, path)
        attributes = kubelet.files.get(place + MARK) if place else None
        if not attributes or not Attributes.parse(attributes).is_link:
            break
        path = posixpath.normpath(posixpath.join(posixpath.dirname(path), kubelet.files.get(place, "")))
    return path


def file_of(kubelet: Any, pod: core.Pod, argv: list[str], flag: str) -> str | None:
    """Return the content of the file that a flag names, or None if the flag is unset or the file is missing."""
    path = on_machine(pod, resolved(kubelet, pod, flags_of(argv).get(flag, "")))
    text: str | None = kubelet.files.get(path) if path else None
    return text


def authentication(text: str, flags: Mapping[str, str]) -> Anonymous | None:
    """Parse an AuthenticationConfiguration, and return its settings for anonymous requests, or None.

    Follows `pkg/kubeapiserver/options/authentication.go`. Raises AuthenticationError.
    """
    if not text:
        raise AuthenticationError("empty config data")
    try:
        data = documents.load(text)
        version, kind = type_of(data)
        if kind != "AuthenticationConfiguration" or version not in CONFIGURATIONS:
            raise AuthenticationError(f'no kind "{kind}" is registered for version "{version}" in scheme')
        anonymous: Anonymous | None = convert(data, AuthenticationConfiguration).anonymous
    except documents.DocumentError as error:
        raise AuthenticationError(error.reason) from None
    except DecodeError as error:
        raise AuthenticationError(str(error)) from None
    if anonymous is not None and "anonymous-auth" in flags:
        why = "flag cannot be set when anonymous field is configured in authentication configuration file"
        raise AuthenticationError(f"anonymous: Forbidden: --anonymous-auth {why}")
    if anonymous is not None and anonymous.conditions and not anonymous.enabled:
        given = encode_json([{"path": each.path} for each in anonymous.conditions]).decode()
        why = "enabled should be set to true when conditions are defined"
        raise AuthenticationError(f"anonymous.conditions: Invalid value: {given}: {why}")
    return anonymous


def complaint(kubelet: Any, pod: core.Pod, argv: list[str]) -> tuple[str, ...]:
    """Return the API server's fatal log lines for an unusable token file or AuthenticationConfiguration."""
    if why := _token_file_error(
        flags_of(argv).get("token-auth-file", ""), file_of(kubelet, pod, argv, "token-auth-file")
    ):
        return (f'"command failed" err={quote(why)}',)
    text = file_of(kubelet, pod, argv, "authentication-config")
    try:
        if text is not None:
            authentication(text, flags_of(argv))
    except AuthenticationError as error:
        return (f'"command failed" err={quote(str(error))}',)
    return ()


def _token_file_error(path: str, tokens: str | None) -> str:
    """Return the error for a missing or malformed token file, or "" if it is valid or not configured."""
    if not path:
        return ""
    if tokens is None:
        return f"open {path}: no such file or directory"
    short = next((len(row) for row in listed(tokens) if len(row) < COLUMNS), 0)
    about = f'token file "{path}" must have at least 3 columns (token, user name, user uid), found {short}'
    return about if short else ""


def open_paths(kubelet: Any, pod: core.Pod, argv: list[str]) -> tuple[str, ...] | None:
    """Return the paths that allow anonymous requests, or None if the authorizer alone decides.

    `--anonymous-auth=false` allows none, and `anonymous` in an AuthenticationConfiguration can list paths. That file
    must already have passed `complaint`.
    """
    flags = flags_of(argv)
    if flags.get("anonymous-auth") == "false":
        return ()
    text = file_of(kubelet, pod, argv, "authentication-config")
    anonymous = None if text is None else authentication(text, flags)
    if anonymous is None:
        return None
    if not anonymous.enabled:
        return ()
    return tuple(each.path for each in anonymous.conditions) or None
