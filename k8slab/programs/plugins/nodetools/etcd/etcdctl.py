"""`etcdctl` and `etcdutl`: clients for the cluster's etcd and for standalone etcd servers."""

from __future__ import annotations

import re
from operator import itemgetter
from string import hexdigits
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.etcd.requests import version
from k8slab.programs.plugins.nodetools.etcd import auth, check, leases, members, snapshot, txn, watch
from k8slab.programs.plugins.nodetools.etcd.client import LATE, Argv, Client, compact_json, header
from k8slab.programs.plugins.nodetools.etcd.flags import FORMS, FlagError
from k8slab.programs.plugins.nodetools.etcd.help_text import GROUPS, command_help
from k8slab.programs.plugins.nodetools.etcd.output import answered, as_fields, as_json
from k8slab.programs.plugins.nodetools.etcd.ranges import complaint, meant
from k8slab.programs.runtime.origin import Origin

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

NO_KEY = "{} command needs one argument as key and an optional argument as range_end"
MOVED = ("snapshot status", "snapshot restore")
"""The commands that `etcdctl` had up to 3.5, and that only `etcdutl` has since."""
SORTED_BY = {"CREATE": "create", "KEY": "key", "MODIFY": "mod", "VALUE": "value", "VERSION": "version"}
TABLES = ("endpoint health", "endpoint status", "endpoint hashkv", "member list", "snapshot status")
"""The commands that support table output."""
PLAIN = ("snapshot save", "snapshot restore", "defrag", "compaction", "lock", "elect")
"""The commands whose output is the same in every format."""


def release_of(shell: Context) -> str:
    """Return the etcd version of the container's image.

    Nodes have 3.5, the last series whose `etcdctl` can restore snapshots.
    """
    if shell.is_machine:
        return "3.5.24"
    origin = Origin(shell.image)
    return version(origin.tag if "etcd" in origin.image.rpartition("/")[2] else "")


def command(shell: JobContext, argv: Argv) -> int:
    """Run `etcdctl` or `etcdutl`."""
    name = argv[0].rpartition("/")[2]
    release = release_of(shell)
    try:
        client = Client(shell, argv)
    except FlagError as error:
        shell.write(command_help(name, argv[1:], release))
        shell.complain(f"Error: {error}")
        return 1
    words, verb = client.words, client.verb
    if "help" in client.options or not (words or verb) or (not verb and words[0] in (*GROUPS, "help")):
        asked = verb.split() or words[words[:1] == ["help"] :]
        shell.write(command_help(name, asked, release))
        return 0
    if verb == "version":
        shell.write(f"{name} version: {release}\nAPI version: {release.rpartition('.')[0]}\n")
        return 0
    if name == "etcdctl" and verb in MOVED:
        if release >= "3.6":
            shell.complain(f'Error: unknown command "{verb.split()[1]}" for "etcdctl snapshot": use `etcdutl {verb}`')
            return 1
        if release >= "3.5":
            shell.complain(f"Deprecated: Use `etcdutl {verb}` instead.\n")
    action = ACTIONS.get(verb)
    if action is None:
        shell.complain(f'Error: unknown command "{words[0]}" for "{name}"\nRun \'{name} --help\' for usage.')
        return 1
    if wrong := _usage_error(client, verb):
        shell.complain(wrong[1])
        return wrong[0]
    code = action(client, words)
    if code == LATE:
        shell.complain("Error: context deadline exceeded")
        return 1
    return code


def _usage_error(client: Client, verb: str) -> tuple[int, str] | None:
    """Return the exit code and message if the command fails before sending a request, or else None."""
    if client.shadowed:
        why = "conflicting environment variable is shadowed by corresponding command-line flag"
        return 1, (
            f'{{"level":"fatal","caller":"flags/flag.go:86","msg":"{why} (either unset environment variable or disable '
            f'flag))","environment-variable":"{client.shadowed}"}}'
        )
    if client.form not in FORMS:
        return 4, "Error: unsupported output format"
    if client.form == "table" and verb not in (*TABLES, *PLAIN):
        return 4, "Error: table not supported as output format"
    if client.form == "protobuf" and verb not in PLAIN:
        return 4, not_simulated("Error: k8slab: protobuf output is not simulated: use -w json")
    lost = client.missing()
    return (5, f"Error: open {lost}: no such file or directory") if lost else None


def _get_usage_error(client: Client, words: Argv) -> tuple[int, str] | None:
    """Validate the arguments of `get`. Return the exit code and message of an error, or None."""
    options = client.options
    if wrong := complaint(words, options, NO_KEY.format("get")):
        return 128, wrong
    if "count-only" in options and client.form != "fields":
        return 128, "--count-only is only for `--write-out=fields`"
    if "print-value-only" in options and client.form != "simple":
        return 128, "print-value-only is only for `--write-out=simple`"
    if options.get("consistency", "l") not in ("l", "s"):
        return 4, f'unknown consistency flag "{options["consistency"]}"'
    if options.get("order", "").upper() not in ("", "ASCEND", "DESCEND"):
        return 4, f"bad sort order {options['order']}"
    if options.get("sort-by", "").upper() not in ("", *SORTED_BY):
        return 4, f"bad sort target {options['sort-by']}"
    return None


def _get(client: Client, words: Argv) -> int:
    if wrong := _get_usage_error(client, words):
        client.shell.complain(f"Error: {wrong[1]}")
        return wrong[0]
    options = client.options
    order, target = options.get("order", "").upper(), options.get("sort-by", "").upper()
    bare, limit = "keys-only" in options or "count-only" in options, int(options.get("limit", "0"))
    found = client.ask(client.places[0], "get", limit=0 if order or target else limit, rev=options.get("rev", "0"),
                       keys=bare, **meant(words, options))  # fmt: skip
    if found is not None and "refused" not in found and (order or target):
        by = SORTED_BY[target or "KEY"]
        found["kvs"] = sorted(found["kvs"], key=itemgetter(by), reverse=order == "DESCEND")[: limit or None]
    return _say(client, "get", found)


def _put(client: Client, words: Argv) -> int:
    options = client.options
    keeps = "ignore-value" in options
    if not words or (keeps and len(words) > 1):
        client.shell.complain("Error: put command needs 1 argument and input from stdin or 2 arguments")
        return 128
    lease = options.get("lease", "0")
    if not all(letter in hexdigits for letter in lease):
        why = f'strconv.ParseInt: parsing "{lease}": invalid syntax'
        client.shell.complain(f"Error: bad lease ID ({why}), expecting ID in Hex")
        return 128
    value = "" if keeps else words[1] if len(words) > 1 else client.shell.slurp()
    more = {"keeps": [name for name in ("value", "lease") if f"ignore-{name}" in options]}
    named = lease.rjust(16, "0") if lease.strip("0") else ""
    return _say(client, "put", client.ask(client.places[0], "put", key=words[0], value=value, lease=named, **more))


def _delete(client: Client, words: Argv) -> int:
    if wrong := complaint(words, client.options, NO_KEY.format("del")):
        client.shell.complain(f"Error: {wrong}")
        return 128
    return _say(client, "del", client.ask(client.places[0], "del", **meant(words, client.options)))


def _say(client: Client, verb: str, found: dict[str, Any] | None) -> int:
    """Print the response to `get`, `put` or `del`, and return the exit code."""
    code = client.told(found)
    if found is None or code:
        return code
    if client.form == "json":
        client.shell.write(compact_json(as_json(verb, found, client.options, header(found))))
    elif client.form == "fields":
        client.shell.write(as_fields(verb, found, client.options))
    else:
        client.shell.write(answered(client, verb, found, client.options))
    return 0


def _compact(client: Client, words: Argv) -> int:
    if len(words) != 1:
        client.shell.complain("Error: compaction command needs 1 argument")
        return 128
    if not re.fullmatch(r"[+-]?[0-9]+", words[0]):
        client.shell.complain(f'Error: strconv.ParseInt: parsing "{words[0]}": invalid syntax')
        return 1
    code = client.told(client.ask(client.places[0], "compact", rev=words[0]))
    if not code:
        client.shell.write(f"compacted revision {words[0]}\n")
    return code


ACTIONS = {
    "get": _get, "put": _put, "del": _delete, "watch": watch.command, "txn": txn.command,
    "compaction": _compact, "member list": members.member_list, "endpoint health": members.health,
    "endpoint status": members.status, "alarm list": members.alarm, "alarm disarm": members.alarm,
    "member add": members.add, "member remove": members.remove, "member update": members.update,
    "member promote": members.promote, "endpoint hashkv": members.hash_kv,
    "lease grant": leases.grant, "lease revoke": leases.revoke, "lease timetolive": leases.time_to_live,
    "lease list": leases.listed, "lease keep-alive": leases.keep_alive,
    "lock": leases.lock, "elect": leases.elect, **dict.fromkeys(auth.FORMS, auth.command),
    "check perf": check.performance, "defrag": members.defragment, "move-leader": members.move_leader,
    "snapshot save": snapshot.save, "snapshot status": snapshot.describe, "snapshot restore": snapshot.restore,
}  # fmt: skip
