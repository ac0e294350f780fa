"""A standalone etcd server for applications' own data, used through `etcdctl`."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.etcd.accounts import serve as serve_account
from k8slab.kube.etcd.leases import NO_LEASE, expire
from k8slab.kube.etcd.leases import serve as serve_lease
from k8slab.kube.etcd.requests import NO_KEY, facts, holds, leased, refusal, version, with_leases
from k8slab.kube.etcd.transactions import transact
from k8slab.programs.runtime.admin_protocol import AdminCommand
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin


def kept(site: Site) -> str:
    """Return the path of the database file."""
    return "/default.etcd/member/snap/db"


def serve(task: AdminCommand) -> int:
    """Handle one request to a standalone etcd server."""
    data: dict[str, Any] = {"revision": 1, "keys": {}, "log": [], "compacted": 0} | (task.load(kept(task.site)) or {})
    verb, asked = task.argv[0], task.more
    reply = _own(data, verb, asked) or _answer(data, verb, asked)
    if verb in ("put", "del", "txn", "compact", "lease", "account") and "refused" not in reply:
        task.save(kept(task.site), data)
    reply |= facts(
        task.site.hostname, f"http://{task.request.host}", data["revision"], version(task.origin.tag), 20_480
    )
    task.out = json.dumps(reply, ensure_ascii=False)
    return 0


def _own(data: dict[str, Any], verb: str, asked: dict[str, Any]) -> dict[str, Any]:
    """Handle lease, authentication and member requests; return {} for any other.

    The keys of expired leases are removed at the next request.
    """
    leases = data.setdefault("leases", {})
    dropped = expire(leases, asked["now"]) if "now" in asked else []
    reply: dict[str, Any] = {}
    if verb == "lease":
        reply = serve_lease(leases, asked)
        dropped += reply.get("dropped", ())
    elif verb == "hash":
        text = json.dumps([data["keys"], data["revision"]], sort_keys=True)
        reply = {"hash": int(hashlib.sha256(text.encode()).hexdigest()[:8], 16), "at": data["revision"]}
    elif verb.startswith("member_") and verb != "member_list":
        reply = {
            "refused": not_simulated(
                "Error: k8slab: membership changes are simulated only for the control plane's etcd"
            )
        }
    elif verb == "move_leader":
        reply = {"refused": "Error: etcdserver: bad leader transferee"}
    elif verb == "account":
        reply = serve_account(data.setdefault("accounts", {}), asked) or {"done": True}
    elif verb == "put" and not leased(leases, asked):
        reply = {"refused": f"Error: {NO_LEASE}"}
    for key in dropped:
        if key in data["keys"]:
            data["revision"] += 1
            _write(data, key, None)
    return reply


def _answer(data: dict[str, Any], verb: str, asked: dict[str, Any]) -> dict[str, Any]:
    """Handle a key-value request, and return the response."""
    if verb == "txn":
        return transact(asked, lambda verb, more: {**_answer(data, verb, more), "revision": data["revision"]})
    if verb in ("put", "del"):
        return _changed(data, verb, asked)
    revision = int(asked.get("rev") or 0)
    if revision > data["revision"]:
        return {"refused": refusal("a future revision")}
    if verb == "watch" and 0 <= asked["since"] < data["compacted"] - 1:
        return {"refused": refusal("compacted")}
    if revision and (revision < data["compacted"] or (verb == "compact" and revision == data["compacted"])):
        return {"refused": refusal("compacted")}
    if verb == "compact":
        data["compacted"] = revision
    elif verb == "watch":
        return {"events": list(_events(data["log"], asked))}
    elif verb in ("get", "snapshot"):
        keys = _keys_at(data["log"], revision) if revision else data["keys"]
        names = chosen(sorted(keys), asked)
        kvs = [{"key": name, **keys[name]} for name in names[: asked["limit"] or None]]
        return {"count": len(names), "kvs": with_leases(kvs, data["leases"])}
    return {}


def _changed(data: dict[str, Any], verb: str, asked: dict[str, Any]) -> dict[str, Any]:
    """Put a key or delete keys. A request marked `joined` shares the revision of the previous write."""
    keys = data["keys"]
    found = {name: keys[name] for name in chosen(list(keys), asked)}
    before = with_leases([{"key": name, **each} for name, each in found.items()], data["leases"])
    value = asked.get("value", "")
    if "value" in asked.get("keeps", ()):
        if not found:
            return {"refused": NO_KEY}
        value = found[asked["key"]]["value"]
    if (verb == "put" or found) and not asked.get("joined"):
        data["revision"] += 1
    for name in [asked["key"]] if verb == "put" else found:
        _write(data, name, value if verb == "put" else None)
    return {"deleted": len(found), "before": before}


def _events(log: list[Any], asked: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the watch events since a revision (none for -1), each with the previous key-value pair."""
    before: dict[str, Any] = {}
    for at, kind, name, value, create, number in log if asked["since"] >= 0 else ():
        if not holds(name, asked):
            continue
        kv = {"key": name, "create": create, "mod": at, "version": number, "value": value}
        if at > asked["since"]:
            yield {"type": kind, "kv": kv, "before": before.get(name)}
        before[name] = None if kind == "DELETE" else kv


def _write(data: dict[str, Any], name: str, value: str | None) -> None:
    """Put a key at the current revision, or delete it if the value is None, and log the change."""
    keys, revision = data["keys"], data["revision"]
    old = keys.pop(name, {"create": revision, "version": 0})
    if value is None:
        data["log"].append([revision, "DELETE", name, "", 0, 0])
        return
    keys[name] = {"create": old["create"], "mod": revision, "version": old["version"] + 1, "value": value}
    data["log"].append([revision, "PUT", name, value, old["create"], old["version"] + 1])


def _keys_at(log: list[Any], revision: int) -> dict[str, Any]:
    """Return the keys as they were at a revision."""
    keys: dict[str, Any] = {}
    for at, kind, name, value, create, number in log:
        if at <= revision:
            keys.pop(name, None)
            if kind == "PUT":
                keys[name] = {"create": create, "mod": at, "version": number, "value": value}
    return keys


def chosen(names: list[str], asked: dict[str, Any]) -> list[str]:
    """Return the keys that are in a request's range."""
    return [name for name in names if holds(name, asked)]


def web(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Serve the HTTP endpoints `/health` and `/version`."""
    pages = {"/health": '{"health":"true","reason":""}', "/version": json.dumps(
        {"etcdserver": version(origin.tag), "etcdcluster": version(origin.tag).rpartition(".")[0] + ".0"},
        separators=(",", ":"))}  # fmt: skip
    return Answer(200, pages[request.route]) if request.route in pages else Answer(404, "404 page not found\n")
