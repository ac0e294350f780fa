"""Volume set-up, and the files that a container finds in its volumes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.engine.kubelet.pod.environment import (
    KINDS,
    ConfigError,
    Lookup,
    Missing,
    UnknownContainer,
    expand,
    field_value,
    resource_value,
)
from k8slab.engine.kubelet.volumes.paths import ITSELF as ITSELF
from k8slab.engine.kubelet.volumes.paths import innermost, mount_path, name_in_volume, sub_path, visible
from k8slab.errors import ApiError
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.kube.api.authentication_v1 import BoundObjectReference, TokenRequest, TokenRequestSpec
from k8slab.kube.api.base import Quantity
from k8slab.kube.api.resources import pod_limits
from k8slab.kube.api.volumes import claim_name, ownership_error
from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.mounts import Mount, is_within

READ_ONLY = ("configMap", "secret", "projected", "downwardAPI")
"""The read-only volume types, whose files come from the API server."""
IN_MEMORY = ("secret", "projected", "downwardAPI")


class MountError(Exception):
    """A volume cannot be set up yet; the text is that of a FailedMount event."""

    def __init__(self, message: str, missing: Missing | None = None) -> None:
        super().__init__(message)
        self.missing = missing


Files = dict[str, str]


def set_up(
    pod: core.Pod, lookup: Lookup, facts: dict[str, str], before: dict[str, Files] | None = None
) -> dict[str, Files]:
    """Return the initial files of each volume that has any. Raises MountError if a source is missing.

    Args:
        pod: the Pod whose volumes to set up.
        lookup: reads ConfigMaps and Secrets, and asks for tokens.
        facts: the downward API values that only the node knows, by field path.
        before: the previous files. Existing tokens are kept, because they renew themselves.
    """
    found: dict[str, Files] = {}
    for volume in pod.spec.volumes or ():
        try:
            found[volume.name] = _files(pod, volume, lookup, facts, (before or {}).get(volume.name) or {})
        except (MountError, ConfigError):
            if is_used(pod, volume):
                raise
    return found


def is_used(pod: core.Pod, volume: core.Volume) -> bool:
    """Return whether a container mounts a volume or uses it as a device. The kubelet ignores all other volumes."""
    spec = pod.spec
    containers: tuple[Any, ...] = (*(spec.initContainers or ()), *spec.containers, *(spec.ephemeralContainers or ()))
    uses = (use for each in containers for use in (*(each.volumeMounts or ()), *(each.volumeDevices or ())))
    return any(use.name == volume.name for use in uses)


def is_followed(volume: core.Volume) -> bool:
    """Return whether a volume's files are refreshed when their source changes."""
    return any(each is not None for each in (volume.configMap, volume.secret, volume.downwardAPI, volume.projected))


def sources(pod: core.Pod) -> Iterator[tuple[str, str, Any]]:
    """Yield the resource, name and volume source of each ConfigMap and Secret that a Pod mounts."""
    for volume in pod.spec.volumes or ():
        if volume.configMap is not None:
            yield "configmaps", volume.configMap.name, volume.configMap
        if volume.secret is not None:
            yield "secrets", volume.secret.secretName, volume.secret
        for source in (volume.projected.sources or ()) if volume.projected is not None else ():
            if source.configMap is not None:
                yield "configmaps", source.configMap.name, source.configMap
            if source.secret is not None:
                yield "secrets", source.secret.name, source.secret


def _files(pod: core.Pod, volume: core.Volume, lookup: Lookup, facts: dict[str, str], before: Files) -> Files:
    name, group = volume.name, _group(pod)
    if volume.configMap is not None:
        config = volume.configMap
        files = _keys(name, "configmaps", "configmap", config.name, config.items, config.optional, lookup)
        return with_modes(files, config.items, config.defaultMode, group)
    if volume.secret is not None:
        secret = volume.secret
        files = _keys(name, "secrets", "secret", secret.secretName, secret.items, secret.optional, lookup)
        return with_modes(files, secret.items, secret.defaultMode, group)
    if volume.downwardAPI is not None:
        items = volume.downwardAPI.items
        return with_modes(_downward(pod, name, items, facts), items, volume.downwardAPI.defaultMode, group)
    if volume.projected is not None:
        return _projected(pod, volume, lookup, facts, before)
    if volume.emptyDir is not None:
        _check_medium(pod, name, volume.emptyDir.medium or "")
    if volume.persistentVolumeClaim is not None:
        _claim(volume, lookup)
    if name := claim_name(pod, volume):
        claim = lookup.get("persistentvolumeclaims", name)
        if claim is not None and (reason := ownership_error(pod, volume, claim)):
            raise MountError(
                f"Unable to attach or mount volumes: unmounted volumes=[{volume.name}]: error processing PVC "
                f"{lookup.namespace}/{name}: {reason}"
            )
        _check_volume_mode(pod, volume, claim)
    return {}


def _check_medium(pod: core.Pod, volume: str, medium: str) -> None:
    """Raise MountError if the kubelet cannot create an emptyDir on a medium. The API server accepts any name."""
    if medium in ("", "Memory"):
        return
    reason = f'unknown storage medium "{medium}"'
    if medium.partition("-")[0] == "HugePages":
        if any(name.startswith("hugepages-") for name in pod_limits(pod)):
            return
        reason = f"medium {medium}: hugePages storage requested, but there is no resource request for huge pages"
    raise MountError(f'MountVolume.SetUp failed for volume "{volume}" : {reason}')


def _check_volume_mode(pod: core.Pod, volume: core.Volume, claim: core.PersistentVolumeClaim | None) -> None:
    """Raise MountError if a container mounts a block volume, or uses a file system as a device."""
    if claim is None:
        return
    mode = claim.spec.volumeMode or "Filesystem"
    wrong_list = "volumeMounts" if mode == "Block" else "volumeDevices"
    for container in (*(pod.spec.initContainers or ()), *pod.spec.containers):
        if any(each.name == volume.name for each in getattr(container, wrong_list) or ()):
            raise MountError(
                f"Unable to attach or mount volumes: unmounted volumes=[{volume.name}]: "
                f"volume {volume.name} has volumeMode {mode}, but is specified in {wrong_list}"
            )


def with_modes(files: Files, items: Any, usual: int | None, group: int = 0) -> Files:
    """Return the files with entries for modes other than 0644. The fsGroup, `group`, may read all files."""
    own = {item.path: item.mode for item in items or () if item.mode is not None}
    if not own and usual in (None, 0o644):
        return dict(files)
    modes = {path: own.get(path, usual) for path in files}
    others = {path: mode | (0o440 if group else 0) for path, mode in modes.items() if mode not in (None, 0o644)}
    return {**files, **{path + MARK: str(Attributes(mode, 0, group)) for path, mode in others.items()}}


def _group(pod: core.Pod) -> int:
    return (pod.spec.securityContext.fsGroup if pod.spec.securityContext else None) or 0


def _keys(volume: str, resource: str, kind: str, name: str, items: Any, optional: bool | None, lookup: Lookup) -> Files:
    data = lookup.data(resource, name, as_files=True)
    if data is None:
        if optional:
            return {}
        missing = Missing(KINDS[resource], name, "", volume)
        raise MountError(f'MountVolume.SetUp failed for volume "{volume}" : {kind} "{name}" not found', missing)
    if not items:
        return data
    files: Files = {}
    for item in items:
        if item.key in data:
            files[item.path] = data[item.key]
        elif not optional:
            raise MountError(
                f'MountVolume.SetUp failed for volume "{volume}" : '
                f"configmap references non-existent config key: {item.key}"
                if kind == "configmap"
                else f'MountVolume.SetUp failed for volume "{volume}" : references non-existent secret key: {item.key}',
                Missing(KINDS[resource], name, item.key, volume),
            )
    return files


def _downward(pod: core.Pod, volume: str, items: Any, facts: dict[str, str]) -> Files:
    files: Files = {}
    for item in items or ():
        if item.fieldRef is not None:
            files[item.path] = field_value(pod, item.fieldRef.fieldPath, facts)
        elif item.resourceFieldRef is not None:
            try:
                files[item.path] = resource_value(pod, pod.spec.containers[0], item.resourceFieldRef, facts)
            except UnknownContainer as error:
                raise UnknownContainer(error.name, volume) from None
    return files


def _projected(pod: core.Pod, volume: core.Volume, lookup: Lookup, facts: dict[str, str], before: Files) -> Files:
    files: Files = {}
    mode, group = volume.projected.defaultMode, _group(pod)
    for source in volume.projected.sources or ():
        part: Any = source.configMap or source.secret or source.downwardAPI
        if source.configMap is not None:
            found = _keys(volume.name, "configmaps", "configmap", part.name, part.items, part.optional, lookup)
        elif source.secret is not None:
            found = _keys(volume.name, "secrets", "secret", part.name, part.items, part.optional, lookup)
        elif source.downwardAPI is not None:
            found = _downward(pod, volume.name, part.items, facts)
        elif wanted := source.serviceAccountToken:
            # Test only for the path, because inspecting a token's content would trigger its signing.
            found = {wanted.path: before[wanted.path] if wanted.path in before else _token(pod, volume, wanted, lookup)}
        else:
            continue
        for path in found:  # A later source replaces a file together with its mode.
            files.pop(path + MARK, None)
        files.update(with_modes(found, part and part.items, mode, group))
        if source.serviceAccountToken is not None and ((user := _user(pod)) is not None or group):
            private = Attributes(0o640 if group else 0o600, user or 0, group)
            files[source.serviceAccountToken.path + MARK] = str(private)
    return files


def _user(pod: core.Pod) -> int | None:
    """Return the runAsUser that all of a Pod's containers have in common, or None. That user owns the Pod's tokens."""
    default = pod.spec.securityContext.runAsUser if pod.spec.securityContext else None
    contexts = [each.securityContext for each in (*(pod.spec.initContainers or ()), *pod.spec.containers)]
    users = {default if each is None or each.runAsUser is None else each.runAsUser for each in contexts}
    return users.pop() if len(users) == 1 else None


def _token(pod: core.Pod, volume: core.Volume, wanted: core.ServiceAccountTokenProjection, lookup: Lookup) -> Any:
    """Return a ServiceAccount token bound to the Pod, which is signed when the file is first read."""
    reference = BoundObjectReference(apiVersion="v1", kind="Pod", name=pod.metadata.name, uid=pod.metadata.uid)
    spec = TokenRequestSpec(
        audiences=(wanted.audience,) if wanted.audience else None,
        expirationSeconds=wanted.expirationSeconds,
        boundObjectRef=reference,
    )
    account = pod.spec.serviceAccountName or "default"
    try:
        return lookup.client.create_token(account, pod.metadata.namespace, TokenRequest(spec=spec), sign_later=True)
    except ApiError as error:
        raise MountError(
            f'MountVolume.SetUp failed for volume "{volume.name}" : failed to fetch token: {error.message}'
        ) from None


def _claim(volume: core.Volume, lookup: Lookup) -> None:
    name = volume.persistentVolumeClaim.claimName
    claim = lookup.get("persistentvolumeclaims", name)
    if claim is None:
        raise MountError(
            f"Unable to attach or mount volumes: unmounted volumes=[{volume.name}]: error processing PVC "
            f'{lookup.namespace}/{name}: failed to fetch PVC from API server: persistentvolumeclaims "{name}" not found'
        )
    if claim.status is None or claim.status.phase != "Bound":
        raise MountError(
            f"Unable to attach or mount volumes: unmounted volumes=[{volume.name}]: error processing PVC "
            f"{lookup.namespace}/{name}: PVC is not bound"
        )


def with_subpaths(container: core.Container, env: dict[str, str]) -> core.Container:
    """Return the container with each `subPathExpr` expanded. Raises ConfigError if a variable has no value."""
    mounts = container.volumeMounts or ()
    if not any(mount.subPathExpr for mount in mounts):
        return container
    named = (name for mount in mounts for name in re.findall(r"(?<!\$)\$\(([^)]*)\)", mount.subPathExpr or ""))
    if missing := sorted({name for name in named if not env.get(name)}):
        raise ConfigError(f"missing value for {', '.join(missing)}")
    filled = (each.replace(subPath=expand(each.subPathExpr, env)) if each.subPathExpr else each for each in mounts)
    return container.replace(volumeMounts=tuple(filled))


def mount_points(pod: core.Pod, container: core.Container, files: dict[str, Files], wall: int = 0) -> tuple[Mount, ...]:
    """Return a container's mount points with their permissions. `wall` is Unix time in microseconds."""
    if not container.volumeMounts:
        return ()
    volumes = {volume.name: volume for volume in pod.spec.volumes or ()}
    single = [mount for mount in container.volumeMounts if sub_path(mount)[1:] in (files.get(mount.name) or {})]
    return tuple(
        _mount_point(pod, volumes.get(mount.name), mount, mount not in single, wall) for mount in container.volumeMounts
    )


def _mount_point(pod: core.Pod, volume: core.Volume | None, mount: core.VolumeMount, whole: bool, wall: int) -> Mount:
    path = mount_path(mount) or "/"
    group = _group(pod)
    source = volume and (volume.persistentVolumeClaim or volume.nfs or volume.csi)
    kept = any(getattr(volume, kind, None) is not None for kind in READ_ONLY)
    memory = any(getattr(volume, kind, None) is not None for kind in IN_MEMORY)
    empty = volume.emptyDir if volume is not None else None
    memory = memory or (empty is not None and empty.medium == "Memory")
    size = _room_in_memory(pod, empty) if memory else 0
    own = volume is None or volume.hostPath is not None or volume.nfs is not None
    return Mount(
        path,
        "tmpfs" if memory else "ext4",
        "tmpfs" if memory else "/dev/sda1",
        bool(mount.readOnly or (source and source.readOnly) or (volume and volume.image)) or kept,
        0 if own else group,
        0o755 if volume is not None and volume.hostPath is not None else 0o2777 if group and not own else 0o777,
        size,
        whole,
        (wall,) if kept and not mount.subPath and not mount.subPathExpr else (),
        storage="" if kept else mount.name,
        root=sub_path(mount),
    )


def _room_in_memory(pod: core.Pod, volume: core.EmptyDirVolumeSource | None) -> int:
    """Return a memory-backed emptyDir's size: the smaller of its limit and the Pod's, or 0 for neither.

    Follows calculateEmptyDirMemorySize (pkg/volume/emptydir).
    """
    limits = (volume and volume.sizeLimit, pod_limit(pod, "memory"))
    return min((quantity.value(each) for each in limits if each), default=0)


def pod_limit(pod: core.Pod, resource: str) -> Quantity | None:
    """Return the limit of a Pod's cgroup. It has one if the Pod itself or each of its containers sets one."""

    def has_limit(owner: core.PodSpec | core.Container) -> bool:
        return resource in ((owner.resources and owner.resources.limits) or {})

    is_limited = has_limit(pod.spec) or all(map(has_limit, (*(pod.spec.initContainers or ()), *pod.spec.containers)))
    return pod_limits(pod)[resource] if is_limited else None


def mounted(container: core.Container, volumes: dict[str, Files]) -> Files:
    """Return the volume files that a container sees, by full path."""
    found: Files = {}
    for mount in container.volumeMounts or ():
        if files := volumes.get(mount.name):
            found.update({path: files[name] for name, path in visible(container, mount, files).items()})
    return found


def written_back(
    container: core.Container, volumes: dict[str, Files], files: Files, points: tuple[Mount, ...] = ()
) -> None:
    """Copy a container's writes into its volumes, for containers that start later. `points` are its mount points."""
    read_only = {point.path for point in points if point.read_only}
    for mount in container.volumeMounts or ():
        root = mount_path(mount)
        if mount.readOnly or root in read_only or mount.name not in volumes:
            continue
        before = volumes[mount.name]
        shown = visible(container, mount, before)
        below = (name_in_volume(mount, path) for path in files if path.startswith(root) and is_within(path, root))
        ours = visible(container, mount, (name for name in below if name is not None))
        others = {name: text for name, text in before.items() if name not in shown or name == ITSELF}
        volumes[mount.name] = others | {name: files[path] for name, path in ours.items() if path in files}


def inside_of(container: core.Container, volume: str, path: str) -> list[str]:
    """Return the paths at which a container sees a file of a volume."""
    mounts = (mount for mount in container.volumeMounts or () if mount.name == volume)
    return [found for mount in mounts for found in visible(container, mount, (path,)).values()]


def shared_paths(
    others: list[core.Container], container: core.Container, path: str, volumes: dict[str, Files], text: str | None
) -> list[tuple[str, str]]:
    """Return each (container, path) at which a written file appears, including through shared volumes.

    The file is also stored in `volumes`, for containers that start later.
    """
    found = [(container.name, path)]
    mount = innermost(container, path)
    if mount is None or mount.readOnly or mount.name not in volumes or (inside := name_in_volume(mount, path)) is None:
        return found
    files = dict(volumes[mount.name])
    if text is None:
        files.pop(inside, None)
    else:
        files[inside] = text
    volumes[mount.name] = files
    for other in others:
        found.extend((other.name, theirs) for theirs in inside_of(other, mount.name, inside))
    return list(dict.fromkeys(found))


def seen_through(
    writer: core.Container, reader: core.Container, writes: list[tuple[int, str, str | None]]
) -> list[tuple[int, str, str | None]]:
    """Map one container's writes to another's paths through shared volumes, as (lab time, path, text)."""
    theirs = {path: same_file(writer, path, reader) for path in {write[1] for write in writes}}
    return [(at, each, text) for at, path, text in writes for each in theirs[path]]


def same_file(container: core.Container, path: str, other: core.Container) -> list[str]:
    """Return the paths at which another container of the Pod sees a container's file."""
    mount = innermost(container, path)
    name = None if mount is None else name_in_volume(mount, path)
    return [] if name is None else inside_of(other, mount.name, name)
