"""The output formats of `etcdctl`: `simple`, `fields` and `json`."""

from __future__ import annotations

import base64
from typing import Any

from k8slab.programs.plugins.nodetools.etcd.client import Client, header

NAMES = {"get": "ResponseRange", "put": "ResponsePut", "del": "ResponseDeleteRange"}


def answered(client: Client, verb: str, found: dict[str, Any], options: dict[str, str]) -> str:
    """Format the response to `get`, `put` or `del` in the `simple` format."""
    kvs = "".join(pair(client, each, options) for each in _kvs(verb, found, options))
    return {"get": "", "put": "OK\n", "del": f"{found.get('deleted')}\n"}[verb] + kvs


def _kvs(verb: str, found: dict[str, Any], options: dict[str, str]) -> list[dict[str, Any]]:
    if verb == "get":
        return [] if "count-only" in options else list(found["kvs"])
    return list(found.get("before", ())) if "prev-kv" in options else []


def pair(client: Client, kv: dict[str, Any], options: dict[str, str]) -> str:
    """Format a key and its value, each on its own line."""
    key = "" if "print-value-only" in options else f"{_shown(client, kv['key'])}\n"
    return key + ("" if "keys-only" in options else _shown(client, kv["value"])) + "\n"


def _shown(client: Client, text: str) -> str:
    if "hex" not in client.options:
        return text
    return "".join(f"\\x{byte:02x}" for byte in text.encode("utf-8", "surrogateescape"))


def as_fields(verb: str, found: dict[str, Any], options: dict[str, str]) -> str:
    """Format a response in the `fields` format: one `"Name" : value` per line."""
    prefix = "" if verb == "get" else "Prev"
    text = header_fields(found) + (f'"Deleted" : {found["deleted"]}\n' if verb == "del" else "")
    text += "".join(pair_fields(each, prefix) for each in _kvs(verb, found, options))
    return text + f'"More" : {str(_more(found)).lower()}\n"Count" : {found["count"]}\n' if verb == "get" else text


def header_fields(found: dict[str, Any]) -> str:
    """Format the response header in the `fields` format."""
    names = ("ClusterID", "MemberID", "Revision", "RaftTerm")
    return "".join(f'"{name}" : {value}\n' for name, value in zip(names, header(found).values(), strict=True))


def pair_fields(kv: dict[str, Any], prefix: str = "") -> str:
    """Format a key with its value, revisions, version and lease in the `fields` format."""
    known = {"Key": f'"{kv["key"]}"', "CreateRevision": kv["create"], "ModRevision": kv["mod"],
             "Version": kv["version"], "Value": f'"{kv["value"]}"', "Lease": kv.get("lease", 0)}  # fmt: skip
    return "".join(f'"{prefix}{name}" : {value}\n' for name, value in known.items())


def as_json(verb: str, found: dict[str, Any], options: dict[str, str], head: dict[str, Any]) -> dict[str, Any]:
    """Convert a response to JSON data, omitting zero and empty fields."""
    kvs = [pair_json(each, "keys-only" in options) for each in _kvs(verb, found, options)]
    if verb == "get":
        return {"header": head} | _filled(kvs=kvs, more=_more(found), count=found["count"])
    if verb == "put":
        return {"header": head} | _filled(prev_kv=kvs[0] if kvs else None)
    return {"header": head} | _filled(deleted=found["deleted"], prev_kvs=kvs)


def _more(found: dict[str, Any]) -> bool:
    return bool(found["kvs"]) and len(found["kvs"]) < int(found["count"])


def pair_json(kv: dict[str, Any], bare: bool = False) -> dict[str, Any]:
    """Convert a key-value pair to JSON data, with the key and value in Base64."""
    value = "" if bare else _base64(kv["value"])
    return _filled(key=_base64(kv["key"]), create_revision=kv["create"], mod_revision=kv["mod"],
                   version=kv["version"], value=value, lease=kv.get("lease", 0))  # fmt: skip


def _filled(**values: Any) -> dict[str, Any]:
    return {name: value for name, value in values.items() if value}


def _base64(text: str) -> str:
    return base64.b64encode(text.encode("utf-8", "surrogateescape")).decode()
