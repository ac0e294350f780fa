"""The labels of commands and faults on timelines and charts, in the current language."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.base.i18n import N_, _
from k8slab.engine.cluster.faults.wording import fault_label as fault_label

_SUBRESOURCE_VERBS = {"scale": "scale", "eviction": "evict", "exec": "exec in"}
#: The messages that `_label` builds. They are listed so that Babel extracts them.
MESSAGES = (
    N_("create {target}"), N_("update {target}"), N_("patch {target}"), N_("apply {target}"), N_("delete {target}"),
    N_("deletecollection {target}"), N_("get {target}"), N_("scale {target}"), N_("evict {target}"),
    N_("exec in {target}"),
)  # fmt: skip


def request_label(request: Mapping[str, Any], target: str, command: str = "") -> str:
    """Return the label of a journalled API request, such as `scale web`.

    `patch` and `update` do not say what the user did, so the verb of the ``command`` replaces them: `drain worker-1`.
    """
    if command.startswith("kubectl ") and request.get("verb") in ("patch", "update"):
        return _label(command.removeprefix("kubectl "), target)
    return _label(_SUBRESOURCE_VERBS.get(request.get("subresource", ""), request.get("verb", "")), target)


def _label(action: str, target: str) -> str:
    message = action + " {target}"
    return (_(message).format(target=target) if message in MESSAGES else f"{action} {target}").strip()
