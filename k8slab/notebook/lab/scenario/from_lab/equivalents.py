"""The steps that repeat a journal entry whose command is unknown, such as a fault or the request of `Lab.patch`."""

from __future__ import annotations

import json
import re
import shlex
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.faults.fault_table import method_of
from k8slab.engine.cluster.faults.wording import fault_label
from k8slab.kube.api import documents
from k8slab.kube.api.request import JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8slab.notebook.lab.network import INTERNET
from k8slab.notebook.lab.recorded_cell import seconds
from k8slab.notebook.lab.scenario.lines import INSTANT, KUBECTL, NODE, STOP_TRAFFIC, TRAFFIC, WAIT
from k8slab.notebook.lab.scenario.script import ScenarioStep
from k8slab.notebook.terminal.host_disk import HOME
from k8slab.notebook.terminal.typed_paths import in_script

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster

_PATCH_TYPES = {MERGE_PATCH: "merge", JSON_PATCH: "json", STRATEGIC_MERGE_PATCH: "strategic"}
_SERVICE_URL = re.compile(r"http://([\w-]+)\.[\w-]+\.svc\.cluster\.local:(\d+)")


def is_text(content: str) -> bool:
    """Return whether a YAML file can hold a text."""
    return re.search("[\0\ud800-\udfff]", content) is None


def lines_for(cluster: Cluster, command: str, node: str = "", needs_node: bool = False) -> list[str]:
    """Return the lines that may run a command on a node, or with "" as a cell does."""
    first = next(iter(cluster.kubelets), "")
    on_node = [f"{NODE} {node or first} {command}"] if first else []
    is_plain = command.startswith(f"{KUBECTL} ") and node in ("", first) and not needs_node
    # A plain line would write its output files to the real disk.
    return [command, f"{INSTANT} {command}", *on_node] if is_plain and not in_script(command).writable else on_node


def name_of(entry: Entry) -> str:
    """Return what to call an input that is left out."""
    data = entry.data
    if entry.kind == "request":
        target = "/".join(filter(None, (data["resource"], entry.name, data.get("subresource"))))
        return _("the API request {request}").format(request=f"{data['verb']} {target}")
    if entry.kind == "fault":
        return fault_label(data["verb"], data["targets"])
    names = {
        "extension": _("your Python code {name}"),
        "image": _("the image {name}"),
        "metric": _("the metric {name}"),
        "stream": _("a request to an application"),
        "traffic": _("a load"),
    }
    return names[entry.kind].format(name=data.get("name", "")).strip() if entry.kind in names else entry.kind


def spellings(cluster: Cluster, entry: Entry) -> list[ScenarioStep]:
    """Return the steps that may repeat an input, the most readable first."""
    data = entry.data
    if entry.kind == "advance":
        return [ScenarioStep(do=(f"{WAIT} 0s",))]
    if entry.kind == "fault":
        return _fault(cluster, data["verb"], data["targets"])
    if entry.kind == "traffic":
        return [ScenarioStep(do=(line,)) for line in _traffic(cluster, entry)]
    if entry.kind == "image" and "program" in data.get("image", ()):
        name = data["name"].removeprefix("docker.io/library/")
        return [ScenarioStep(images={name: data["image"]["program"]})]
    if entry.kind == "request" and (found := _request(entry)):
        command, files = found
        commands = dict.fromkeys((command.replace(" --namespace=default", ""), command))
        return [ScenarioStep(files=files, do=(line,)) for one in commands for line in lines_for(cluster, one)]
    return []


def _fault(cluster: Cluster, verb: str, targets: list[str]) -> list[ScenarioStep]:
    if not all(map(is_text, targets)):
        return []
    if verb == "write_file" and targets[0] == next(iter(cluster.kubelets)) and not targets[1].endswith("/"):
        return [ScenarioStep(files={targets[1].removeprefix(f"{HOME}/"): targets[2]})]
    return [ScenarioStep(do=(shlex.join([method_of(verb), *targets]),))]


def _traffic(cluster: Cluster, entry: Entry) -> list[str]:
    data = entry.data
    if "stop" in data:
        return [f"{STOP_TRAFFIC} {data['stop'] + 1}"]
    schedule = ",".join(f"{seconds(time)}={rate:.15g}" for time, rate in data.get("schedule", ()))
    options = {
        "rps": schedule or f"{data['rate']:.15g}",
        "timeout": seconds(data["timeout"]) if data["timeout"] != SECOND else "",
        "source": _source(cluster, entry),
        "retries": data.get("retries"),
        "connections": data.get("connections"),
    }
    words = [f"{name}={value}" for name, value in options.items() if value]
    service = _SERVICE_URL.fullmatch(data["target"])
    targets = [f"svc/{service[1]}", f"svc/{service[1]}:{service[2]}"] if service else []
    return [
        shlex.join([TRAFFIC, target, *words, *namespace])
        for target in (*targets, data["target"])
        for namespace in ([], [f"namespace={data['namespace']}"])
    ]


def _source(cluster: Cluster, entry: Entry) -> str:
    node, uid = entry.data["node"], entry.data["pod"]
    if uid:
        pods = cluster.snapshot(entry.time).list("pods")
        return next((f"pod/{pod.metadata.name}" for pod in pods if pod.metadata.uid == uid), "")
    return "" if node == next(iter(cluster.cni.stacks)) else f"node/{node}" if node else INTERNET


def _request(entry: Entry) -> tuple[str, dict[str, str]] | None:
    """Return the kubectl command that sends a request, and the file that it reads."""
    data, files = entry.data, {}
    verb, body, options = data["verb"], data.get("body"), data.get("options", {})
    target = ".".join(filter(None, (data["resource"], data.get("group")))).removesuffix(".apps") + f"/{entry.name}"
    flags: dict[str, Any] = {"namespace": data.get("namespace"), "subresource": data.get("subresource")}
    if verb == "delete":
        words = ["delete", target, "--wait=false"]
        grace = options.get("grace_period_seconds")
        words += [] if grace is None else [f"--grace-period={grace}"] if grace else ["--grace-period=0", "--force"]
        flags["cascade"] = (options.get("propagation_policy") or "").lower().replace("background", "")
    elif verb == "patch" and data.get("content_type") in _PATCH_TYPES:
        patch = body if isinstance(body, str) else json.dumps(body, ensure_ascii=False, separators=(",", ":"))
        words = ["patch", target, f"--type={_PATCH_TYPES[data['content_type']]}", "-p", patch]
    elif verb in ("create", "update") and isinstance(body, dict) and (verb == "update" or not flags["subresource"]):
        name = f"{str(body.get('kind', 'object')).lower()}-{entry.name or 'new'}.yaml"
        words, files = ["create" if verb == "create" else "replace", "-f", name], {name: documents.dump(body)}
    else:
        return None
    if verb != "delete":
        flags["field-manager"] = options.get("field_manager") or data.get("user_agent", "").partition("/")[0]
    flags["dry-run"] = options.get("dry_run") and "server"
    return shlex.join([KUBECTL, *words, *(f"--{name}={value}" for name, value in flags.items() if value)]), files
