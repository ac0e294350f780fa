"""`rabbitmqadmin`: queues and messages through the HTTP API of RabbitMQ's management plugin."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql.mysql.client import boxed
from k8slab.programs.plugins.commands.network.http_client import basic
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VALUED = {"-u": "user", "--username": "user", "-p": "password", "--password": "password", "-H": "host",
          "--host": "host", "-P": "port", "--port": "port", "-V": "vhost", "--vhost": "vhost", "-f": "format",
          "--format": "format"}  # fmt: skip
GOT = ("routing_key", "exchange", "message_count", "payload", "payload_bytes", "payload_encoding", "redelivered")
COLUMNS = {"exchanges": ("name", "type"), "bindings": ("source", "destination", "routing_key"),
           "connections": ("name",), "channels": ("name",), "consumers": ("queue",),
           "queues": ("name", "messages"), "users": ("name", "tags"), "vhosts": ("name",),
           "nodes": ("name",)}  # fmt: skip


def command(shell: Context, argv: Argv) -> int:
    """Run `rabbitmqadmin`: `declare queue name=hello`, `publish`, `get`, `list`, `delete` or `purge`."""
    options = {"user": "guest", "password": "guest", "host": "localhost", "port": "15672", "vhost": "/"}
    words: Argv = []
    left = list(argv[1:])
    while left:
        word = left.pop(0)
        name, sign, value = word.partition("=")
        if name in VALUED:
            options[VALUED[name]] = value if sign else (left.pop(0) if left else "")
        elif not word.startswith("-"):
            words.append(word)
    given = dict(word.partition("=")[::2] for word in words if "=" in word)
    verb, thing = ([word for word in words if "=" not in word] + ["", ""])[:2]
    shell.sleep(300 * MILLISECOND)
    name = given.get("name") or given.get("queue", "")
    path = f"/api/queues/{quote(options['vhost'], '')}/{quote(name, '')}"
    if verb == "list" and thing in COLUMNS:
        return _request_and_print(shell, options, "GET", f"/api/{thing}", None, COLUMNS[thing])
    if verb == "declare" and thing == "queue" and name:
        return _request_and_print(shell, options, "PUT", path, {}, "queue declared")
    exchange = f"/api/exchanges/{quote(options['vhost'], '')}/{quote(given.get('name', ''), '')}"
    if verb == "declare" and thing == "exchange" and name:
        return _request_and_print(
            shell, options, "PUT", exchange, {"type": given.get("type", "direct")}, "exchange declared"
        )
    if verb == "delete" and thing == "exchange" and name:
        return _request_and_print(shell, options, "DELETE", exchange, None, "exchange deleted")
    if verb == "declare" and thing == "binding" and "source" in given:
        place = f"/api/bindings/{quote(options['vhost'], '')}/e/{given['source']}/q/{given.get('destination', '')}"
        return _request_and_print(
            shell, options, "POST", place, {"routing_key": given.get("routing_key", "")}, "binding declared"
        )
    if verb == "delete" and thing == "queue" and name:
        return _request_and_print(shell, options, "DELETE", path, None, "queue deleted")
    if verb == "get" and name:
        wanted = {"count": given.get("count", 1), "ackmode": given.get("ackmode", "ack_requeue_true")}
        return _request_and_print(shell, options, "POST", f"{path}/get", wanted, GOT)
    if verb == "publish" and "routing_key" in given:
        message = {"routing_key": given["routing_key"], "payload": given.get("payload") or shell.slurp()}
        place = f"/api/exchanges/{quote(options['vhost'], '')}/{given.get('exchange') or 'amq.default'}/publish"
        return _request_and_print(shell, options, "POST", place, message, "Message published")
    shell.complain(not_simulated(f"k8slab: `rabbitmqadmin {' '.join(words)}` is not simulated"))
    return 1


def _request_and_print(shell: Context, options: dict[str, str], method: str, path: str, body: Any, said: Any) -> int:
    """Send an API request, and print a confirmation message or a table of the response."""
    if not options["port"].isdecimal():
        shell.complain("*** Could not connect: [Errno -8] Servname not supported for ai_socktype")
        return 1
    host, port = options["host"], int(options["port"])
    headers = (basic(f"{options['user']}:{options['password']}"),)
    request = HTTPRequest(path, method, headers, json.dumps(body or {}), host=host, port=port)
    answer = Answer(*shell.ask(queries.Exchange(host, port, request)))
    if answer.status <= 0:
        shell.complain("*** Could not connect: [Errno 111] Connection refused")
        return 1
    if answer.status >= 400:
        why = {400: "Bad request", 401: "Access refused"}.get(answer.status, "Not found")
        shell.complain(f"*** {why}: {path}")
        return 1
    if not isinstance(said, str):
        rows = [[_cell(each.get(name, "")) for name in said] for each in json.loads(answer.body)]
        shell.write(boxed({"columns": said, "rows": rows}) if rows else "No items\n")
    elif said.startswith("Message") and not json.loads(answer.body)["routed"]:
        shell.write("Message published but NOT routed\n")
    else:
        shell.write(said + "\n")
    return 0


def _cell(value: Any) -> str:
    return " ".join(value) if isinstance(value, list) else str(value)
