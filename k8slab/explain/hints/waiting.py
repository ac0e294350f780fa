"""Tells the user of a terminal what a silent kubectl command is waiting for, and how to stop it."""

from __future__ import annotations

from typing import Any

from k8slab.base.i18n import N_, _
from k8slab.errors import K8sLabError
from k8slab.explain.hints.commands import hint_line

STOP = N_("k8slab: {waiting} Press Ctrl-C to stop waiting.")
_BY_VERB = {
    "wait": N_("kubectl is waiting until the condition is met."),
    "rollout": N_("kubectl is waiting for the rollout to finish."),
    "scale": N_("kubectl is waiting for the new number of replicas."),
    "drain": N_("kubectl is waiting for the node's Pods to be evicted."),
    "get": N_("kubectl is watching for changes."),
    "events": N_("kubectl is watching for changes."),
    "logs": N_("kubectl is waiting for new log lines."),
    "port-forward": N_("kubectl is waiting for connections."),
    "proxy": N_("kubectl is waiting for connections."),
    **dict.fromkeys(("run", "debug", "attach"), N_("kubectl is waiting for the container.")),
    **dict.fromkeys(("exec", "cp"), N_("kubectl is waiting for the command in the container to finish.")),
}


def waiting_notice(words: list[str], deleted: dict[str, Any] | None, client: Any) -> str:
    """Return a notice that says what a long-running, silent kubectl command is waiting for.

    Args:
        words: The command's arguments.
        deleted: The object whose deletion it waits for, if any.
        client: Reads why the deletion takes long; None if the help policy withholds advice.
    """
    if deleted is None:
        waiting = next((_BY_VERB[word] for word in words if word in _BY_VERB), N_("The command is still running."))
        return _(STOP).format(waiting=_(waiting)) + "\n"
    target = f"{deleted['kind'].lower()}/{deleted['metadata']['name']}"
    notice = _(STOP).format(waiting=_("kubectl is waiting until {object} is gone.").format(object=target)) + "\n"
    try:
        reason = _why_not_gone(deleted, client) if client is not None else ""
    except K8sLabError:
        reason = ""
    return notice + (hint_line(reason) if reason else "")


def _why_not_gone(deleted: dict[str, Any], client: Any) -> str:
    name, namespace = deleted["metadata"]["name"], deleted["metadata"].get("namespace")
    resource = client.scheme.by_kind(deleted["apiVersion"], deleted["kind"])
    current = client.get(resource.group_resource, name, namespace)
    if finalizers := current.metadata.finalizers:
        return _("It stays until its finalizers are removed: {names}.").format(names=", ".join(finalizers))
    if deleted["kind"] == "Namespace":
        return _("A namespace stays until all objects in it are deleted.")
    if deleted["kind"] != "Pod" or not current.spec.nodeName:
        return ""
    force = f"kubectl delete pod {name}{f' -n {namespace}' if namespace != 'default' else ''} --force"
    conditions = client.get("nodes", current.spec.nodeName).status.conditions or ()
    if any(each.type == "Ready" and each.status == "True" for each in conditions):
        return _(
            "Its containers have up to {seconds} seconds to exit. If it takes longer, check the node {node}."
        ).format(seconds=current.metadata.deletionGracePeriodSeconds, node=current.spec.nodeName)
    reason = _("Its node {node} is not ready, so no kubelet can confirm that the Pod has stopped.")
    advice = _("You can leave the Pod, or press Ctrl-C and remove it:")
    return f"{reason.format(node=current.spec.nodeName)}\n{advice}\n  {force}"
