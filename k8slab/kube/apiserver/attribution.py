"""On-demand reconstruction of unrecorded managedFields from an object's write history.

Control plane components write thousands of Pods, and tracking every field would cost more than the writes. The store
keeps every version of an object and the trace records each writer, so the result equals the recorded managedFields as
long as the history exists.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.timestamps import rfc3339
from k8slab.kube.apiserver.accounting import SERVERS_OWN
from k8slab.kube.apiserver.fieldmanager import component
from k8slab.kube.etcd.store import CompactedError, KeyValue
from k8slab.kube.rules.apply import Managers, TypedError, changes, created, update
from k8slab.kube.rules.apply.fieldset import Path
from k8slab.kube.rules.apply.managers import UPDATE, Manager

if TYPE_CHECKING:
    from k8slab.base.sim.causes import Write
    from k8slab.kube.apiserver.interfaces import Surroundings

UNACCOUNTED = ("bind", "delete")
"""Verbs of the writes that the API server makes itself, bypassing field management."""
TOKEN_VOLUME = 'k:{"name":"kube-api-access-'
TOKEN_MOUNT = 'k:{"mountPath":"/var/run/secrets/kubernetes.io/serviceaccount"}'
ADMITTED = {
    "Pod": ("priority", "preemptionPolicy", "tolerations", "serviceAccount", "serviceAccountName"),
    "Service": ("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"),
}
"""Fields under `spec` that admission and allocation fill in after the creator's fields are recorded."""


def attributed(server: Surroundings, obj: Any, key: str) -> Managers:
    """Reconstruct an object's field managers from its history. The result is empty if a writer is unknown."""
    managers = Managers()
    previous = None
    try:
        for version in _versions(server, key, int(obj.metadata.resourceVersion)):
            write = server.trace.write(version.mod_revision)
            if write is None or not write.actor:
                return Managers()
            if write.verb not in UNACCOUNTED:
                _account(server, managers, previous, version, write)
            previous = version.value
    except (CompactedError, TypedError):
        return Managers()
    return managers


def with_attribution(server: Surroundings, obj: Any, key: str) -> Any:
    """Return the object with managedFields added, if they can be reconstructed."""
    if obj.metadata.managedFields is not None:
        return obj
    entries = attributed(server, obj, key).entries()
    return obj if entries is None else obj.replace(metadata=obj.metadata.replace(managedFields=entries))


def _versions(server: Surroundings, key: str, revision: int) -> list[KeyValue]:
    """Return all versions of an object up to a revision, oldest first."""
    found: list[KeyValue] = []
    version = server.store.get(key, revision)
    while version is not None:
        found.append(version)
        if version.mod_revision == version.create_revision:
            break
        version = server.store.get(key, version.mod_revision - 1)
    return found[::-1]


def _account(server: Surroundings, managers: Managers, previous: Any, version: KeyValue, write: Write) -> None:
    obj = version.value
    _, _, subresource = write.verb.partition(" ")
    # A quota's charge stays with the client that caused it: an apply stores these managers, and saved labs must replay.
    writer = (write.actor == "kube-apiserver" and write.sender) or write.actor
    who = Manager(component(writer.partition("/")[0]), UPDATE, obj.apiVersion, subresource)
    time = rfc3339(server.clock.unix_at(write.time))
    if previous is None:
        paths = {path for path in created(obj) - SERVERS_OWN if not _is_servers(obj, path)}
        if paths:
            managers.own(who, paths, obj.apiVersion, time)
        return
    added, removed, modified = (paths - SERVERS_OWN for paths in changes(previous, obj))
    update(managers, who, added, removed, modified, obj.apiVersion, time)


def _is_servers(obj: Any, path: Path) -> bool:
    """Return whether the API server, not the client, set this field of a new object."""
    if path[0] == "f:status":
        return True
    if path[0] != "f:spec" or len(path) < 2:
        return False
    if path[1][2:] in ADMITTED.get(obj.kind, ()):
        return True
    if obj.kind != "Pod":
        return False
    return any(element.startswith((TOKEN_VOLUME, TOKEN_MOUNT)) for element in path) or path in _token_only_lists(obj)


def _token_only_lists(pod: Any) -> set[Path]:
    """Return the paths of a Pod's lists that hold only the service account token's volume or mount."""
    found: set[Path] = set()
    if all(volume.name.startswith("kube-api-access-") for volume in pod.spec.volumes or ()):
        found.add(("f:spec", "f:volumes"))
    for container in pod.spec.containers or ():
        if len(container.volumeMounts or ()) == 1:
            found.add(("f:spec", "f:containers", f'k:{{"name":"{container.name}"}}', "f:volumeMounts"))
    return found
