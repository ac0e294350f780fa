"""The configuration files of the ImagePolicyWebhook admission plugin.

`--admission-control-config-file` names an AdmissionConfiguration. That contains or names the plugin's configuration,
which names a kubeconfig with the webhook's address. Follows `apiserver/pkg/admission/config.go` and
`plugin/pkg/admission/imagepolicy`.
"""

from __future__ import annotations

import posixpath
from typing import Any, ClassVar, TypeVar

from k8slab.base.lazy import lazy_imports
from k8slab.engine.cluster.controlplane.apiserver_files import on_machine, resolved
from k8slab.engine.cluster.controlplane.flags import flags_of
from k8slab.errors import quote
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import documents
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import convert
from k8slab.kube.api.decoding import DecodeError
from k8slab.kube.apiserver.admission.imagepolicy import ImagePolicy, ImagePolicyWebhook
from k8slab.programs.kubectl.kubeconfig import parse

with lazy_imports(globals()):
    from k8slab.programs.kubectl import failure

LIMITS = {"retryBackoff": (1, 300_000, "1ms", "5m0s", "ms"), "allowTTL": (1, 1800, "1s", "30m0s", "s"),
          "denyTTL": (1, 1800, "1s", "30m0s", "s")}  # fmt: skip
"""The minimum and maximum of each setting: as numbers, as Go prints them, and their unit."""


class PluginConfiguration(KubeStruct):
    """One plugin's configuration, or the path of the file that contains it."""

    GO_TYPE: ClassVar[str] = "v1.AdmissionPluginConfiguration"
    name: str = ""
    path: str = ""
    configuration: Any = None


class AdmissionConfiguration(KubeStruct):
    """The file that `--admission-control-config-file` names."""

    GO_TYPE: ClassVar[str] = "v1.AdmissionConfiguration"
    plugins: tuple[PluginConfiguration, ...] = ()


class Settings(KubeStruct):
    """The plugin's settings under `imagePolicy`."""

    GO_TYPE: ClassVar[str] = "imagepolicy.imagePolicyWebhookConfig"
    FORMAT: ClassVar[dict[str, str]] = dict.fromkeys(LIMITS, "int64")
    kubeConfigFile: str = ""
    allowTTL: int = 0
    denyTTL: int = 0
    retryBackoff: int = 0
    defaultAllow: bool = False


class OwnPart(KubeStruct):
    """The ImagePolicyWebhook plugin's configuration."""

    GO_TYPE: ClassVar[str] = "imagepolicy.AdmissionConfig"
    imagePolicy: Settings = Settings()


Read = TypeVar("Read", bound=KubeStruct)


class PolicyFileError(ValueError):
    """Raised for configuration files with which the API server cannot start."""


def wanted(kubelet: Any, pod: core.Pod, argv: list[str]) -> ImagePolicy | None:
    """Return the API server's image policy backend, or None if the plugin is off.

    Raise PolicyFileError for invalid files.
    """
    flags = flags_of(argv)
    path, plugin = flags.get("admission-control-config-file", ""), ImagePolicyWebhook.name
    parts = {} if not path else _parts(kubelet, pod, path)
    if plugin not in flags.get("enable-admission-plugins", "").split(","):
        return None
    if plugin not in parts:
        raise _unusable("no config specified")
    settings = _read(parts[plugin], OwnPart).imagePolicy
    for name, (least, most, low, high, unit) in LIMITS.items():
        given = getattr(settings, name) or least
        if given != -1 and not least <= given <= most:
            raise _unusable(f"valid value is between {low} and {high}, got {given}{unit}")
    text = _text(kubelet, pod, settings.kubeConfigFile)
    if text is None:
        raise _unusable(f"stat {settings.kubeConfigFile}: no such file or directory")
    return ImagePolicy(_server(text, settings.kubeConfigFile), settings.defaultAllow)


def complaint(kubelet: Any, pod: core.Pod, argv: list[str]) -> tuple[str, ...]:
    """Return the API server's fatal log line for invalid files, or nothing if they are valid."""
    try:
        wanted(kubelet, pod, argv)
    except PolicyFileError as error:
        return (f'"command failed" err={quote(f"failed to apply admission: {error}")}',)
    return ()


def _unusable(why: str) -> PolicyFileError:
    return PolicyFileError(f'couldn\'t init admission plugin "{ImagePolicyWebhook.name}": {why}')


def _text(kubelet: Any, pod: core.Pod, path: str) -> str | None:
    place = on_machine(pod, resolved(kubelet, pod, path))
    text: str | None = kubelet.files.get(place) if place else None
    return text


def _mapping(text: str) -> dict[str, Any]:
    try:
        data = documents.load(text)
    except documents.DocumentError as error:
        raise PolicyFileError(error.reason) from None
    return data if isinstance(data, dict) else {}


def _read(data: Any, cls: type[Read]) -> Read:
    try:
        found: Read = convert(data if isinstance(data, dict) else {}, cls, False)
    except DecodeError as error:
        raise PolicyFileError(str(error)) from None
    return found


def _parts(kubelet: Any, pod: core.Pod, path: str) -> dict[str, Any]:
    """Return the configuration of each plugin that has one."""
    text = _text(kubelet, pod, path)
    if text is None:
        why = f"open {path}: no such file or directory"
        raise PolicyFileError(
            f'failed to read plugin config: unable to read admission control configuration from "{path}" [{why}]'
        )
    data = _mapping(text)
    if "imagePolicy" in data:  # the legacy format, with only this plugin's configuration
        return {ImagePolicyWebhook.name: data}
    if data.get("kind") != "AdmissionConfiguration":
        kind, version = data.get("kind", ""), data.get("apiVersion", "")
        raise PolicyFileError(
            f'failed to read plugin config: no kind "{kind}" is registered for version "{version}" in scheme '
            '"k8s.io/apiserver/pkg/admission/config.go"'
        )
    found = {}
    for each in _read(data, AdmissionConfiguration).plugins:
        own = each.configuration
        if own is None and each.path:
            own = _file(kubelet, pod, posixpath.join(posixpath.dirname(path), each.path))
        if own is not None:
            found[each.name] = own
    return found


def _file(kubelet: Any, pod: core.Pod, path: str) -> dict[str, Any]:
    text = _text(kubelet, pod, path)
    if text is None:
        raise PolicyFileError(f"couldn't open admission plugin configuration {path}: no such file or directory")
    return _mapping(text)


def _server(text: str, path: str) -> str:
    """Return the server URL of a kubeconfig's current context."""
    try:
        config = parse(text, path)
    except failure.CommandError as error:
        raise _unusable(error.text) from None
    context = config.contexts.get(config.current)
    if context is None:
        missing = (
            f'context "{config.current}" does not exist' if config.current else "no configuration has been provided"
        )
        raise _unusable(f"invalid configuration: {missing}")
    name = str(context.get("cluster") or "")
    if name not in config.clusters:
        raise _unusable(f'invalid configuration: cluster "{name}" does not exist')
    server = str(config.clusters[name].get("server") or "")
    if not server:
        raise _unusable(f'invalid configuration: no server found for cluster "{name}"')
    return server if server.count("/") > 2 else f"{server}/"
