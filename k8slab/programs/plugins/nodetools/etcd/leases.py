"""`etcdctl lease`, and the commands built on leases: `lock` and `elect`."""

from __future__ import annotations

from base64 import b64encode
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.kube.etcd.leases import NO_LEASE
from k8slab.programs.plugins.nodetools.etcd.client import LATE, Argv, Client, compact_json, header

LOCK_TTL, ELECTION_TTL = 10, 60
NOTHING = {"granted-ttl": 0, "keys": None}
"""The JSON fields of a lease that does not exist."""


def _ask(client: Client, act: str, **more: Any) -> dict[str, Any] | None:
    return client.ask(client.places[0], "lease", act=act, **more)


def _id(client: Client, words: Argv, missing: str) -> str:
    """Parse the lease ID argument. If it is missing or invalid, print an error and return ""."""
    if len(words) != 1:
        client.shell.complain(f"Error: {missing}")
        return ""
    try:
        return f"{int(words[0], 16):016x}"
    except ValueError:
        why = f'strconv.ParseInt: parsing "{words[0]}": invalid syntax'
        client.shell.complain(f"Error: bad lease ID arg ({why}), expecting ID in Hex")
        return ""


def grant(client: Client, words: Argv) -> int:
    """Run `lease grant TTL`."""
    if len(words) != 1:
        client.shell.complain("Error: lease grant command needs TTL argument")
        return 128
    if not words[0].isascii() or not words[0].isdecimal():
        client.shell.complain(f'Error: bad TTL (strconv.ParseInt: parsing "{words[0]}": invalid syntax)')
        return 128
    found = _ask(client, "grant", ttl=int(words[0]))
    if found is None or "refused" in found:
        return client.told(found)
    return _tell(client, found, f"lease {found['lease']} granted with TTL({found['ttl']}s)",
                 ID=int(found["lease"], 16), TTL=found["ttl"], Error="")  # fmt: skip


def revoke(client: Client, words: Argv) -> int:
    """Run `lease revoke ID`."""
    name = _id(client, words, "lease revoke command needs 1 argument")
    found = _ask(client, "revoke", id=name) if name else {}
    if not found:
        return 128 if found == {} else LATE
    if "missing" in found:
        client.shell.complain(f"Error: failed to revoke lease ({NO_LEASE})")
        return 1
    return _tell(client, found, f"lease {name} revoked")


def time_to_live(client: Client, words: Argv) -> int:
    """Run `lease timetolive ID`, with `--keys`."""
    name = _id(client, words, "lease timetolive command needs lease ID as argument")
    found = _ask(client, "ttl", id=name) if name else {}
    if not found:
        return 128 if found == {} else LATE
    if "missing" in found:
        return _tell(client, found, f"lease {name} already expired", id=int(name, 16), ttl=-1, **NOTHING)
    with_keys = "keys" in client.options
    keys = f", attached keys([{' '.join(found['keys'])}])" if with_keys else ""
    told = f"lease {name} granted with TTL({found['ttl']}s), remaining({found['left']}s){keys}"
    attached = [b64encode(key.encode()).decode() for key in found["keys"]] if with_keys else None
    return _tell(client, found, told, id=int(name, 16), ttl=found["left"],
                 **{"granted-ttl": found["ttl"], "keys": attached})  # fmt: skip


def listed(client: Client, words: Argv) -> int:
    """Run `lease list`."""
    found = _ask(client, "list")
    if found is None:
        return LATE
    names = found["leases"]
    told = "\n".join([f"found {len(names)} leases", *names])
    return _tell(client, found, told, leases=[{"id": int(name, 16)} for name in names])


def keep_alive(client: Client, words: Argv) -> int:
    """Run `lease keep-alive ID`, which renews the lease once or for as long as it exists."""
    name = _id(client, words, "lease keep-alive command needs lease ID as argument")
    while name:
        found = _ask(client, "keep", id=name)
        if found is None:
            return LATE
        if "missing" in found:
            if "once" in client.options:
                client.shell.complain(f"Error: {NO_LEASE}")
                return 2
            client.shell.write(f"lease {name} expired or revoked.\n")
            return 0
        _tell(client, found, f"lease {name} keepalived with TTL({found['ttl']})", ID=int(name, 16), TTL=found["ttl"])
        if "once" in client.options:
            return 0
        _wait(client, found["ttl"])
    return 128


def _tell(client: Client, found: dict[str, Any], text: str, **more: Any) -> int:
    if client.form == "json":
        text = compact_json({**header(found), **more} if more else {"header": header(found)}).strip()
    client.shell.write(f"{text}\n")
    return 0


def _wait(client: Client, ttl: int) -> None:
    """Wait until a lease is due for renewal, which is a third of its TTL."""
    client.wait(ttl * SECOND // 3)


# -- locks and elections --------------------------------------------------------------------------------------------


def lock(client: Client, words: Argv) -> int:
    """Run `lock NAME [COMMAND...]`: acquire the lock, and hold it while the command runs or until interrupted."""
    if not words:
        client.shell.complain("Error: lock takes a lock name argument and an optional command to execute")
        return 128
    ttl = client.options.get("ttl", str(LOCK_TTL))
    return _hold(client, words[0], "", int(ttl) if ttl.isdecimal() else LOCK_TTL, words[1:])


def elect(client: Client, words: Argv) -> int:
    """Run `elect NAME PROPOSAL`: campaign, and lead until interrupted. `-l NAME` observes the leader."""
    listens = "listen" in client.options
    wrong = (
        "elect takes one election name argument and an optional proposal argument"
        if not 1 <= len(words) <= 2
        else "no proposal argument but -l not set"
        if len(words) == 1 and not listens
        else "proposal given but -l is set"
        if len(words) == 2 and listens
        else ""
    )
    if wrong:
        client.shell.complain(f"Error: {wrong}")
        return 128
    return _observe(client, words[0]) if listens else _hold(client, words[0], words[1], ELECTION_TTL, [])


def _first(client: Client, name: str) -> dict[str, Any] | None:
    """Return the oldest key of a lock or election, whose owner holds it.

    Returns {} if there is none, and None if etcd does not respond.
    """
    found = client.ask(client.places[0], "get", key=f"{name}/", limit=0, prefix=True, keys=False, end="", rev="0")
    if found is None:
        return None
    return dict(min(found["kvs"], key=_age, default={}))


def _age(kv: dict[str, Any]) -> int:
    return int(kv["create"])


def _hold(client: Client, name: str, value: str, ttl: int, command: Argv) -> int:
    shell = client.shell
    lease = _ask(client, "grant", ttl=ttl)
    if lease is None:
        return LATE
    key = f"{name}/{lease['lease'].lstrip('0')}"
    written = client.ask(client.places[0], "put", key=key, value=value, lease=lease["lease"])
    if written is None or "refused" in written:
        return client.told(written)
    while (first := _first(client, name)) and first["key"] != key:
        _ask(client, "keep", id=lease["lease"])
        _wait(client, min(ttl, 3))
    if first is None:
        return LATE
    if command:
        shell.vars |= {"ETCD_LOCK_KEY": key, "ETCD_LOCK_REV": str(written["revision"])}
        code = shell.command(command)
        _ask(client, "revoke", id=lease["lease"])
        return code
    shell.write(f"{key}\n{value}\n")
    while "missing" not in (_ask(client, "keep", id=lease["lease"]) or {"missing": True}):
        _wait(client, ttl)
    shell.complain("Error: session expired" if not value else "Error: elect: session expired")
    return 1


def _observe(client: Client, name: str) -> int:
    told = ""
    while (first := _first(client, name)) is not None:
        if first and first["key"] != told:
            told = first["key"]
            client.shell.write(f"{told}\n{first['value']}\n")
        _wait(client, 3)
    return LATE
