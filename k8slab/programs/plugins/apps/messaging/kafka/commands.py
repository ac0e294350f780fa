"""Kafka: topics with their messages, and the scripts that work with them."""

from __future__ import annotations

import json
import re
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.messaging.kafka.broker import Broker, identity, kept
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import AdminCommand, Failed, handed
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

__all__ = ["command", "kept", "serve"]
Argv = list[str]
LOST = (
    "[{0}] WARN [AdminClient clientId=adminclient-1] Connection to node -1 ({1}/{1}:{2}) could not be established. "
    "Node may not be available. (org.apache.kafka.clients.NetworkClient)"
)
NUMBERS = (
    *("partitions", "partition", "replication-factor", "max-messages", "timeout-ms", "to-offset"),
    *("num-records", "messages", "record-size", "throughput"),
)
"""Options whose argument is a number."""


def serve(task: AdminCommand) -> int:
    """Handle a request from one of Kafka's scripts."""
    broker = Broker(task)
    action = getattr(broker, "do_" + task.argv[0].removeprefix("kafka-").replace("-", "_"), None)
    if action is None:
        raise Failed(not_simulated(f"k8slab: `{task.argv[0]}` is not simulated in Kafka"))
    action()
    return 0


def command(shell: TerminalContext, argv: Argv) -> int:
    """Run `kafka-topics.sh` or another of Kafka's scripts."""
    name = argv[0].rpartition("/")[2].removesuffix(".sh")
    words = [part for word in argv[1:] for part in (word.split("=", 1) if re.match(r"--[\w-]+=", word) else [word])]
    options = {word.lstrip("-"): "" if value.startswith("--") else value for word, value in pairwise([*words, "--"])
               if word.startswith("--")}  # fmt: skip
    properties = dict(
        value.partition("=")[::2] for word, value in pairwise(argv) if re.fullmatch(r"--(\w+-)?property", word)
    )
    shell.sleep(SECOND)
    if wrong := _misread(options):
        shell.complain(wrong)
        return 1
    if name == "kafka-storage":
        return _storage(shell, words)
    if "version" in options:
        shell.write(f"{shell.vars.get('KAFKA_VERSION') or '4.1.1'}\n")
        return 0
    props = re.search(r"bootstrap\.servers=(\S+)", " ".join(words))
    place = (
        (props[1] if props else "")
        or options.get("bootstrap-server")
        or options.get("broker-list")
        or options.get("bootstrap-controller", "")
    )
    if not place:
        shell.complain('Missing required argument "[bootstrap-server]"')
        return 1
    host, _, port = place.partition(",")[0].partition(":")
    server = host, int(port or 9092)
    if name.endswith("-perf-test"):
        return _measured(shell, name, options, server)
    if name == "kafka-console-producer":
        return _write(shell, name, options, server, properties)
    if name == "kafka-console-consumer":
        return _read(shell, name, options, server, properties)
    configs = [value.partition("=")[::2] for word, value in pairwise(words) if word == "--config"]
    return _sent(shell, name, options, server, config=configs)


def _misread(options: dict[str, str]) -> str:
    """Validate the numeric options, and return the error message or "".

    >>> _misread({"partitions": "many"})
    "Cannot parse argument 'many' of option partitions"
    """
    for name in filter(options.__contains__, NUMBERS):
        if not options[name]:
            return f"Option {name} requires an argument"
        if not re.fullmatch(r"-?\d{1,18}" + r"(\.\d+)?" * (name == "throughput"), options[name]):
            return f"Cannot parse argument '{options[name]}' of option {name}"
    return ""


def _storage(shell: Context, words: Argv) -> int:
    """Run `kafka-storage.sh random-uuid` and `format`."""
    if words[:1] == ["random-uuid"]:
        shell.write(identity(f"{shell.wall} {shell.now}") + "\n")
    else:
        shell.write("Formatting metadata directory /tmp/kraft-combined-logs with metadata.version 4.1-IV1.\n")
    return 0


def _measured(shell: Context, name: str, options: dict[str, str], server: tuple[str, int]) -> int:
    """Run `kafka-producer-perf-test.sh`, which reports the throughput of a single broker."""
    count, size = (
        int(options.get("num-records") or options.get("messages") or 1000),
        int(options.get("record-size") or 100),
    )
    wanted = float(options.get("throughput") or -1)
    rate = min(wanted, 50_000.0) if wanted > 0 else 50_000.0
    if code := _sent(
        shell, "kafka-console-producer", options, server, lines=[f"SSXVNJHPDQ{at}" for at in range(min(count, 1000))]
    ):
        return code
    shell.sleep(int(count / rate * SECOND))
    if name.startswith("kafka-producer"):
        shell.write(f"{count} records sent, {rate:.6f} records/sec ({rate * size / 2**20:.2f} MB/sec), 12.50 ms avg "
                    f"latency, "
                    "310.00 ms max latency, 5 ms 50th, 60 ms 95th, 120 ms 99th, 300 ms 99.9th.\n")  # fmt: skip
    return 0


def _sent(shell: Context, name: str, options: dict[str, str], server: tuple[str, int], **more: Any) -> int:
    code = handed(shell, "kafka", [name], *server, options=options, **more)
    if code is None:
        from k8slab.base.sim.timestamps import rfc3339

        now = rfc3339(shell.wall + shell.now)
        shell.complain(LOST.format(f"{now[:10]} {now[11:19]},000", *server))
        shell.sleep(60 * SECOND)
        shell.complain("Timed out waiting for a node assignment. Call: listTopics")
    return 1 if code is None else code


def _write(
    shell: TerminalContext, name: str, options: dict[str, str], server: tuple[str, int], properties: dict[str, str]
) -> int:
    """Send each line of standard input as a message."""
    if not at_terminal(shell):
        lines = shell.slurp().splitlines()
        return _sent(shell, name, options, server, lines=lines, properties=properties)
    while True:
        shell.write(">")
        try:
            line = shell.readline()
        except Interrupted:
            return 130
        if not line:
            return 0
        if code := _sent(shell, name, options, server, lines=[line.rstrip("\n")], properties=properties):
            return code


def _read(
    shell: Context, name: str, options: dict[str, str], server: tuple[str, int], properties: dict[str, str]
) -> int:
    """Print messages as they arrive, until `--max-messages` or `--timeout-ms` is reached."""
    most = int(options.get("max-messages") or 0)
    patience = int(options.get("timeout-ms") or 0) * MILLISECOND
    since, count, last, first = 0 if "from-beginning" in options else -1, 0, shell.now, True
    while not most or count < most:
        more = {"since": since, "first": first, "most": most - count if most else 0}
        body, first = json.dumps({"argv": [name], "options": options, **more}), False
        answer = Answer(
            *shell.ask(
                queries.Exchange(*server, HTTPRequest(protocol="kafka", body=body, host=server[0], port=server[1]))
            )
        )
        if answer.status != 200:
            return _sent(shell, name, options, server, since=0)
        reply = json.loads(json.loads(answer.body)["out"])
        for message in reply["messages"][: (most - count) or None if most else None]:
            key, text = message if isinstance(message, list) else ("null", message)
            between = properties.get("key.separator", "\t")
            shell.write(f"{key}{between}{text}\n" if properties.get("print.key") == "true" else f"{text}\n")
            count, last = count + 1, shell.now
        since = reply["end"]
        if patience and shell.now - last >= patience:
            shell.complain(
                "ERROR Error processing message, terminating consumer process:  "
                "(org.apache.kafka.tools.consumer.ConsoleConsumer)\norg.apache.kafka.common.errors.TimeoutException"
            )
            break
        if not most or count < most:
            shell.tick()
            shell.sleep(SECOND // 2)
    shell.complain(f"Processed a total of {count} messages")
    return 0
