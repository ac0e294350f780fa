"""The RabbitMQ server: the protocol of its tools, and its HTTP API."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import unquote

from k8slab.programs.plugins.apps.messaging.rabbitmq.broker import Broker
from k8slab.programs.plugins.apps.messaging.rabbitmq.node import kept, managed, release
from k8slab.programs.plugins.apps.messaging.rabbitmq.rabbitmqctl import command
from k8slab.programs.runtime.admin_protocol import AdminCommand, Failed
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site, not_implemented
from k8slab.programs.runtime.origin import Origin

__all__ = ["command", "kept", "serve", "web"]


def serve(task: AdminCommand) -> int:
    """Handle a request from a CLI tool."""
    broker = Broker(task)
    name = broker.words[0] if broker.words else ""
    action = getattr(broker, f"do_{name}", None)
    if action is None:
        raise Failed(f"\nCommand '{name}' not found. \n\nUsage\n\nrabbitmqctl [--node <node>] [--quiet] <command>", 64)
    try:
        action(*broker.words[1:]) if action.__code__.co_argcount > 1 or action.__code__.co_flags & 4 else action()
    except TypeError:
        raise Failed(f"Error (argument validation): not enough arguments for '{name}'", 64) from None
    return 0


def web(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Serve the management plugin's HTTP API, which requires a user's password."""
    if request.port == 15692:
        return Answer(200, f'rabbitmq_build_info{{rabbitmq_version="{release(site)}"}} 1\n')
    if request.port != 15672 or not managed(site, origin):
        return Answer(-3)
    if not request.route.startswith("/api"):
        return Answer(200, "<!DOCTYPE html>\n<html>\n<head><title>RabbitMQ Management</title></head>\n</html>\n")
    broker = Broker(AdminCommand(origin, request._replace(body=""), site))
    user, _, password = request.login.partition(":")
    if broker.data["users"].get(user, {}).get("password") != password:
        return Answer(401, '{"error":"not_authorized","reason":"Login failed"}')
    parts = [unquote(part) for part in request.route.removeprefix("/api/").split("/")]
    try:
        asked = json.loads(request.body or "{}") or {}
        int(asked.get("count") or 1)
    except ValueError:
        return Answer(400, '{"error":"bad_request","reason":"not_json"}')
    if request.method == "GET":
        told = _api_resource(broker, parts, user)
        if told is None and parts[0] != "queues":
            return not_implemented("RabbitMQ", request)
        if told is None:
            return Answer(404, '{"error":"Object Not Found","reason":"Not Found"}')
        return Answer(200, json.dumps(told, separators=(",", ":")), (("Content-Type", "application/json"),))
    if parts[0] not in ("queues", "exchanges", "bindings"):
        return not_implemented("RabbitMQ", request)
    status, body = _changed(broker, request.method, parts, asked)
    if status < 300:
        broker.save()
    return Answer(status, body, files=tuple(broker.task.writes.items()))


def _api_resource(broker: Broker, parts: list[str], user: str) -> Any:
    """Return the data for a GET request, or None if the resource does not exist."""
    data, site = broker.data, broker.task.site
    queues = [
        {"name": name, "vhost": "/", "messages": len(items), "durable": True} for name, items in data["queues"].items()
    ]
    if parts[0] == "queues" and len(parts) > 2:
        return next((queue for queue in queues if queue["name"] == parts[2]), None)
    found: dict[str, Any] = {
        "overview": {"rabbitmq_version": release(site), "cluster_name": data.get("name") or broker.node,
        "node": broker.node,
                     "object_totals": {"queues": len(queues), "connections": 0}},
        "queues": queues, "nodes": [{"name": name, "running": True} for name in broker.nodes],
        "healthchecks": {"status": "ok"}, "health": {"status": "ok"},
        "vhosts": [{"name": name} for name in data["vhosts"]],
        "users": [{"name": name, "tags": user["tags"]} for name, user in data["users"].items()], "connections": [],
        "channels": [],
        "whoami": {"name": user, "tags": data["users"][user]["tags"]}, "aliveness-test": {"status": "ok"},
        "consumers": [],
        "exchanges": [{"name": name, "type": kind, "vhost": "/", "durable": True} for name,
        kind in broker.exchanges.items()],
        "bindings": [{"source": source, "destination": target, "routing_key": key} for source, target,
        key in broker.bindings],
    }  # fmt: skip
    return found.get(parts[0])


def _changed(broker: Broker, method: str, parts: list[str], asked: dict[str, Any]) -> tuple[int, str]:
    """Handle a request that changes queues, exchanges or bindings. Return the status and the response body."""
    data, what = broker.data, parts[0]
    if method == "POST" and parts[-1] == "publish":
        routed = broker.routed("" if parts[2] == "amq.default" else parts[2], str(asked.get("routing_key", "")))
        for queue in routed:
            data["queues"][queue].append(asked.get("payload", ""))
        return 200, json.dumps({"routed": bool(routed)})
    if method == "POST" and parts[-1] == "get":
        return _taken(data, parts[2], asked)
    if what == "bindings":
        data.setdefault("bindings", []).append([parts[3], parts[5], asked.get("routing_key", "")])
        return 201, ""
    place = {"queues": data["queues"], "exchanges": data.setdefault("exchanges", {})}.get(what)
    if place is None:
        return 404, '{"error":"Object Not Found","reason":"Not Found"}'
    if method == "PUT":
        place.setdefault(parts[2], [] if what == "queues" else asked.get("type", "direct"))
        return 201, ""
    return (
        (204, "")
        if place.pop(parts[2], None) is not None
        else (404, '{"error":"Object Not Found","reason":"Not Found"}')
    )


def _taken(data: dict[str, Any], queue: str, asked: dict[str, Any]) -> tuple[int, str]:
    """Fetch messages from a queue. Return the status and the response body."""
    held = data["queues"].get(queue)
    if held is None:
        return 404, '{"error":"Object Not Found","reason":"Not Found"}'
    before, found = len(held), held[: int(asked.get("count") or 1)]
    if "requeue_true" not in asked.get("ackmode", ""):
        del held[: len(found)]
    told = [
        {"payload_bytes": len(each.encode()), "redelivered": False, "exchange": "", "routing_key": queue,
         "message_count": before - at, "properties": [], "payload": each, "payload_encoding": "string"}
        for at, each in enumerate(found, 1)
    ]  # fmt: skip
    return 200, json.dumps(told)
