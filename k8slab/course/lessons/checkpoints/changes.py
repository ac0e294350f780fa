"""The descriptions of a learner's changes, such as "failed worker-1". Looking at the cluster has none."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.i18n import N_, _
from k8slab.base.sim.journal import Entry
from k8slab.course.lessons.checkpoints.own_files import is_own_file
from k8slab.engine.cluster.faults.names import is_attribute_change, is_file_record
from k8slab.engine.cluster.faults.wording import fault_label
from k8slab.engine.cluster.sessions import BROWSED, FORWARDED

MAX_NAMED = 4
_CHANGED = N_("changed {target}")
#: The descriptions by a request's subresource or verb, or by a fault's verb.
_VERBS = {
    "create": N_("created {target}"),
    "scale": N_("scaled {target}"),
    "eviction": N_("evicted {target}"),
    "fail_node": N_("failed {target}"),
    "recover_node": N_("recovered {target}"),
    **dict.fromkeys(("delete", "deletecollection", "remove_file", "remove_manifest"), N_("deleted {target}")),
    **dict.fromkeys(("stop", "crash", "pause", "shutdown_node"), N_("stopped {target}")),
    **dict.fromkeys(("start", "resume"), N_("started {target}")),
    **dict.fromkeys(("write_file", "write_manifest"), _CHANGED),
}
_KINDS = {
    "traffic": N_("changed the traffic"),
    "image": N_("changed an image"),
    "metric": N_("changed a metric"),
    "extension": N_("ran a component of your own"),
}
#: The journal does not say what a command in a container did. These programs only read, unless `_WRITES` matches.
_READS = re.compile(
    r"\s*(?:(?:/\S*/)?(?:ba)?sh(?: -c)?\s*)?(?:(?:cat|cd|curl|date|df|dig|du|echo|env|exit|free|getent|grep|head|"
    r"hostname|id|less|ls|nc|netstat|nslookup|ping|printenv|ps|pwd|sleep|ss|stat|tail|top|uname|wc|wget|which|whoami)"
    r"\b.*)?"
)
_WRITES = re.compile(r">(?! */dev/null|&)| -(?:d|X|-data|-post)")


def describe(entry: Entry, scheme: Any) -> str:
    """Describe what a journal entry changes in the cluster, or return "". `scheme` is the API server's."""
    data = entry.data
    if entry.kind == "request":
        return _request(entry, scheme)
    if is_own_file(entry) or is_file_record(entry):
        return ""
    if entry.kind == "fault" and not is_attribute_change(data["verb"], data["targets"]):
        if data["verb"] not in _VERBS:
            return fault_label(data["verb"], data["targets"])
        # A file's targets are its node, its path and its text.
        target = data["targets"][:2][-1]
        # A service that starts or stops has an entry of its own, besides the files with its state.
        return "" if target.startswith("/run/systemd/") else _(_VERBS[data["verb"]]).format(target=target)
    if entry.kind == "stream" and data["action"] == "input":
        return _command(str(data["values"][0]))
    if entry.kind == "stream" and data["action"] in (BROWSED, FORWARDED) and data["values"][1] not in ("GET", "HEAD"):
        return _("sent data to an application")
    return _(_KINDS[entry.kind]) if entry.kind in _KINDS else ""


def summary(changes: list[str]) -> str:
    """Join descriptions into a short list.

    >>> summary(["a", "b", "a", "c", "d", "e", "f"])
    'a, b, c, d and 2 more'
    """
    distinct = list(dict.fromkeys(changes))
    named, count = ", ".join(distinct[:MAX_NAMED]), len(distinct) - MAX_NAMED
    return _("{changes} and {count} more").format(changes=named, count=count) if count > 0 else named


def _request(entry: Entry, scheme: Any) -> str:
    data = entry.data
    resource, subresource = data.get("resource", ""), data.get("subresource", "")
    if subresource == "exec":
        return _command(" ".join((data.get("body") or {}).get("command") or ()))
    is_question = data.get("options", {}).get("dry_run") or (resource.endswith("reviews") and not entry.name)
    if is_question or data["verb"] == "get" or subresource in ("attach", "portforward", "token"):
        return ""
    kind = next((one.kind.lower() for one in scheme.all_resources() if one.plural == resource), resource)
    text = _VERBS.get(subresource or data["verb"], _CHANGED)
    if resource == "nodes" and data.get("body") == {"spec": {"unschedulable": True}}:
        text = N_("cordoned {target}")
    return _(text).format(target=f"{kind}/{entry.name}" if entry.name else resource)


def _command(line: str) -> str:
    only_reads = not _WRITES.search(line) and all(map(_READS.fullmatch, re.split(r"[;|\n]|&&", line)))
    return "" if only_reads else _("ran a command in a container")
