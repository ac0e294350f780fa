"""The configuration that a placeholder's page shows. It is built without reading the value of any Secret."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from contextlib import suppress

from msgspec.structs import replace

from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.environment import ConfigError, Lookup, from_manifest
from k8slab.engine.kubelet.processes.cri import command_line
from k8slab.engine.kubelet.volumes.setup import Files, mounted
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.images import Image
from k8slab.programs.containers.images.variables import variables
from k8slab.programs.containers.placeholder_page import Configuration
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.filesystem import MARK
from k8slab.programs.runtime.mounts import mount_of

MAX_ROWS, MAX_ROW_LENGTH, MAX_FILES, MAX_FILE_LENGTH = 50, 300, 12, 1000
SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
_BINARY = re.compile("[\0\ud800-\udfff]")


class MaskingLookup(Lookup):
    """A `Lookup` that returns a Secret's name in place of each of its values, so that `$(NAME)` reveals none."""

    def data(self, resource: str, name: str, as_files: bool = False) -> dict[str, str] | None:
        """Return the data of a ConfigMap or the masked data of a Secret, or None if it does not exist."""
        found = super().data(resource, name, as_files)
        return found and dict.fromkeys(found, f"<hidden: Secret {name}>") if resource == "secrets" else found


def configuration(
    worker: Worker, spec: core.Container, image: Image, process: Process, environment: Callable[..., dict[str, str]]
) -> Configuration:
    """Return the configuration of a container that starts. `environment` is `Launcher.environment`."""
    lookup = MaskingLookup(worker.kubelet.caches, worker.pod.metadata.namespace or "")
    names = _built_variables(worker, image)
    has_sources = bool(spec.envFrom) or any(each.valueFrom for each in spec.env or ())
    env = {} if has_sources else process.env
    if has_sources:
        with suppress(ConfigError):  # A source can be gone when a saved lab is opened.
            env = environment(worker, spec.replace(env=tuple(map(_without_file, spec.env or ()))), lookup)
    names += from_manifest(spec, env, lookup)
    secrets = [
        f"{name} at {mount.mountPath}"
        for mount in spec.volumeMounts or ()
        for source in _sources(worker.pod, mount)
        if source.secret and (name := source.secret.name)
    ]
    references = worker.kubelet.launcher.references(worker.pod, spec, image, env)
    return Configuration(
        _rows(command_line(spec, image, references) if spec.command or spec.args or image.built else ()),
        _rows([f"{name}={env[name]}" for name in dict.fromkeys(names) if name in env]),
        _rows(secrets),
        _files(worker, spec, process, None),
    )


def refresh(worker: Worker, spec: core.Container, process: Process) -> None:
    """Update the files on a placeholder's page after the kubelet has rewritten the Pod's volumes."""
    if (page := process.page) is not None:
        page.show(replace(page.configuration, files=_files(worker, spec, process, page.configuration.files)))


def _built_variables(worker: Worker, image: Image) -> list[str]:
    """Return the names of the variables that a built image's Dockerfile sets."""
    if image.built is None:
        return []
    base = worker.kubelet.images.registry.original(image.built.base) if image.built.base else None
    inherited = variables(base, image.built.base) if isinstance(base, Image) else {}
    return [name for name, value in image.built.config.env.items() if name != "PATH" and inherited.get(name) != value]


def _without_file(variable: core.EnvVar) -> core.EnvVar:
    """Mask a variable from a file, because an init container may have copied a Secret into that file."""
    file = variable.valueFrom and variable.valueFrom.fileKeyRef
    return core.EnvVar(name=variable.name, value=f"<hidden: file {file.path}>") if file else variable


def _sources(pod: core.Pod, mount: core.VolumeMount) -> Sequence[core.VolumeProjection]:
    """Return the sources of a mount's volume, in the form that a projected volume has."""
    volume = next((each for each in (pod.spec and pod.spec.volumes) or () if each.name == mount.name), core.Volume())
    if volume.secret:
        return [core.VolumeProjection(secret=core.SecretProjection(name=volume.secret.secretName))]
    if volume.configMap:
        return [core.VolumeProjection(configMap=core.ConfigMapProjection(name=volume.configMap.name))]
    return (volume.projected and mount.mountPath != SERVICE_ACCOUNT and volume.projected.sources) or ()


def _files(worker: Worker, spec: core.Container, process: Process, before: Files | None) -> Files:
    """Return the ConfigMap files that a container sees. A subPath mount keeps the files from `before`."""
    found: Files = {}
    for mount, point in zip(spec.volumeMounts or (), process.mounts, strict=False):
        sources, files = _sources(worker.pod, mount), worker.sandbox.volumes.get(mount.name) or {}
        if not any(each.configMap for each in sources):
            continue
        if not all(each.configMap for each in sources):
            public = _config_map_files(worker, sources)
            files = {path: text for path, text in files.items() if path in public and public[path] == text}
        alone = spec.replace(volumeMounts=(mount,))
        files = before if before is not None and mount.subPath else mounted(alone, {mount.name or "": files})
        found |= {path: text for path, text in files.items() if mount_of(process.mounts, path) is point}
    paths = [path for path in found if MARK not in path]
    shown = {_clipped(path, MAX_ROW_LENGTH): _clipped(found[path], MAX_FILE_LENGTH) for path in paths[:MAX_FILES]}
    return shown | ({f"… and {len(paths) - MAX_FILES} more": ""} if paths[MAX_FILES:] else {})


def _config_map_files(worker: Worker, sources: Sequence[core.VolumeProjection]) -> dict[str, str | None]:
    """Return the files that ConfigMaps put into a projected volume, where a Secret can replace any of them."""
    lookup = Lookup(worker.kubelet.caches, worker.pod.metadata.namespace or "")
    found: dict[str, str | None] = {}
    for part in (each.configMap for each in sources if each.configMap):
        with suppress(ConfigError):
            data = lookup.data("configmaps", part.name or "", as_files=True) or {}
            found.update({item.path or "": data.get(item.key or "") for item in part.items} if part.items else data)
    return found


def _rows(rows: Sequence[str]) -> tuple[str, ...]:
    more = [f"… and {len(rows) - MAX_ROWS} more"] if rows[MAX_ROWS:] else []
    return (*(_clipped(row, MAX_ROW_LENGTH) for row in rows[:MAX_ROWS]), *more)


def _clipped(text: str, limit: int) -> str:
    if _BINARY.search(text, 0, limit):
        return "<binary data>"
    ellipsis = "…" if len(text) > limit else ""
    return text[:limit].rstrip("\n") + ellipsis
