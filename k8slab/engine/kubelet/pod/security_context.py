"""Security contexts: a container's user, and the kubelet's checks (kuberuntime/security_context_others.go)."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from k8slab.engine.kubelet.pod.environment import ConfigError
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.kube.api.resources import BEST_EFFORT, GUARANTEED, pod_requests, qos_class
from k8slab.programs.containers.images import Image
from k8slab.programs.containers.images.built import account_in
from k8slab.programs.runtime.distribution import files_of
from k8slab.programs.runtime.identity import CAPABILITIES, EVERYTHING, USUAL, Identity, Machine
from k8slab.programs.runtime.packages import commands_of, packages_of
from k8slab.programs.runtime.plugin import User
from k8slab.programs.runtime.users import PEOPLE, listed


class RootError(ConfigError):
    """Raised if a container with runAsNonRoot would or might run as root."""


class RootRequestedError(RootError):
    """Raised if a container with runAsNonRoot has the runAsUser 0."""


class NamedUserError(RootError):
    """Raised if a container with runAsNonRoot has only its image's user name, and no UID."""


class UnknownUser(ConfigError):
    """Raised if a built image lacks the user that its USER names."""


def identity(pod: core.Pod, container: Any, user: str, image: Image | None = None) -> Identity:
    """Return the identity that a container runs as; `user` is the image's USER.

    Raise ConfigError if it violates runAsNonRoot.
    """
    whole, own = pod.spec.securityContext, container.securityContext
    uid = _first(own and own.runAsUser, whole and whole.runAsUser)
    gid = _first(own and own.runAsGroup, whole and whole.runAsGroup)
    if _first(own and own.runAsNonRoot, whole and whole.runAsNonRoot):
        _check(pod, container.name, uid, user)
    name, _, group = user.partition(":")
    named = PEOPLE.get(name)
    own_uid = uid if uid is not None else int(name) if name.isdigit() else named.uid if named else 0
    # A UID that is not in the image's /etc/passwd gets group 0.
    known, circles = _known(own_uid, image, container.image)
    theirs = named.gid if named is not None and uid in (None, named.uid) else known.gid if known else 0
    if image is not None and image.built:
        if (found := account_in(image, user if uid is None else str(uid))) is None:
            raise UnknownUser(f"failed to create containerd container: no users found for USER {user}")
        own_uid, theirs, circles, group = found.uid, found.gid, found.groups[1:], ""
    if whole is not None and whole.supplementalGroupsPolicy == "Strict":
        circles = ()
    own_gid = gid if gid is not None else int(group) if group.isdigit() else theirs
    more = (*(whole.supplementalGroups or () if whole else ()), *((whole.fsGroup,) if whole and whole.fsGroup else ()))
    read_only = bool(own is not None and own.readOnlyRootFilesystem)
    privileged = bool(own is not None and own.privileged)
    mask = EVERYTHING if privileged else capabilities(own.capabilities if own is not None else None)
    who = Identity(own_uid, own_gid, tuple(dict.fromkeys((own_gid, *circles, *more))), read_only, privileged, mask)
    return allotted(who, container.resources, pod.spec.resources)


def allotted(
    who: Identity, resources: core.ResourceRequirements | None, whole: core.ResourceRequirements | None = None
) -> Identity:
    """Return the identity with its cgroup limits set from `resources`, falling back to the Pod-level `whole`."""
    limits, requests = (resources and resources.limits) or {}, (resources and resources.requests) or {}
    limits = {**whole.limits, **limits} if whole is not None and whole.limits else limits
    if not (limits or requests):
        return who
    memory, cpu = (quantity.milli(limits.get(name, 0)) for name in ("memory", "cpu"))
    return who._replace(memory=memory // 1000, cpu=cpu, request=quantity.milli(requests.get("cpu", 0)))


def _known(uid: int, image: Image | None, name: str) -> tuple[User | None, tuple[int, ...]]:
    """Look up a UID's user and groups in an image. Root and placeholder images give no result."""
    if not uid or image is None or not image.shell or image.program.stand_in:
        return None, ()
    packages = packages_of(name, image.packages)
    release = files_of(name, "busybox" in packages, "apk" in packages).get("/etc/os-release", "")
    return listed(uid, commands_of(packages), release)


def machine_of(kubelet: Any) -> Machine:
    """Return the node's CPU, memory and disk as its containers see them."""
    return _machine(kubelet.node.cpu, kubelet.memory_capacity, kubelet.disk.capacity)


@lru_cache(maxsize=64)
def _machine(cpu: str, memory: int, disk: int) -> Machine:
    return Machine(-(-quantity.milli(cpu) // 1000), memory, disk)


def oom_score(pod: core.Pod, container: Any, capacity: int) -> int:
    """Return a container's OOM score adjustment; higher values are killed first (`qos.GetContainerOOMScoreAdjust`).

    `capacity` is the node's memory in bytes.
    """
    if pod.spec.priority == NODE_CRITICAL or (quality := qos_class(pod)) == GUARANTEED:
        return -997
    if quality == BEST_EFFORT:
        return 1000
    requests = (container.resources.requests if container.resources is not None else None) or {}
    wanted = quantity.milli(requests["memory"]) // 1000 if "memory" in requests else 0
    wanted += _spare_memory(pod)
    return min(max(1000 - 1000 * wanted // max(capacity, 1), 3), 999)


def _spare_memory(pod: core.Pod) -> int:
    """Return each container's part of the Pod's own memory request that no container requests."""
    if pod.spec.resources is None:
        return 0
    whole, parts = (pod_requests(pod, overhead=False, pod_level=level).get("memory", 0) for level in (True, False))
    return (quantity.value(whole) - quantity.value(parts)) // len(
        (*(pod.spec.initContainers or ()), *pod.spec.containers)
    )


NODE_CRITICAL = 2_000_001_000
"""The priority of system-node-critical."""


def capabilities(changes: core.Capabilities | None) -> int:
    """Return the capability mask in containerd's order: `ALL` is added and dropped first, then single capabilities.

    A name that starts with `CAP_` has no effect, because containerd adds that prefix itself.
    """
    if changes is None:
        return USUAL
    added, dropped = ([name.upper() for name in names or ()] for names in (changes.add, changes.drop))
    mask = 0 if "ALL" in dropped else EVERYTHING if "ALL" in added else USUAL
    return (mask | _mask(added)) & ~_mask(dropped)


def _mask(names: list[str]) -> int:
    return sum(1 << bit for bit, name in enumerate(CAPABILITIES) if name in names)


def home_of(who: Identity, image: Image, name: str) -> str:
    """Return the user's home directory from the image's /etc/passwd."""
    if image.built and who.uid and (found := account_in(image, str(who.uid))):
        return found.home
    user = image.user.partition(":")[0]
    named = PEOPLE.get("grafana" if user == "472" else user)  # the Grafana image gives its user as a number
    if named is None or named.uid != who.uid:
        named = _known(who.uid, image, name)[0]
    return "/root" if not who.uid else named.home if named is not None else "/"


def _first(own: Any, whole: Any) -> Any:
    return own if own is not None else whole


def _check(pod: core.Pod, name: str, uid: int | None, user: str) -> None:
    metadata = pod.metadata
    where = f'(pod: "{metadata.name}_{metadata.namespace}({metadata.uid})", container: {name})'
    if uid is not None:
        if uid == 0:
            raise RootRequestedError(f"container's runAsUser breaks non-root policy {where}")
        return
    named = user.partition(":")[0]
    if named in ("", "0"):
        raise RootError(f"container has runAsNonRoot and image will run as root {where}")
    if not named.isdigit():
        raise NamedUserError(
            f"container has runAsNonRoot and image has non-numeric user ({named}), "
            f"cannot verify user is non-root {where}"
        )
