"""The rule for a user who may not write to a `hostPath`, whose owner `fsGroup` does not change."""

from __future__ import annotations

from typing import Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.commands import fix, guess
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.findings import Finding, Fix
from k8slab.explain.analysis.template import Template
from k8slab.explain.analysis.volumes import is_directory_of_node


def unwritable(template: Template, pod: Any, container: Any, mount: Any, error: str) -> Finding | None:
    """Explain a permission error below a mount if its volume is a `hostPath`, directly or through a claim.

    A `local` PersistentVolume does not count, because the kubelet applies `fsGroup` to it.
    """
    path, user = _host_path(template, pod, mount.name), _user(template, pod, container)
    # If root may not change an owner or a mode, it lacks a capability.
    if not path or (user == 0 and "not permitted" in error):
        return None
    cause = _("its user may not write to `{mount}`, which is the `hostPath` `{path}` and keeps its owner on the node")
    detail = _("`fsGroup` does not change the owner or the group of a `hostPath`.")
    text = _("Change the directory's owner with `chown`, on the node or in an init container that runs as root.")
    fixes: list[Fix] = [fix(text)]
    # The node's own directories, such as /var/log, must keep their owner.
    if is_directory_of_node(path):
        fixes = [fix(_("Use a directory that the node does not need, and change its owner with `chown`."))]
    elif user is not None:
        fixes.insert(0, guess(text, _init_container(template, mount, user)))
    place = f"{template.at(container.name)}.volumeMounts"
    cause = cause.format(mount=mount.mountPath, path=path)
    return template.problem(place, cause, "storage", detail, *fixes)


def _host_path(template: Template, pod: Any, name: str) -> str:
    """Return the path on the node of a Pod's volume, or "" if it is no `hostPath`."""
    graph, volume = template.view.graph, next((one for one in pod.spec.volumes or () if one.name == name), None)
    claim = graph.get("PersistentVolumeClaim", template.namespace, field(volume, "persistentVolumeClaim.claimName", ""))
    bound = graph.get("PersistentVolume", "", field(claim, "spec.volumeName", ""))
    return str(field(volume, "hostPath.path") or field(bound, "spec.hostPath.path", ""))


def _user(template: Template, pod: Any, container: Any) -> int | None:
    """Return the ID of a container's user, or None if neither its manifest nor its image gives a number."""
    known = template.view.knowledge(pod, container.name)
    of_image = (known.image.user or "0").partition(":")[0] if known else ""
    for one in (field(container, "securityContext.runAsUser"), field(pod, "spec.securityContext.runAsUser")):
        if one is not None:
            return int(one)
    return int(of_image) if of_image.isdecimal() else None


def _init_container(template: Template, mount: Any, user: int) -> list[str]:
    """Return the commands that add a first init container, which gives a mounted directory to a user."""
    own = {
        "name": f"chown-{mount.name}"[:63].rstrip("-"),
        "image": "busybox:1.37",
        "command": ["chown", str(user), mount.mountPath],
        "securityContext": {"runAsUser": 0, "runAsNonRoot": False},
        "volumeMounts": [mount],
    }
    return template.change({"initContainers": [own, *(template.spec.initContainers or ())]})
