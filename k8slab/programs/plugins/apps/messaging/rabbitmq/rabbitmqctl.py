"""`rabbitmqctl`, the other RabbitMQ CLI tools, and the commands of `amqp-tools`."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.messaging.rabbitmq.plugins import FILE, change, chosen
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import handed
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]


def command(shell: TerminalContext, argv: Argv) -> int:
    """Run `rabbitmqctl`, `rabbitmq-diagnostics`, `rabbitmq-plugins` or an `amqp-*` command."""
    name = argv[0].rpartition("/")[2]
    if name.startswith("amqp-"):
        return _program(shell, name, list(argv[1:]))
    shell.sleep(SECOND)
    code = handed(shell, "rabbitmq", argv, port=25672)
    if code is None and name == "rabbitmq-plugins" and argv[1:2] != ["list"]:
        return _offline(shell, [word for word in argv[1:] if not word.startswith("-")])
    if code is None:
        node = f"rabbit@{shell.vars.get('HOSTNAME', 'localhost')}"
        shell.complain(f"Error: unable to perform an operation on node '{node}'. Please see diagnostics information "
                       "and suggestions below.")  # fmt: skip
        return 69
    return code


def _offline(shell: Context, words: Argv) -> int:
    """Run `rabbitmq-plugins` without a running server. It edits the file that the server reads at start-up."""
    if not words or words[0] not in ("enable", "disable", "set"):
        return 64
    node = f"rabbit@{shell.vars.get('HOSTNAME', 'localhost')}"
    told = change(words[0], words[1:], chosen(shell.files, shell.image), node, offline=True)
    if told.code:
        shell.complain("\n".join(told.lines))
        return told.code
    shell.write("\n".join(told.lines) + "\n")
    if told.text:
        shell.store(FILE, told.text)
    return 0


def _program(shell: TerminalContext, name: str, words: Argv) -> int:
    """Run a command of `amqp-tools`, which tutorials use to fill and consume queues."""
    options: dict[str, str] = {}
    rest: Argv = []
    while words:
        word = words.pop(0)
        key, sign, value = word.partition("=")
        if word in ("-d", "-p", "--durable", "--persistent", "-A", "--no-ack"):
            continue
        if word.startswith("-") and not rest:
            options[key.lstrip("-")[:1] if len(key) == 2 else key.lstrip("-")] = (
                value if sign else (words.pop(0) if words else "")
            )
        else:
            rest.append(word)
    place = urlsplit(options.get("url") or options.get("u") or "amqp://localhost")
    host, port = place.hostname or "localhost", place.port or 5672
    queue = options.get("q") or options.get("queue") or options.get("r") or options.get("routing-key", "")
    if name == "amqp-consume":
        return _consume(shell, queue, int(options.get("c") or options.get("count") or 0), rest, host, port)
    text = options.get("b") or options.get("body") or (shell.slurp() if name == "amqp-publish" else "")
    verb = ["declare", queue] if name == "amqp-declare-queue" else ["publish", queue, text]
    code = handed(shell, "rabbitmq", [name, *verb], host, port)
    return _lost(shell) if code is None else code


def _lost(shell: Context) -> int:
    shell.complain("opening socket: a socket error occurred")
    return 1


def _consume(shell: TerminalContext, queue: str, count: int, words: Argv, host: str, port: int) -> int:
    done = 0
    while not count or done < count:
        request = HTTPRequest(
            protocol="rabbitmq", body=json.dumps({"argv": ["amqp-consume", "consume", queue]}), host=host, port=port
        )
        answer = Answer(*shell.ask(queries.Exchange(host, port, request)))
        if answer.status != 200:
            return _lost(shell)
        reply = json.loads(answer.body)
        if reply["code"]:
            shell.complain(reply["err"].rstrip("\n"))
            return 1
        if not reply["out"]:
            shell.tick()
            shell.sleep(SECOND)
            continue
        held = shell.inputs[0]
        shell.stdin = json.loads(reply["out"])
        shell.command(words or ["cat"])
        shell.inputs[0], done = held, done + 1
    return 0
