"""`crictl inspect`, `inspectp` and `inspecti`: details of containers, Pods and images."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.timestamps import rfc3339_nano
from k8slab.programs.plugins.nodetools.cri import list_commands
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
Options = dict[str, str]
Data = dict[str, Any]
NEVER = "0001-01-01T00:00:00Z"
SANDBOX = "io.kubernetes.cri.podsandbox"
RUNC = "io.containerd.runc.v2"
FIELD = re.compile(r"\{\{-?\s*(json\s+)?((?:\.[\w-]+)+)\s*-?\}\}")
"""A field in a template, such as `{{.info.pid}}`."""


def shown(shell: Context, options: Options, data: Any) -> int:
    """Print inspection data as JSON, as YAML, or through `--template`."""
    form = options.get("-o") or options.get("--output") or "json"
    if form == "yaml":
        import yaml

        shell.write(yaml.safe_dump(json.loads(json.dumps(data))))
    elif form == "go-template":
        shell.write(FIELD.sub(lambda field: _taken(data, field), options.get("--template", "")) + "\n")
    else:
        shell.write(json.dumps(data, indent=2, sort_keys=True) + "\n")
    return 0


def _taken(data: Any, field: re.Match[str]) -> str:
    for name in field[2][1:].split("."):
        data = data.get(name) if isinstance(data, dict) else None
    if field[1] or isinstance(data, bool):
        return json.dumps(data, separators=(",", ":"), sort_keys=True)
    return "<no value>" if data is None else f"[{' '.join(map(str, data))}]" if isinstance(data, list) else str(data)


def inspecting(describe: Callable[[Context, str], Data | None]) -> Callable[[Context, Argv, Options], int]:
    """Return a command that inspects each of its arguments. Several results are printed as a list."""

    def inspect(shell: Context, words: Argv, options: Options) -> int:
        found = []
        for word in words or [""]:
            if (each := describe(shell, word)) is None:
                return 1
            found.append({"status": each["status"]} if {"-q", "--quiet"} & options.keys() else each)
        return shown(shell, options, found[0] if len(found) == 1 else found)

    return inspect


def container(shell: Context, word: str) -> Data | None:
    """Return a container's inspection data, or print an error and return None if it does not exist."""
    found = list_commands.found_container(shell, [word])
    if found is None:
        return None
    given = shell.ask(node_queries.ContainerSpec(found["uid"], found["name"]))
    spec, status = given["spec"], _status(found, given["spec"])
    variables = (each.partition("=") for each in spec["process"].get("env", ()))
    config = {
        **{name: status[name] for name in ("metadata", "image", "labels", "annotations")},
        "envs": [{"key": name, "value": value} for name, _, value in variables],
        "linux": {"security_context": {"privileged": True} if given["privileged"] else {}},
    }
    info = {
        "sandboxID": found["pod_id"], "pid": found["pid"], "removing": False, "snapshotter": "overlayfs",
        "snapshotKey": found["id"], "runtimeType": RUNC, "config": config, "runtimeSpec": spec,
    }  # fmt: skip
    return {"status": status, "info": info}


def _status(found: Data, spec: Data) -> Data:
    state, limits = list_commands.summary(found), spec["linux"]["resources"]
    amounts = {f"cpu{name.title()}": limits["cpu"].get(name, 0) for name in ("period", "quota", "shares")}
    amounts["memoryLimitInBytes"] = limits["memory"].get("limit", 0)
    mounts = [
        {"containerPath": each["destination"], "hostPath": each["source"], "readonly": "ro" in each["options"]}
        for each in spec["mounts"]
        if each["type"] == "bind"
    ]
    folder = f"/var/log/pods/{found['namespace']}_{found['pod']}_{found['uid']}/{found['name']}"
    return {
        **{name: state[name] for name in ("id", "metadata", "state", "labels", "annotations")},
        "createdAt": rfc3339_nano(found["created"]), "startedAt": rfc3339_nano(found["created"]),
        "finishedAt": rfc3339_nano(found["finished"]) if found["finished"] else NEVER,
        "exitCode": found["exit_code"], "reason": found["reason"], "message": found["message"],
        "image": {"image": found["reference"]}, "imageRef": found["digest"], "mounts": mounts,
        "logPath": f"{folder}/{found['attempt']}.log",
        "resources": {"linux": {name: str(amount) for name, amount in amounts.items()}},
    }  # fmt: skip


def pod(shell: Context, word: str) -> Data | None:
    """Return a Pod sandbox's inspection data, or print an error and return None if it does not exist."""
    found = next((each for each in shell.ask(node_queries.Sandboxes()) if word and each["id"].startswith(word)), None)
    if found is None:
        list_commands.fatal(shell, f'getting the status of the pod sandbox \\"{word}\\": not found')
        return None
    network: Data = {"additionalIps": [], "ip": "" if found["is_on_host"] else found["ip"]}
    status = {**list_commands.pod_data(found), "createdAt": rfc3339_nano(found["created"]), "network": network}
    spec = {"hostname": found["name"], "linux": {"namespaces": found["namespaces"]}}
    image = next((each["name"] for each in shell.ask(node_queries.Images()) if "/pause:" in each["name"]), "")
    spec["annotations"] = {"io.kubernetes.cri.container-type": "sandbox", f"{SANDBOX}.image-name": image}
    return {"status": status, "info": {"pid": found["pid"], "image": image, "runtimeType": RUNC, "runtimeSpec": spec}}


def image(shell: Context, word: str) -> Data | None:
    """Return an image's inspection data, or print an error and return None if it does not exist."""
    found = list_commands.known_image(shell, word)
    if found is None:
        list_commands.fatal(shell, f'no such image \\"{word}\\" present')
        return None
    config = {"Cmd": found["cmd"], "Entrypoint": found["entrypoint"], "User": found["user"]}
    spec = {"architecture": "amd64", "os": "linux", "config": {name: value for name, value in config.items() if value}}
    return {"status": list_commands.image_data(found), "info": {"imageSpec": spec}}
