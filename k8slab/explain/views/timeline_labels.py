"""The labels of commands and faults on timelines and charts, in the current language."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.base.i18n import N_, _
from k8slab.engine.cluster.faults.names import describe_fault

_SUBRESOURCE_VERBS = {"scale": "scale", "eviction": "evict", "exec": "exec in"}
#: The messages that `_label` builds. They are listed so that Babel extracts them.
MESSAGES = (
    N_("create {target}"), N_("update {target}"), N_("patch {target}"), N_("apply {target}"), N_("delete {target}"),
    N_("deletecollection {target}"), N_("get {target}"), N_("scale {target}"), N_("evict {target}"),
    N_("exec in {target}"), N_("close port {target}"), N_("crash {target}"), N_("cut link {target}"),
    N_("delete machine {target}"), N_("drop message {target}"), N_("fail cloud {target}"), N_("fail node {target}"),
    N_("fail probe {target}"), N_("fill disk {target}"), N_("heal {target}"), N_("limit cloud {target}"),
    N_("lossy link {target}"), N_("open port {target}"), N_("order runtime {target}"), N_("partition {target}"),
    N_("pass probe {target}"), N_("pause {target}"), N_("recover cloud {target}"), N_("recover node {target}"),
    N_("remove file {target}"), N_("remove manifest {target}"), N_("remove plugin {target}"),
    N_("remove route {target}"), N_("repair disk {target}"), N_("restore etcd {target}"), N_("restore link {target}"),
    N_("restore plugin {target}"), N_("restore route {target}"), N_("resume {target}"), N_("shutdown node {target}"),
    N_("slow disk {target}"), N_("slow link {target}"), N_("start {target}"), N_("start machine {target}"),
    N_("stop {target}"), N_("stop machine {target}"), N_("tell etcd {target}"), N_("time out {target}"),
    N_("wipe disk {target}"), N_("write file {target}"), N_("write manifest {target}"), N_("set attributes {target}"),
    N_("create directory {target}"), N_("remove directory {target}"),
)  # fmt: skip


def request_label(request: Mapping[str, Any], target: str, command: str = "") -> str:
    """Return the label of a journalled API request, such as `scale web`.

    `patch` and `update` do not say what the user did, so the verb of the ``command`` replaces them: `drain worker-1`.
    """
    if command.startswith("kubectl ") and request.get("verb") in ("patch", "update"):
        return _label(command.removeprefix("kubectl "), target)
    return _label(_SUBRESOURCE_VERBS.get(request.get("subresource", ""), request.get("verb", "")), target)


def fault_label(verb: str, targets: list[str]) -> str:
    """Return the label of a journalled fault, such as `fail node worker-1`."""
    return _label(*describe_fault(verb, targets))


def _label(action: str, target: str) -> str:
    message = action + " {target}"
    return (_(message).format(target=target) if message in MESSAGES else f"{action} {target}").strip()
