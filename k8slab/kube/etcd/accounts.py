"""The users and roles of an etcd.

Accounts are plain data: ``{"users": {name: [roles]}, "roles": {name: [[type, key, end], ...]}}``.
"""

from __future__ import annotations

from typing import Any

NO_AUTH = "k8slab: this etcd accepts any client with a certificate: it stores users and roles but does not enforce them"


def serve(accounts: dict[str, Any], asked: dict[str, Any]) -> dict[str, Any]:
    """Handle an `etcdctl auth`, `user` or `role` command."""
    act, words = asked["act"], asked["words"]
    kind, _, verb = act.partition(" ")
    if kind == "auth":
        return _authentication(accounts, verb)
    users, roles = accounts.setdefault("users", {}), accounts.setdefault("roles", {})
    known = users if kind == "user" else roles
    if verb == "list":
        return {"told": "".join(f"{name}\n" for name in sorted(known))}
    name, what = words[0], "user" if kind == "user" else "role"
    if (name in known) is (verb == "add"):
        return _refused(f"{what} name {'already exists' if verb == 'add' else 'not found'}")
    if verb in ("grant-role", "revoke-role"):
        return _grant(users[name], roles, words[1], verb == "grant-role")
    if verb.endswith("-permission"):
        return _permit(roles[name], words[1:], verb == "grant-permission")
    if verb == "add":
        known[name] = []
    elif verb == "delete":
        del known[name]
        for held in users.values() if kind == "role" else ():
            held[:] = [each for each in held if each != name]
    elif verb == "get":
        return {"told": _user(name, users[name]) if kind == "user" else _role(name, roles[name])}
    return {}


def _refused(why: str) -> dict[str, Any]:
    return {"refused": f"Error: etcdserver: {why}"}


def _authentication(accounts: dict[str, Any], verb: str) -> dict[str, Any]:
    if verb == "status":
        return {"told": "Authentication Status: false\nAuthRevision: 1\n"}
    if verb == "disable":
        return {"told": "Authentication Disabled\n"}
    if "root" not in accounts.get("users", {}):
        return _refused("root user does not exist")
    return {"refused": f"Error: {NO_AUTH}"}


def _grant(held: list[str], roles: dict[str, Any], role: str, given: bool) -> dict[str, Any]:
    if given and role not in roles and role != "root":
        return _refused("role name not found")
    if not given and role not in held:
        return _refused("role is not granted to the user")
    held[:] = sorted({*held, role}) if given else [each for each in held if each != role]
    return {}


def _permit(permissions: list[list[str]], words: list[str], given: bool) -> dict[str, Any]:
    key = words[1:] if given else words
    kept = [each for each in permissions if each[1:] != key]
    if not given and len(kept) == len(permissions):
        return _refused("permission is not granted to the role")
    permissions[:] = [*kept, [words[0].lower(), *key]] if given else kept
    return {}


def _user(name: str, roles: list[str]) -> str:
    return f"User: {name}\nRoles:{''.join(f' {role}' for role in roles)}\n"


def _role(name: str, permissions: list[list[str]]) -> str:
    lines = [f"Role {name}"]
    for title, kind in (("KV Read:", "read"), ("KV Write:", "write")):
        lines.append(title)
        keys = [key for held, *key in permissions if kind in held]
        lines += [f"\t{key[0]}" if len(key) == 1 else f"\t[{key[0]}, {key[1]})" for key in keys]
    return "\n".join(lines) + "\n"
