"""MySQL's accounts and grants.

One file stores the passwords by user, and another each user's allowed hosts and privileges.
"""

from __future__ import annotations

import hashlib
import json
import re
from fnmatch import fnmatch
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.statements import parts

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk

ACCOUNTS = "/var/lib/mysql/mysql/accounts.json"
RIGHTS = "/var/lib/mysql/mysql/rights.json"
APART = "/var/lib/mysql/mysql/apart.json"
"""The file with passwords by `name@host`, for users whose accounts have different passwords."""
SYSTEM = ("mysql.infoschema", "mysql.session", "mysql.sys")
NAME = r"((?:'[^']*'|\"[^\"]*\"|`[^`]*`|[\w.-]+)(?:\s*@\s*(?:'[^']*'|\"[^\"]*\"|`[^`]*`|[\w.%-]+))?)"
"""Matches an account name in a statement, such as `'ann'@'%'`."""
Found = re.Match[str]


def named(text: str) -> tuple[str, str]:
    """Parse an account name into user and host.

    >>> named("'ann'@'10.%'"), named("bob")
    (('ann', '10.%'), ('bob', '%'))
    """
    name, _, host = text.partition("@")
    return name.strip(" '\"`"), host.strip(" '\"`") or "%"


def rights(talk: Talk) -> dict[str, Any]:
    """Return the hosts and grants by user: `{"ann": {"hosts": ["%"], "grants": [["SELECT", "`shop`.*", False]]}}`."""
    kept = json.loads(talk.files.get(RIGHTS, "{}"))
    passwords = json.loads(talk.files[ACCOUNTS])
    first = talk.first_user
    for name in passwords:
        usual = {
            "hosts": ["%"],
            "grants": [["ALL PRIVILEGES", f"`{first[1]}`.*", False]] if first == (name, first[1]) and first[1] else [],
        }
        kept.setdefault(name, usual)
    kept["root"] = {"hosts": ["%", "localhost"], "grants": [["ALL PRIVILEGES", "*.*", True]]}
    return {name: each for name, each in kept.items() if name in passwords}


def admitted(talk: Talk, user: str, password: str) -> str:
    """Return the host of the account that matches a client, or "" if none does or the password is wrong."""
    hosts = sorted(rights(talk).get(user, {"hosts": []})["hosts"], key=lambda host: host.count("%"))
    host = next((host for host in hosts if "/" in host or fnmatch(talk.place, host.replace("%", "*"))), "")
    usual = json.loads(talk.files[ACCOUNTS]).get(user)
    return host if json.loads(talk.files.get(APART, "{}")).get(f"{user}@{host}", usual) == password else ""


def _set_apart(talk: Talk, name: str, host: str, password: str) -> None:
    """Set the password of one of a user's accounts, without changing the others."""
    before, hosts = json.loads(talk.files[ACCOUNTS]).get(name), rights(talk).get(name, {"hosts": []})["hosts"]
    kept = {**{f"{name}@{each}": before for each in hosts}, **json.loads(talk.files.get(APART, "{}"))}
    talk.write(APART, json.dumps({**kept, f"{name}@{host}": password}))


def visible(talk: Talk) -> list[str]:
    """Return the databases on which the current user has any privilege."""
    given = [place for what, place, _ in rights(talk)[talk.asked.get("user", "root")]["grants"] if what != "USAGE"]
    if "*.*" in given:
        return talk.databases
    old = talk.server.maria or talk.server.version.startswith("5.")
    open_to_all = ("information_schema",) if old else ("information_schema", "performance_schema")
    allowed = [place.partition(".")[0].strip("`").replace("\\_", "_").replace("%", "*") for place in given]
    return [name for name in talk.databases if name in open_to_all or any(fnmatch(name, each) for each in allowed)]


def users(talk: Talk) -> list[tuple[str, str, str, str]]:
    """Return the host, name, plugin and password hash of each account, in the order of `mysql.user`."""
    maria, passwords = talk.server.maria, json.loads(talk.files[ACCOUNTS])
    plugin = "mysql_native_password" if maria or talk.server.version.startswith("5.") else "caching_sha2_password"
    found = [
        (host, name, plugin, hashed(passwords[name])) for name, each in rights(talk).items() for host in each["hosts"]
    ]
    own = ("mariadb.sys",) if maria else SYSTEM[1:] if talk.server.version.startswith("5.") else SYSTEM
    found += [
        ("localhost", name, plugin, "$A$005$THISISACOMBINATIONOFINVALIDSALTANDPASSWORD" if not maria else "")
        for name in own
    ]
    return sorted(found)


def hashed(password: str) -> str:
    """Hash a password as `PASSWORD()` does.

    >>> hashed("secret")
    '*14E65567ABDB5135D0CFD9A70B3032C179A49EE7'
    """
    return "*" + hashlib.sha1(hashlib.sha1(password.encode()).digest()).hexdigest().upper() if password else ""


def change(talk: Talk, found: Found) -> dict[str, Any]:
    """Handle `CREATE USER`, `ALTER USER` and `DROP USER`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    passwords, known = json.loads(talk.files[ACCOUNTS]), rights(talk)
    action, condition = found[1].lower(), bool(found[2])
    own: dict[str, str] = {}
    for text in parts(found[3]):
        name, host = named(re.findall(NAME, text)[0])
        password = re.search(
            r"(?:identified\s+(?:with\s+\S+\s+)?(?:by|as)|identified\s+via\s+.*?using\s+password)\s*\(?\s*(['\"])(.*?)\1",
            found[6],
            re.I | re.DOTALL,
        )
        if "mysql_native_password" in found[6].lower() and _lacks_old_plugin(talk):
            raise Refusal(1524, "HY000", "Plugin 'mysql_native_password' is not loaded")
        there = host in known.get(name, {"hosts": []})["hosts"]
        if there == (action == "create"):
            if condition:
                continue
            raise Refusal(1396, "HY000", f"Operation {action.upper()} USER failed for '{name}'@'{host}'")
        if action == "drop":
            known[name]["hosts"].remove(host)
            if not known[name]["hosts"]:
                passwords.pop(name), known.pop(name)
            continue
        known.setdefault(name, {"hosts": [], "grants": []})
        known[name]["hosts"] += [] if there else [host]
        passwords[name] = password[2] if password else passwords.get(name, "")
        if password or not there:
            _set_apart(talk, name, host, password[2] if password else "")
        # A connected user stays logged in, but each simulated statement reconnects, so send the client its new
        # password.
        own = (
            {"password": passwords[name]}
            if password and (name, host) == (talk.asked.get("user", "root"), talk.host)
            else own
        )
    talk.write(ACCOUNTS, json.dumps(passwords))
    talk.write(RIGHTS, json.dumps(known))
    return {"changed": 0, "verb": action, **own}


def _lacks_old_plugin(talk: Talk) -> bool:
    return not talk.server.maria and talk.server.version >= "8.4" and talk.settings.get("mysql_native_password") != "ON"


def set_password(talk: Talk, found: Found) -> dict[str, Any]:
    """Handle `SET PASSWORD [FOR user] = ...`."""
    passwords = json.loads(talk.files[ACCOUNTS])
    own = (talk.asked.get("user", "root"), talk.host)
    name, host = named(found[1]) if found[1] else own
    _set_apart(talk, name, host, found[2])
    passwords[name] = found[2]
    talk.write(ACCOUNTS, json.dumps(passwords))
    return {"changed": 0, "verb": "set", **({"password": found[2]} if (name, host) == own else {})}


def grant(talk: Talk, found: Found) -> dict[str, Any]:
    """Handle `GRANT` and `REVOKE`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    passwords, known = json.loads(talk.files[ACCOUNTS]), rights(talk)
    give, what, place, rest = found[1].lower() == "grant", found[2], found[3], found[5]
    name, host = named(found[4])
    password = re.search(r"identified\s+by\s+(['\"])(.*?)\1", rest, re.IGNORECASE)
    if password and not (talk.server.maria or talk.server.version.startswith("5.")):
        from k8slab.programs.plugins.apps.sql.mysql.errors import misread

        raise misread(talk, rest[password.start() :])
    if password:
        _set_apart(talk, name, host, password[2])
    if name not in known or host not in known[name]["hosts"]:
        if not (give and password and (talk.server.maria or talk.server.version.startswith("5."))):
            if talk.server.maria or talk.server.version.startswith("5."):
                raise Refusal(1133, "28000", "Can't find any matching row in the user table")
            raise Refusal(1410, "42000", "You are not allowed to create a user with GRANT")
        known.setdefault(name, {"hosts": [], "grants": []})["hosts"].append(host)
    passwords[name] = password[2] if password else passwords.get(name, "")
    what = re.sub(r"\s+", " ", what.upper()).replace("ALL PRIVILEGES", "ALL")
    what = "ALL PRIVILEGES" if what == "ALL" else ", ".join(parts(what))
    place = _place(place or "*.*", talk.db)
    kept = [each for each in known[name]["grants"] if each[1] != place]
    before = next((each[0] for each in known[name]["grants"] if each[1] == place), "")
    option = bool(re.search(r"with\s+grant\s+option", rest, re.IGNORECASE))
    if give:
        total = (
            what
            if what == "ALL PRIVILEGES" or not before
            else "ALL PRIVILEGES"
            if before == "ALL PRIVILEGES"
            else before + ", " + what
        )
        kept.append([", ".join(dict.fromkeys(total.split(", "))), place, option])
    elif not what.startswith("ALL"):
        left = [each for each in before.split(", ") if each not in what.split(", ")]
        kept += [[", ".join(left), place, option]] if left else []
    known[name]["grants"] = [] if not give and not found[3] else kept
    talk.write(ACCOUNTS, json.dumps(passwords))
    talk.write(RIGHTS, json.dumps(known))
    return {"changed": 0, "verb": "grant"}


def _place(text: str, database: str) -> str:
    """Format a privilege's database and table as `SHOW GRANTS` does.

    >>> _place("shop.*", ""), _place("*.*", ""), _place("t", "shop")
    ('`shop`.*', '*.*', '`shop`.`t`')
    """
    schema, _, table = text.replace("`", "").rpartition(".")
    return ".".join(each if each == "*" else f"`{each}`" for each in (schema or database, table))


def show(talk: Talk, found: Found) -> dict[str, Any]:
    """Handle `SHOW GRANTS [FOR user]`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal, table

    asking = talk.asked.get("user", "root")
    own = not found[1] or found[1].lower().startswith("current_user")
    name, host = (asking, talk.host) if own else named(found[1])
    known = rights(talk)
    if name not in known or host not in known[name]["hosts"]:
        raise Refusal(1141, "42000", f"There is no such grant defined for user '{name}' on host '{host}'")
    whom, password = f"`{name}`@`{host}`", json.loads(talk.files[ACCOUNTS])[name]
    secret = f" IDENTIFIED BY PASSWORD '{hashed(password)}'" if talk.server.maria and password else ""
    lines: list[str] = []
    for what, place, option in [["USAGE", "*.*", False], *known[name]["grants"]]:
        if place == "*.*" and what != "USAGE":
            lines = lines[1:]
        line = f"GRANT {what} ON {place} TO {whom}{secret if place == '*.*' else ''}"
        lines.append(line + (" WITH GRANT OPTION" if option else ""))
    return table([f"Grants for {name}@{host}"], [[line] for line in lines])
