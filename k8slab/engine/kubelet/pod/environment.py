"""Environment variables of a container (kubelet_pods.go makeEnvironmentVariables)."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from k8slab.engine.kubelet.pod.etc_files import host_name
from k8slab.errors import ApiError
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.programs.runtime.numbers_text import quoted

_REFERENCE = re.compile(r"\$\$|\$\(([^)]*)\)")
#: One entry of an env file: a blank line, a comment, a name without a value, or a value in single quotes.
_FILE_ENTRY = re.compile(r"[ \t]*(?:#.*|([^=\s#][^=\n]*(?<![ \t]))=(?:[ \t].*|'([^']*)'[ \t]*(?:#.*)?))?\r?(?:\n|\Z)")
_UNREADABLE_FILE = "couldn't parse env file"
#: The variables that the container runtime sets, besides those of the image.
_FROM_RUNTIME = ("HOME", "HOSTNAME", "TERM")


KINDS = {"configmaps": "ConfigMap", "secrets": "Secret"}


class Missing(NamedTuple):
    """A ConfigMap or Secret that does not exist, or lacks `key`. `volume` is the volume that needs it, if one does."""

    kind: str
    name: str
    key: str = ""
    volume: str = ""


class Reference(NamedTuple):
    """A container's use of a ConfigMap or Secret for its environment. `key` is empty if it takes all keys."""

    setting: str
    kind: str
    name: str
    key: str
    is_optional: bool


class ConfigError(Exception):
    """Raised when a container cannot be configured, with the kubelet's message (CreateContainerConfigError)."""

    def __init__(self, message: str, missing: Missing | None = None) -> None:
        super().__init__(message)
        self.missing = missing


class UnknownContainer(ConfigError):
    """Raised when a `resourceFieldRef` names no container of its Pod. `volume` is the volume that has it, if any."""

    def __init__(self, name: str, volume: str = "") -> None:
        prefix = f'MountVolume.SetUp failed for volume "{volume}" : ' if volume else ""
        super().__init__(f"{prefix}container {name} not found")
        self.name, self.volume = name, volume


class Lookup:
    """A cache of one namespace's ConfigMaps and Secrets, fetched on first use."""

    def __init__(self, client: Any, namespace: str) -> None:
        self.client = client
        self.namespace = namespace
        self._found: dict[tuple[str, str], Any] = {}

    def get(self, resource: str, name: str) -> Any:
        """Return the object, or None if it does not exist. Raise ConfigError for other API errors."""
        key = (resource, name)
        if key not in self._found:
            try:
                self._found[key] = self.client.get(resource, name, self.namespace)
            except ApiError as error:
                if error.code != 404:
                    raise ConfigError(error.message) from None
                self._found[key] = None
        return self._found[key]

    def data(self, resource: str, name: str, as_files: bool = False) -> dict[str, str] | None:
        """Return the data of a ConfigMap or the decoded data of a Secret, or None if it does not exist.

        Only volumes (`as_files`) get a ConfigMap's `binaryData`.
        """
        found = self.get(resource, name)
        if found is None:
            return None
        if resource == "configmaps":
            binary = (found.binaryData or {}) if as_files else {}
            return {**(found.data or {}), **{key: _decoded(value) for key, value in binary.items()}}
        return {key: _decoded(value) for key, value in (found.data or {}).items()}


def environment(
    pod: core.Pod,
    container: core.Container,
    lookup: Lookup,
    facts: dict[str, str],
    services: dict[str, str],
    image: dict[str, str] | None = None,
    volumes: dict[str, dict[str, str]] | None = None,
) -> dict[str, str]:
    """Return a container's environment variables. Raise ConfigError if a required source is missing.

    Args:
        pod: the Pod.
        container: one of its containers.
        lookup: reads ConfigMaps and Secrets.
        facts: the downward API values that only the node knows, by field path (`status.podIP`, `spec.nodeName`, ...).
        services: the Service variables, such as `KUBERNETES_SERVICE_HOST`.
        image: the image's variables, including PATH.
        volumes: the files in the Pod's volumes, for variables that come from files.
    """
    found: dict[str, str] = {}
    for source in container.envFrom or ():
        found.update(_from_env_from(source, lookup))
    for variable in container.env or ():
        if variable.valueFrom is not None and variable.valueFrom.fileKeyRef is not None:
            value = _from_file(pod, variable.valueFrom.fileKeyRef, volumes or {})
        else:
            value = _value(pod, container, variable, lookup, facts, {**services, **found})
        if value is not None:
            found[variable.name] = value
    terminal = {"TERM": "xterm"} if container.tty else {}
    first = {**({"PATH": ""} if image else {}), **terminal, "HOSTNAME": host_name(pod)}
    return {**first, **(image or {}), **found, **{name: value for name, value in services.items() if name not in found}}


def from_manifest(container: core.Container, env: dict[str, str], lookup: Lookup) -> dict[str, str]:
    """Return the variables of a container's environment that its `env` and `envFrom` set."""
    names: list[str] = []
    for source in container.envFrom or ():
        with suppress(ConfigError):  # The source can be deleted after the environment is built.
            names.extend(_from_env_from(source, lookup))
    return {name: env[name] for name in (*names, *(each.name for each in container.env or ())) if name in env}


def expandable(container: core.Container, env: dict[str, str], lookup: Lookup, image: Iterable[str]) -> dict[str, str]:
    """Return the variables that `$(NAME)` can refer to in a container's command, args and subPathExprs.

    The kubelet expands these fields, so it knows neither the runtime's variables nor those that `image` names.
    """
    paths = (mount.subPathExpr or "" for mount in container.volumeMounts or ())
    if not any("$(" in text for text in (*(container.command or ()), *(container.args or ()), *paths)):
        return {}
    hidden = {*_FROM_RUNTIME, *image} - from_manifest(container, env, lookup).keys()
    return {name: value for name, value in env.items() if name not in hidden}


def references(container: core.Container) -> Iterator[Reference]:
    """Yield each ConfigMap and Secret that a container's environment reads, with the field that names it."""
    for kind, prefix in (("ConfigMap", "configMap"), ("Secret", "secret")):
        for index, source in enumerate(container.envFrom or ()):
            if found := getattr(source, f"{prefix}Ref"):
                yield Reference(f"envFrom[{index}].{prefix}Ref.name", kind, found.name, "", bool(found.optional))
        for index, variable in enumerate(container.env or ()):
            if found := getattr(variable.valueFrom, f"{prefix}KeyRef", None):
                yield Reference(
                    f"env[{index}].valueFrom.{prefix}KeyRef", kind, found.name, found.key, bool(found.optional)
                )


def expand(text: str, env: dict[str, str]) -> str:
    """Replace `$(NAME)` with its value and `$$` with `$`. Unknown names stay.

    >>> expand("$(A) $$(A) $(B) a$$b", {"A": "1"})
    '1 $(A) $(B) a$b'
    """
    return _REFERENCE.sub(lambda found: "$" if found[0] == "$$" else env.get(found[1], found[0]), text)


def _from_env_from(source: core.EnvFromSource, lookup: Lookup) -> dict[str, str]:
    resource, kind = "configmaps", "configmap"
    reference: Any = source.configMapRef
    if reference is None:
        resource, kind, reference = "secrets", "secret", source.secretRef
    if reference is None:
        return {}
    data = lookup.data(resource, reference.name)
    if data is None:
        if reference.optional:
            return {}
        raise ConfigError(f'{kind} "{reference.name}" not found', Missing(KINDS[resource], reference.name))
    prefix = source.prefix or ""
    return {prefix + key: value for key, value in data.items()}


def _value(
    pod: core.Pod, container: core.Container, variable: core.EnvVar, lookup: Lookup, facts: dict, known: dict[str, str]
) -> str | None:
    source = variable.valueFrom
    if source is None:
        return expand(variable.value or "", known)
    if source.fieldRef is not None:
        return field_value(pod, source.fieldRef.fieldPath, facts)
    if source.resourceFieldRef is not None:
        return resource_value(pod, container, source.resourceFieldRef, facts)
    if source.configMapKeyRef is not None:
        return _keyed("configmaps", "configmap", "ConfigMap", source.configMapKeyRef, lookup)
    if source.secretKeyRef is not None:
        return _keyed("secrets", "secret", "Secret", source.secretKeyRef, lookup)
    return None


def _from_file(pod: core.Pod, reference: core.FileKeySelector, volumes: dict[str, dict[str, str]]) -> str | None:
    """Read a variable from an env file that an init container wrote. An empty value counts as missing."""
    text = volumes.get(reference.volumeName, {}).get(reference.path.strip("/"))
    if text is None and not reference.optional:
        raise ConfigError(_UNREADABLE_FILE)
    value = _file_value(str(text or ""), reference.key)
    if value or reference.optional:
        return value or None
    folder = f"/var/lib/kubelet/pods/{pod.metadata.uid}/volumes/kubernetes.io~empty-dir/{reference.volumeName}"
    raise ConfigError(f'environment variable key "{reference.key}" not found in file "{folder}/{reference.path}"')


def _file_value(text: str, key: str) -> str:
    """Return a key's first value in an env file, or "". Raise ConfigError if an entry up to there is malformed."""
    position = 0
    while position < len(text):
        entry = _FILE_ENTRY.match(text, position)
        if entry is None:
            raise ConfigError(_UNREADABLE_FILE)
        if entry[1] == key:
            return entry[2] or ""
        position = entry.end()
    return ""


def _keyed(resource: str, kind: str, title: str, reference: Any, lookup: Lookup) -> str | None:
    data = lookup.data(resource, reference.name)
    if data is None:
        if reference.optional:
            return None
        raise ConfigError(f'{kind} "{reference.name}" not found', Missing(title, reference.name))
    if reference.key not in data:
        if reference.optional:
            return None
        missing = Missing(title, reference.name, reference.key)
        raise ConfigError(f"couldn't find key {reference.key} in {title} {lookup.namespace}/{reference.name}", missing)
    return data[reference.key]


def field_value(pod: core.Pod, path: str, facts: dict[str, str]) -> str:
    """Return the value of a downward API field."""
    metadata = pod.metadata
    keyed = re.fullmatch(r"metadata\.(labels|annotations)\['(.*)'\]", path)
    if keyed:
        return (getattr(metadata, keyed[1]) or {}).get(keyed[2], "")
    if path in ("metadata.labels", "metadata.annotations"):
        values = dict(getattr(metadata, path.removeprefix("metadata.")) or {})
        # annotations that the kubelet adds
        if path == "metadata.annotations" and "kubernetes.io/config.source" not in values:
            seen = str(metadata.creationTimestamp).replace("Z", ".000000000Z")
            values |= {"kubernetes.io/config.seen": seen, "kubernetes.io/config.source": "api"}
        return "\n".join(f"{key}={quoted(value)}" for key, value in sorted(values.items()))
    simple = {
        "metadata.name": metadata.name,
        "metadata.namespace": metadata.namespace,
        "metadata.uid": metadata.uid,
        "spec.serviceAccountName": pod.spec.serviceAccountName or "",
    }
    return simple.get(path) or facts.get(path, "")


def resource_value(pod: core.Pod, container: core.Container, reference: Any, facts: dict[str, str]) -> str:
    """Return a downward API resource amount, rounded up to the divisor.

    A limit defaults to the Pod's, and then to the node's allocatable. Raise UnknownContainer for a wrong containerName.
    """
    if reference.containerName:
        every = {each.name: each for each in (*(pod.spec.initContainers or ()), *pod.spec.containers)}
        if reference.containerName not in every:
            raise UnknownContainer(reference.containerName)
        container = every[reference.containerName]
    group, _, name = reference.resource.partition(".")
    resources = container.resources
    amounts = (getattr(resources, group) if resources else None) or {}
    amount = amounts.get(name)
    if group == "limits" and not quantity.milli(amount or "0"):
        of_pod = (pod.spec.resources.limits if pod.spec.resources else None) or {}
        amount = of_pod.get(name) or facts.get(f"allocatable.{name}")
    divisor = quantity.milli(reference.divisor or "1") or 1000
    return str(-(-quantity.milli(amount or "0") // divisor))


def _decoded(value: str) -> str:
    try:
        return base64.b64decode(value).decode("utf-8", "surrogateescape")
    except (binascii.Error, ValueError):
        return value
