"""Helpers that decide whether a Pod still needs a volume, and the Multi-Attach error message."""

from __future__ import annotations

from collections.abc import Sequence

from k8slab.kube.api.core_v1 import PersistentVolume, Pod
from k8slab.kube.api.podphase import is_terminal


def still_uses(pod: Pod) -> bool:
    """Return whether the Pod may still use its volumes because it has not terminated (IsPodTerminated)."""
    status = pod.status
    if is_terminal(pod):
        return False
    if pod.metadata.deletionTimestamp is None:
        return True
    states = [one.state for one in (status.containerStatuses if status is not None else None) or ()]
    return any(state is not None and state.terminated is None and state.waiting is None for state in states)


def allows_many_nodes(volume: PersistentVolume) -> bool:
    """Return whether the volume may be attached to several nodes at once (IsMultiAttachAllowed)."""
    modes = volume.spec.accessModes or ()
    return not modes or "ReadWriteMany" in modes or "ReadOnlyMany" in modes


def multi_attach_text(name: str, pod: Pod, users: Sequence[Pod]) -> str:
    """Return the Multi-Attach error message, naming any Pods on other nodes that use the volume."""
    own = [user.metadata.name for user in users if user.metadata.namespace == pod.metadata.namespace]
    strangers = len(users) - len(own)
    if not users:
        # i18n: engine
        why = "Volume is already exclusively attached to one node and can't be attached to another"
    elif not strangers:
        # i18n: engine
        why = f"Volume is already used by pod(s) {', '.join(own)}"
    elif not own:
        # i18n: engine
        why = f"Volume is already used by {strangers} pod(s) in different namespaces"
    else:
        # i18n: engine
        why = f"Volume is already used by pod(s) {', '.join(own)} and {strangers} pod(s) in different namespaces"
    return f'Multi-Attach error for volume "{name}" {why}'
