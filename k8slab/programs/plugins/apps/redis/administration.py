"""Redis commands about the server and its clients: CLIENT, ACL, MEMORY, SLOWLOG and others."""

from __future__ import annotations

import hashlib
import json
import re
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.redis.values import OK, Failure, Reply, Status
from k8slab.programs.runtime.exchange import HTTPRequest, Site

USERS = "/run/redis/users"
"""The file that stores the ACL users other than the default one while the server runs."""
CATEGORIES = (
    "keyspace read write set sortedset list hash string bitmap hyperloglog geo stream pubsub admin fast slow blocking "
    "dangerous connection transaction scripting"
).split()

NO_FILE = (
    "ERR This Redis instance is not configured to use an ACL file. You may want to specify users via the ACL SETUSER "
    "command and then issue a CONFIG REWRITE (assuming you have a Redis configuration file set) in order to store "
    "users in the Redis configuration."
)


class Administration:
    """The server's administration and introspection commands."""

    site: Site
    request: HTTPRequest
    argv: list[str]
    db: str
    settings: dict[str, str]
    writes: dict[str, str | None]
    user: str
    clustered: bool

    def _sub(self, name: str, what: str) -> Failure:
        return Failure(f"ERR unknown subcommand '{what}'. Try {name} HELP.")

    def _client(self, what: str, *more: str) -> Reply:
        """Handle the CLIENT command."""
        number_, what = self.site.served + 3, what.lower()
        line = (
            f"id={number_} addr={self.request.peer} "
            f"laddr=127.0.0.1:{self.settings['port']} fd=8 "
            f"name= age=0 idle=0 flags=N db={self.db} sub=0 psub=0 ssub=0 multi=-1 watch=0 qbuf=26 qbuf-free=20448 "
            "argv-mem=10 multi-mem=0 rbs=1024 rbp=0 obl=0 oll=0 omem=0 tot-mem=22298 events=r "
            f"cmd=client|{what} user={self.user or 'default'} redir=-1 resp=2 lib-name= lib-ver="
        )
        found: dict[str, Reply] = {
            "list": Status(line + "\n"), "info": Status(line + "\n"), "id": number_, "getname": None, "setname": OK,
            "setinfo": OK, "pause": OK, "unpause": OK, "reply": OK, "no-evict": OK, "no-touch": OK, "kill": 0,
            "tracking": OK, "getredir": -1,
        }  # fmt: skip
        if what not in found:
            raise self._sub("CLIENT", what)
        return found[what]

    def _users(self) -> dict[str, Any]:
        if USERS in self.site.files:
            return dict(json.loads(self.site.files[USERS]))
        filed = re.findall(r"(?m)^user +(.*)", self.site.files.get(self.settings["aclfile"], ""))
        lines = [line.split() for line in (*self.settings.get("user", "").splitlines(), *filed)]
        return {name: user(None, tuple(rules)) for name, *rules in filter(None, lines)}

    def _acl(self, what: str, *more: str) -> Reply:
        """Handle the ACL command."""
        what, users = what.lower(), self._users()
        word = self.settings["requirepass"]
        secret = "#" + hashlib.sha256(word.encode()).hexdigest() if word else "nopass"
        rules = {"default": f"on {secret} ~* &* +@all", **{name: each["rules"] for name, each in users.items()}}
        if what == "setuser" and more:
            usual = (
                user(None, ("on", f">{word}" if word else "nopass", "~*", "+@all")) if more[0] == "default" else None
            )
            users[more[0]] = user(users.get(more[0], usual), more[1:])
        elif what == "deluser":
            gone = sum(users.pop(name, None) is not None for name in more)
            self.writes[USERS] = json.dumps(users)
            return gone
        elif what == "getuser" and more:
            return told(rules[more[0]]) if more[0] in rules else None
        elif what in ("list", "users", "whoami", "cat", "genpass", "log"):
            digest = hashlib.sha256(f"{self.site.wall}{self.site.hostname}".encode()).hexdigest()
            return {
                "list": [f"user {name} {rules[name]}" for name in sorted(rules)], "users": sorted(rules), "log": [],
                "whoami": self.user or "default", "cat": CATEGORIES, "genpass": digest,
            }[what]  # fmt: skip
        elif what in ("save", "load") and not self.settings.get("aclfile"):
            raise Failure(NO_FILE)
        elif what not in ("save", "load"):
            raise self._sub("ACL", what)
        self.writes[USERS] = json.dumps(users)
        return OK

    def _slowlog(self, what: str, count: str = "10") -> Reply:
        """Handle SLOWLOG. The log is always empty, because no simulated command is slow."""
        return {"get": [], "len": 0, "reset": OK}.get(what.lower())

    def _latency(self, what: str, *more: str) -> Reply:
        """Handle LATENCY. Latency monitoring is always disabled."""
        said = (
            "I'm sorry, Dave, I can't do that. Latency monitoring is disabled in this Redis instance. You may use "
            '"CONFIG SET latency-monitor-threshold <milliseconds>." in order to enable it.'
        )
        return {"latest": [], "history": [], "reset": 0, "doctor": said}.get(what.lower(), [])

    def _module(self, what: str, *more: str) -> Reply:
        """Handle MODULE. No modules are loaded."""
        return []

    _function = _module

    def _command(self, what: str = "", *more: str) -> Reply:
        """Handle COMMAND, which lists or counts the commands."""
        from k8slab.programs.plugins.apps.redis.keyspace import COMMANDS

        return len(COMMANDS) + 60 if what.lower() == "count" else sorted(COMMANDS)

    def _pubsub(self, what: str, *more: str) -> Reply:
        """Handle PUBSUB, which reports the channels that have subscribers."""
        heard = self.site.memory.get("subscribers", {})
        there = [name for name, at in sorted(heard.items()) if self.site.wall - at < 2 * SECOND]
        if what.lower() == "numsub":
            return [each for name in more for each in (name, int(name in there))]
        return 0 if what.lower() == "numpat" else there

    def _publish(self, channel: str, text: str) -> Reply:
        """Handle PUBLISH."""
        sent = self.site.memory.setdefault("published", [])
        sent.append([sent[-1][0] + 1 if sent else 1, channel, text])
        del sent[:-200]
        return int(channel in self._pubsub("channels"))

    def _subscribe(self, since: str, *channels: str) -> Reply:
        """Register a subscriber, and return the messages on its channels after the message `since`."""
        sent = self.site.memory.setdefault("published", [])
        self.site.memory.setdefault("subscribers", {}).update(dict.fromkeys(channels, self.site.wall))
        newest = sent[-1][0] if sent else 0
        return [newest, [each[1:] for each in sent if each[0] > int(since) >= 0 and each[1] in channels]]

    def _wait(self, count: str, timeout: str) -> Reply:
        """Handle WAIT. Replicas are always in sync."""
        return len(self._copies())

    def _copies(self) -> list[tuple[str, str]]:
        raise NotImplementedError

    def _debug(self, what: str, *more: str) -> Reply:
        """Handle DEBUG, which is disabled from Redis 7 on."""
        if what.lower() in ("sleep", "segfault") and str(self.site.env.get("REDIS_VERSION", "8")) < "7":
            return OK
        raise Failure(
            'ERR DEBUG command not allowed. If the enable-debug-command option is set to "local", you can run it '
            "from a "
            "local connection, otherwise you need to set this option in the configuration file, and then restart the "
            "server."
        )

    def _lastsave(self) -> Reply:
        """Handle LASTSAVE."""
        return int(self.site.memory.get("saved", self.site.started)) // SECOND

    def _bgrewriteaof(self) -> Reply:
        """Handle BGREWRITEAOF."""
        return Status("Background append only file rewriting started")

    def _hello(self, *words: str) -> Reply:
        """Handle HELLO."""
        version = self.site.env.get("REDIS_VERSION") or "8.4.0"
        return ["server", "redis", "version", version, "proto", 2, "id", self.site.served + 3, "mode", "standalone",
             "role",
                "master", "modules", []]  # fmt: skip

    def _reset(self) -> Reply:
        """Handle RESET."""
        return Status("RESET")

    def _quit(self) -> Reply:
        """Handle QUIT."""
        return OK

    def _fine(self, *words: str) -> Reply:
        return OK

    _watch = _unwatch = _multi = _fine

    def _exec(self) -> Reply:
        raise Failure("ERR EXEC without MULTI")

    def _discard(self) -> Reply:
        raise Failure("ERR DISCARD without MULTI")

    def _readonly(self) -> Reply:
        """Handle READONLY, READWRITE and ASKING, which need cluster mode."""
        if not self.clustered:
            raise Failure("ERR This instance has cluster support disabled")
        return OK

    _readwrite = _asking = _readonly

    def _lolwut(self, *words: str) -> Reply:
        """Handle LOLWUT."""
        return Status(f"Redis ver. {self.site.env.get('REDIS_VERSION') or '8.4.0'}\n")


def user(before: dict[str, Any] | None, words: tuple[str, ...]) -> dict[str, Any]:
    """Return a user with the rules of `ACL SETUSER` applied.

    >>> user(None, ("on", ">pw", "~*", "+@all"))["rules"].split()[2:]
    ['~*', 'resetchannels', '+@all']
    """
    known = dict(before or {"on": False, "secrets": [], "open": False, "keys": [], "commands": ["-@all"]})
    for word in words:
        if word in ("on", "off"):
            known["on"] = word == "on"
        elif word[0] == ">":
            known |= {"open": False, "secrets": [*known["secrets"], word[1:]]}
        elif word in ("nopass", "resetpass", "reset"):
            known |= {"open": word == "nopass", "secrets": []}
        elif word[0] in "~%" or word == "allkeys":
            known["keys"] = [*known["keys"], "~*" if word == "allkeys" else word]
        elif word in ("allcommands", "+@all"):
            known["commands"] = ["+@all"]
        elif word[0] in "+-":
            known["commands"] = [*known["commands"], word]
        elif word[0] not in "&<#" and not word.endswith(("channels", "payload")):
            raise Failure(f"ERR Error in ACL SETUSER modifier '{word}': Syntax error")
    hashes = [f"#{hashlib.sha256(secret.encode()).hexdigest()}" for secret in known["secrets"]]
    secrets = ["nopass"] if known["open"] else hashes
    channels = "&*" if "&*" in words or "allchannels" in words else "resetchannels"
    parts = ["on" if known["on"] else "off", *secrets, *known["keys"], channels, *known["commands"]]
    return {**known, "rules": " ".join(parts)}


def told(rules: str) -> list[Any]:
    """Return a user's rules in the format of `ACL GETUSER`."""
    words = rules.split()
    return [
        "flags", [word for word in words if word in ("on", "off", "nopass")],
        "passwords", [word[1:] for word in words if word[0] == "#"],
        "commands", " ".join(word for word in words if word[0] in "+-"),
        "keys", " ".join(word for word in words if word[0] in "~%"),
        "channels", " ".join(word for word in words if word[0] == "&"), "selectors", [],
    ]  # fmt: skip
