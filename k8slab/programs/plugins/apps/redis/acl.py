"""Access control lists: the rules of `ACL SETUSER`."""

from __future__ import annotations

from fnmatch import fnmatchcase
from typing import Any

from k8slab.programs.plugins.apps.redis.keyspace import COMMANDS, READING
from k8slab.programs.plugins.apps.redis.values import Failure

ALWAYS = frozenset("auth hello quit reset".split())
"""The commands that need no permission."""
CONNECTION = frozenset("auth hello ping echo select client command quit reset readonly readwrite".split())
DANGEROUS = frozenset(
    "keys flushall flushdb shutdown config monitor save bgsave bgrewriteaof debug acl client cluster info latency "
    "module migrate replicaof slaveof psync role slowlog sort swapdb failover lastsave restore".split()
)
CATEGORIES = {
    "read": READING, "write": frozenset(COMMANDS) - READING, "connection": CONNECTION, "dangerous": DANGEROUS,
    "admin": DANGEROUS - frozenset("keys flushall flushdb info role sort swapdb migrate restore".split()),
}  # fmt: skip
"""The commands in each ACL category. Any other category covers all commands on keys."""


def may_run(rules: list[str], name: str) -> bool:
    """Return whether the rules allow a command. The last matching rule wins.

    >>> may_run(["-@all", "+get"], "get"), may_run(["-@all", "+get"], "keys"), may_run(["+@all", "-@dangerous"], "keys")
    (True, False, False)
    """
    for rule in reversed(rules):
        word = rule[1:].partition("|")[0].lower()
        if word in (name, "@all") or (word[:1] == "@" and name in CATEGORIES.get(word[1:], COMMANDS)):
            return rule[0] == "+"
    return False


def permit(known: dict[str, Any], user: str, name: str, keys: list[str]) -> None:
    """Raise Failure if a user may not run a command or access a key."""
    if name in ALWAYS:
        return
    if not may_run(known["commands"], name):
        raise Failure(f"NOPERM User {user} has no permissions to run the '{name}' command")
    patterns = [each.partition("~")[2] for each in known["keys"]]
    if not all(any(fnmatchcase(key, pattern) for pattern in patterns) for key in keys):
        raise Failure("NOPERM No permissions to access a key")
