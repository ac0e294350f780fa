"""Consul: its members, keys and services, the tool `consul`, and the HTTP API."""

from __future__ import annotations

import base64
import json
import re
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from k8slab.programs.plugins.apps.sql.engine import identifier
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import AdminCommand, Ensemble, Failed, handed, neighbours
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site, not_implemented
from k8slab.programs.runtime.origin import Origin, own_address

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
PARTITIONS_SINCE = (1, 11)
"""The first version that has admin partitions."""
INDEX_SINCE = (1, 15)
"""The first version whose `list-peers` shows each server's commit index."""


def kept(site: Site) -> str:
    """Return the path of the key-value store's file."""
    return "/consul/data/keys.json"


def configured(site: Site, origin: Origin) -> dict[str, Any]:
    """Return the agent's settings from its configuration files and command line."""
    found: dict[str, Any] = {}
    for word in ("-config-dir=/consul/config", *origin.argv):
        name, _, place = word.lstrip("-").partition("=")
        if name in ("config-file", "config-dir"):
            paths = sorted(path for path in site.files if path == place or path.startswith(place.rstrip("/") + "/"))
            for path in paths:
                found.update(_read(str(site.files[path])) if path.endswith((".json", ".hcl")) else {})
        elif name in ("datacenter", "node"):
            found[name] = place
    return found


def _read(text: str) -> dict[str, Any]:
    """Parse a JSON configuration file. From other formats, only `name = "value"` lines are read."""
    try:
        data = json.loads(text)
    except ValueError:
        return dict(re.findall(r'^\s*(\w+)\s*=\s*"(.*?)"', text, re.MULTILINE))
    return data if isinstance(data, dict) else {}


def _ensemble(task: AdminCommand) -> Ensemble:
    joins = [word.partition("=")[2] for word in task.origin.argv if word.startswith(("-retry-join=", "-join="))]
    given = configured(task.site, task.origin)
    joins += [name for key in ("retry_join", "start_join") for name in given.get(key, ()) if isinstance(name, str)]
    found = [place for join in joins for place in (_by_label(task, join) if "provider=k8s" in join else [join])]
    return Ensemble(task, "consul", neighbours(task.site, *found), 8300)


def _by_label(task: AdminCommand, join: str) -> list[str]:
    """Return the IP addresses of the Pods that match `provider=k8s label_selector="app=consul"`.

    The ServiceAccount needs permission to list them.
    """
    site, given = task.site, dict(re.findall(r'(\w+)="?([^"\s]+)"?', join))
    if task.request.hops or site.ask is None:
        return []
    folder = "/var/run/secrets/kubernetes.io/serviceaccount"
    namespace = given.get("namespace") or str(site.files.get(f"{folder}/namespace", "default")).strip()
    path = f"/api/v1/namespaces/{namespace}/pods?labelSelector={quote(given.get('label_selector', ''))}"
    token = (("Authorization", f"Bearer {site.files.get(f'{folder}/token', '')}"),)
    host = "kubernetes.default.svc"
    answer = site.ask(queries.Exchange(host, 443, HTTPRequest(path, headers=token, host=host, port=443, tls=True)))
    pods = json.loads(answer.body).get("items", ()) if answer.status == 200 else ()
    return [pod["status"]["podIP"] for pod in pods if pod["status"].get("podIP")]


def _name(site: Site, address: str) -> str:
    """Return the node name of the agent at an IP address."""
    request = HTTPRequest("/v1/agent/self", host=address, port=8500, hops=1)
    answer = site.ask(queries.Exchange(address, 8500, request)) if site.ask is not None else Answer(0)
    return str(json.loads(answer.body)["Config"]["NodeName"]) if answer.status == 200 else address


def _servers(task: AdminCommand, ensemble: Ensemble) -> dict[str, str]:
    """Return the IP addresses of the reachable servers, by name."""
    others = {_name(task.site, each): each for each, copy in ensemble.copies.items() if copy is not None}
    return dict(sorted({task.site.hostname: own_address(task.site.files), **others}.items()))


def _aligned(rows: list[list[str]]) -> list[str]:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ["  ".join(map(str.ljust, row, widths)).rstrip() for row in rows]


def _peers(task: AdminCommand, ensemble: Ensemble, version: str) -> list[str]:
    """Return the output of `consul operator raft list-peers`. The first server is the leader."""
    rows = [["Node", "ID", "Address", "State", "Voter", "RaftProtocol", "Commit Index", "Trails Leader By"]]
    index = str(20 + ensemble.load()["version"])
    for at, (name, address) in enumerate(_servers(task, ensemble).items()):
        role, behind = ("follower", "0 commits") if at else ("leader", "-")
        rows.append([name, identifier(name), f"{address}:8300", role, "true", "3", index, behind])
    older = tuple(map(int, version.split(".")[:2])) < INDEX_SINCE
    return _aligned([row[:6] for row in rows] if older else rows)


def _members(task: AdminCommand, ensemble: Ensemble, version: str) -> list[str]:
    """Return the output of `consul members`."""
    centre, wide = configured(task.site, task.origin).get("datacenter", "dc1"), "-wan" in task.argv
    parted = tuple(map(int, version.split(".")[:2])) >= PARTITIONS_SINCE
    rows = [["Node", "Address", "Status", "Type", "Build", "Protocol", "DC", *["Partition"] * parted, "Segment"]]
    rows.extend(
        [f"{name}.{centre}" if wide else name, f"{address}:{8302 if wide else 8301}", "alive", "server", version, "2",
         centre, *["default"] * parted, "<all>"]
        for name, address in _servers(task, ensemble).items()
    )  # fmt: skip
    return _aligned(rows)


def serve(task: AdminCommand) -> int:
    """Handle a request from the `consul` command."""
    ensemble, words = _ensemble(task), [word for word in task.argv[1:] if not word.startswith("-")]
    data = ensemble.load()
    keys: dict[str, str] = data.setdefault("keys", {})
    version = task.site.env.get("CONSUL_VERSION") or "1.22.1"
    if words[:1] == ["members"]:
        task.say(*_members(task, ensemble, version))
    elif words[:2] == ["operator", "raft"]:
        task.say(*_peers(task, ensemble, version))
    elif words[:2] == ["catalog", "nodes"]:
        rows = [["Node", "ID", "Address", "DC"]]
        centre = configured(task.site, task.origin).get("datacenter", "dc1")
        rows += [[name, identifier(name)[:8], at, centre] for name, at in _servers(task, ensemble).items()]
        task.say(*_aligned(rows))
    elif words[:1] == ["info"]:
        leads = next(iter(_servers(task, ensemble))) == task.site.hostname
        task.say("agent:", "\tcheck_monitors = 0", "\tcheck_ttls = 0", "\tchecks = 0", "\tservices = 0", "build:",
                 f"\tversion = {version}", "consul:", "\tbootstrap = false", "\tknown_datacenters = 1",
                 f"\tleader = {str(leads).lower()}", "\tserver = true", "raft:",
                 f"\tnum_peers = {ensemble.present - 1}", f"\tstate = {'Leader' if leads else 'Follower'}")  # fmt: skip
    elif words[:3] == ["connect", "ca", "get-config"]:
        config = {"IntermediateCertTTL": "8760h", "LeafCertTTL": "72h", "RootCertTTL": "87600h"}
        about = {"Provider": "consul", "Config": config, "State": None, "ForceWithoutCrossSigning": False}
        task.say(json.dumps(about, indent="\t"))
    elif words[:2] == ["catalog", "services"]:
        task.say("consul")
    elif (words[:1] == ["kv"] and len(words) > 2) or words[:2] == ["kv", "get"]:
        _keys(task, keys, words[1], words[2] if len(words) > 2 else "", words[3] if len(words) > 3 else "")
        if words[1] in ("put", "delete"):
            ensemble.save(data)
    else:
        raise Failed("Usage: consul [--version] [--help] <command> [<args>]", 127)
    return 0


def _keys(task: AdminCommand, keys: dict[str, str], verb: str, key: str, value: str) -> None:
    if verb == "put":
        keys[key] = value
        task.say(f"Success! Data written to: {key}")
    elif verb == "delete":
        keys.pop(key, None)
        task.say(f"Success! Deleted key: {key}")
    elif "-recurse" in task.argv:
        task.say(*(f"{name}:{text}" for name, text in sorted(keys.items()) if name.startswith(key)))
    elif key in keys:
        task.say(keys[key])
    else:
        raise Failed(f"Error! No key exists at: {key}")


def web(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Serve the HTTP API: `/v1/status`, `/v1/kv`, `/v1/catalog` and `/v1/agent`."""
    if request.port != 8500:
        return Answer(-3)
    task, json_ = AdminCommand(origin, request._replace(body=""), site), (("Content-Type", "application/json"),)
    centre = configured(site, origin).get("datacenter", "dc1")
    if request.route == "/v1/agent/self":
        own_self = {"Config": {"Datacenter": centre, "NodeName": site.hostname, "Server": True}}
        return Answer(200, json.dumps(own_self, separators=(",", ":")), json_)
    ensemble, own = _ensemble(task), own_address(site.files)
    data = ensemble.load()
    keys: dict[str, str] = data.setdefault("keys", {})
    found: dict[str, Any] = {
        "/v1/status/leader": f"{own}:8300", "/v1/status/peers": [f"{own}:8300"], "/v1/catalog/services": {"consul": []},
        "/v1/catalog/nodes": [{"Node": site.hostname, "Address": own, "Datacenter": centre}],
    }  # fmt: skip
    if request.route.startswith("/v1/kv/"):
        key = request.route.removeprefix("/v1/kv/")
        if request.method == "PUT":
            keys[key] = request.body
            ensemble.save(data)
            return Answer(200, "true\n", files=tuple(task.writes.items()))
        if request.method != "GET" or any(word in request.path.partition("?")[2] for word in ("recurse", "keys")):
            return not_implemented("Consul", request)
        if key not in keys:
            return Answer(404)
        if "raw" in request.path.partition("?")[2]:
            return Answer(200, keys[key])
        value, number = base64.b64encode(keys[key].encode()).decode(), 30 + data["version"]
        made = 30 + list(keys).index(key) + 1
        found[request.route] = [
            {"LockIndex": 0, "Key": key, "Flags": 0, "Value": value, "CreateIndex": made, "ModifyIndex": number}
        ]
    if request.route not in found and request.route.startswith("/v1/"):
        return not_implemented("Consul", request)
    if request.route not in found:
        return Answer(200, "<!DOCTYPE html>\n<html><head><title>Consul by HashiCorp</title></head></html>\n")
    return Answer(200, json.dumps(found[request.route], separators=(",", ":")), json_)


def command(shell: Context, argv: Argv) -> int:
    """Run the `consul` command, such as `consul members` or `consul kv ...`."""
    code = handed(shell, "consul", argv, port=8500)
    if code is None:
        shell.complain('Error retrieving members: Get "http://127.0.0.1:8500/v1/agent/members": dial tcp '
                       '127.0.0.1:8500: '
                       "connect: connection refused")  # fmt: skip
        return 1
    return code
