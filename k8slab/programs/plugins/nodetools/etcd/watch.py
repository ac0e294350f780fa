"""`etcdctl watch`: prints changes to keys, and optionally runs a command for each event."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.nodetools.etcd.client import Argv, Client, compact_json, header
from k8slab.programs.plugins.nodetools.etcd.output import header_fields, pair, pair_fields, pair_json
from k8slab.programs.plugins.nodetools.etcd.ranges import meant

CANCELED = "watch was canceled (etcdserver: mvcc: required revision has been compacted)"
INTERRUPTED = 5


def command(client: Client, words: Argv) -> int:
    """Run `watch KEY [END] [-- COMMAND]`, from now or from `--rev`, until it is interrupted."""
    shell, last = client.shell, int(client.options.get("rev", "0")) - 1
    words, run = words[: len(words) - len(client.behind)], client.behind
    if not 1 <= len(words) <= 2:
        shell.complain("Error: bad number of arguments")
        return 128
    while True:
        found = client.ask(client.places[0], "watch", since=last, **meant(words, client.options))
        if found is None:
            return client.told(found)
        if "refused" in found:
            shell.complain(f"{CANCELED}\nError: watch is canceled by the server")
            return INTERRUPTED
        last = found["revision"]
        if events := found.get("events", ()):
            shell.write(_told(client, found, events))
            for event in events if run else ():
                _run(client, run, event)
        client.wait(SECOND)


def _told(client: Client, found: dict[str, Any], events: list[dict[str, Any]]) -> str:
    with_before = "prev-kv" in client.options
    if client.form == "json":
        listed = [{**({"type": 1} if event["type"] == "DELETE" else {}), "kv": pair_json(event["kv"]),
                   **({"prev_kv": pair_json(event["before"])} if with_before and event["before"] else {})}
                  for event in events]  # fmt: skip
        return compact_json({"Header": header(found), "Events": listed, "CompactRevision": 0, "Canceled": False,
                             "Created": False})  # fmt: skip
    text = header_fields(found) if client.form == "fields" else ""
    for event in events:
        before = event["before"] if with_before else None
        if client.form == "fields":
            text += f'"Type" : {event["type"]}\n' + (pair_fields(before, "Prev") if before else "")
            text += pair_fields(event["kv"])
        else:
            text += f"{event['type']}\n" + (pair(client, before, {}) if before else "") + pair(client, event["kv"], {})
    return text


def _run(client: Client, run: Argv, event: dict[str, Any]) -> None:
    """Run the watch's command, with the event in its environment variables."""
    kv = event["kv"]
    client.shell.vars |= {
        "ETCD_WATCH_REVISION": str(kv["mod"]), "ETCD_WATCH_EVENT_TYPE": f'"{event["type"]}"',
        "ETCD_WATCH_KEY": f'"{kv["key"]}"', "ETCD_WATCH_VALUE": f'"{kv["value"]}"'}  # fmt: skip
    client.shell.command(list(run))
