"""The Redis server. It handles one command at a time and stores its keys in a file in its container."""

from __future__ import annotations

import hashlib
import inspect
import json
from collections.abc import Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.redis import gossip, scripts
from k8slab.programs.plugins.apps.redis.acl import permit
from k8slab.programs.plugins.apps.redis.administration import Administration
from k8slab.programs.plugins.apps.redis.info import sections
from k8slab.programs.plugins.apps.redis.keyspace import COMMANDS, READING, Keyspace, dump, load
from k8slab.programs.plugins.apps.redis.monitor import note, since
from k8slab.programs.plugins.apps.redis.persistence import Persistence
from k8slab.programs.plugins.apps.redis.settings import DEFAULTS, FIXED, PROTECTED, BadSetting, normal
from k8slab.programs.plugins.apps.redis.slots import BUS, about, identity, keys_of, ranges, read, slot_of, written
from k8slab.programs.plugins.apps.redis.values import FULL, MAX_DATA, OK, Failure, Reply, Status, number
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import addresses, neighbours
from k8slab.programs.runtime.exchange import EMPTY, OTHER, REFUSED, Answer, HTTPRequest, Site
from k8slab.programs.runtime.numbers_text import leading

CHANGED = "/run/redis/config"
"""The file with the changes from `CONFIG SET`, which last until the server stops."""
HIDDEN = ("reply", "called", "choose", "change", "sub", "users", "copies", "databases", "fine", "followers",
          "admit", "meant", "setting")  # fmt: skip
"""The private methods that are not Redis commands."""
LOOPBACK = frozenset(("127.0.0.1", "::1", "-::1", "localhost"))
DENIED = (
    "DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the "
    "default user. In this mode connections are only accepted from the loopback interface."
)
OPEN = ("auth", "hello", "quit")
UNKNOWN = '{"error": "NOAUTH'
"""The prefix of the reply to an unauthenticated client."""
SCRIPTS = "/run/redis/scripts"
"""The file with the scripts from `SCRIPT LOAD`, by digest."""
FOLLOWERS = "/run/redis/replicas"
"""The file with a server's known replicas, one address and port per line."""


def encoded(reply: Reply) -> str:
    """Encode a reply as JSON for the client."""
    return json.dumps(_plain(reply), ensure_ascii=False)


def _plain(reply: Reply) -> Any:
    if isinstance(reply, Status):
        return {"status": str(reply)}
    return [_plain(each) for each in reply] if isinstance(reply, list) else reply


def _is_loopback_only(settings: Mapping[str, str]) -> bool:
    return {*settings["bind"].split()} <= LOOPBACK


@dataclass(frozen=True)
class Redis:
    """A Redis server. `given` has its start-up settings that differ from the defaults, as (name, value) pairs."""

    given: tuple[tuple[str, str], ...] = ()
    version: str = "8.4.0"
    file: str = ""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a command: `request.body` has `argv`, `db` and `auth` as JSON."""
        if request.client not in ("", *LOOPBACK) and _is_loopback_only(self.settings(site.files)):
            return Answer(REFUSED)
        if request.protocol == "http" and request.header("Host"):
            return Answer(EMPTY)  # Redis closes connections that send HTTP.
        if request.protocol != "redis":
            return Answer(OTHER)
        return Conversation(self, request, site).run()

    def places(self, port: int) -> list[str]:
        """Return the loopback address if the server was started with no other."""
        return ["127.0.0.1"] if _is_loopback_only(self.settings({})) else []

    def settings(self, files: Mapping[str, str]) -> dict[str, str]:
        """Return the effective configuration."""
        return {**DEFAULTS, **dict(self.given), **json.loads(files.get(CHANGED) or "{}")}


class Conversation(Administration, Persistence):
    """The server's handler for one command."""

    def __init__(self, server: Redis, request: HTTPRequest, site: Site) -> None:
        self.server, self.request, self.site = server, request, site
        self.settings = server.settings(site.files)
        asked = json.loads(request.body)
        self.argv: list[str] = asked["argv"]
        self.db, self.password, self.user = str(asked.get("db", 0)), asked.get("auth", ""), asked.get("user", "")
        self.writes: dict[str, str | None] = {}
        self.exits: int | None = None
        folder = self.settings["dir"].rstrip("/")
        self.started_with, self.version = {**DEFAULTS, **dict(server.given)}, server.version
        self.log: list[str] = []
        self.far = request.client not in ("", *LOOPBACK)
        self.clustered = self.settings["cluster-enabled"] == "yes"
        self.table = f"{folder}/{self.settings['cluster-config-file']}"
        self.nodes = read(site.files.get(self.table, "")) if self.clustered else []
        self.id = identity(site.hostname)

    def run(self) -> Answer:
        """Run the command, and return the response."""
        greeted = self._greeted()
        try:
            name = self.argv[0].lower()
            if name != "monitor" and not self.request.unheard:
                note(self.site.memory, self.site.wall, self.db, self.request.peer, self.argv)
            gossip.announce(self)
            reply = self._reply(name, self.argv[1:])
            text = encoded(reply)
        except Failure as failure:
            text = json.dumps({"error": str(failure)})
        return Answer(200, text, greeted, tuple(self.log), tuple(self.writes.items()), self.exits)

    def _greeted(self) -> tuple[tuple[str, str], ...]:
        """Authenticate with the client's initial credentials. If that fails, return the error as a response header."""
        try:
            if self.password:
                self._auth(*filter(None, (self.user, self.password)))
        except Failure as failure:
            return (("auth", str(failure)),)
        return ()

    @property
    def master(self) -> tuple[str, str] | None:
        """The address and port of this server's master, or None if it is not a replica."""
        own = next((node for node in self.nodes if node.id == self.id), None)
        if own is not None and own.master:
            host, _, port = next(node.address for node in self.nodes if node.id == own.master).rpartition(":")
            return host, port
        given = self.settings["replicaof"].split()
        return (given[0], given[1]) if given else None

    @cached_property
    def replicas(self) -> list[tuple[str, str]]:
        """The addresses and ports of this server's reachable replicas."""
        if self.clustered:
            places = [node.address.rpartition(":") for node in self.nodes if node.master == self.id]
            return [(host, port) for host, _, port in places]
        known = [(host, port) for host, port in self._followers() if self.reaches(host, port)]
        if self.request.hops or self.master is not None:
            return known
        # Replicas of this Pod's predecessor reconnect to it by its host name.
        port, own = self.settings["port"], f'["slave", "{self.site.hostname}.'
        others = [host for host in neighbours(self.site) if host not in addresses(self.site)]
        found = [(host, port) for host in others if (host, port) not in known]
        return [each for each in found if self.passed_on(*each, ["role"]).body.startswith(own)] + known

    def _reply(self, name: str, args: list[str]) -> Reply:
        self._admit(name, args)
        name = self._meant(name)
        own = getattr(self, f"_{name}", None) if name.isalnum() and name not in HIDDEN else None
        if own is not None:
            return self._called(name, own, args)
        if name not in COMMANDS:
            shown = "".join(f"'{arg}' " for arg in args)
            raise Failure(f"ERR unknown command '{self.argv[0]}', with args beginning with: {shown}")
        if self.clustered:
            self._in_slot(name, args)
        elif self.settings["replicaof"]:
            return self._from_master(name)
        return self._on_keys(name, args)

    def _admit(self, name: str, args: list[str]) -> None:
        """Raise Failure if the client is not authenticated or may not run the command."""
        wanted, known = self.settings["requirepass"], self._users().get(self.user or "default")
        if self.far and self.settings["protected-mode"] == "yes" and not (wanted or known):
            raise Failure(DENIED)
        entered = not wanted or self.password == wanted
        if known:
            entered = known["on"] and (known["open"] or self.password in known["secrets"])
        if not entered and name not in OPEN:
            raise Failure("NOAUTH Authentication required.")
        if known:
            permit(known, self.user or "default", name, keys_of(name, args))

    def _meant(self, name: str) -> str:
        """Resolve a command name through `rename-command`. Returns "" for a name that was renamed or disabled."""
        lines = self.started_with.get("rename-command", "").lower().splitlines()
        renamed = dict(line.partition(" ")[::2] for line in lines)
        return next((old for old, new in renamed.items() if new == name), "" if name in renamed else name)

    def _in_slot(self, name: str, args: list[str]) -> None:
        """Check that this server owns the slot of the command's keys. Raises Failure with MOVED or CROSSSLOT."""
        slots = {slot_of(key) for key in keys_of(name, args)}
        if len(slots) > 1:
            raise Failure("CROSSSLOT Keys in request don't hash to the same slot")
        for slot in slots:
            holder = next((node for node in self.nodes if any(a <= slot <= b for a, b in node.ranges)), None)
            if holder is None:
                raise Failure("CLUSTERDOWN Hash slot not served")
            if holder.id != self.id:
                gossip.locate(self, holder)
                holder = next(node for node in self.nodes if node.id == holder.id)
                gossip.check_master(self, holder)
                raise Failure(f"MOVED {slot} {holder.address}")

    @staticmethod
    def _called(name: str, action: Any, args: list[str]) -> Reply:
        try:
            return action(*args)
        except TypeError:
            # Inspecting the signature costs more than most commands, so it is done only after an error.
            try:
                inspect.signature(action).bind(*args)
            except TypeError:
                raise Failure(f"ERR wrong number of arguments for '{name}' command") from None
            raise

    def _on_keys(self, name: str, args: list[str]) -> Reply:
        self.site.budget.spend(len(self.kept) // 64)
        data = self._databases()
        keys = Keyspace(data.setdefault(self.db, {}), self.site.wall // MILLISECOND, self._choose)
        if name in READING and args and name not in ("keys", "scan", "object", "memory"):
            counter = "hits" if args[0] in keys.data else "misses"
            self.site.memory[counter] = self.site.memory.get(counter, 0) + (not self.request.unheard)
        reply = self._called(name, getattr(keys, COMMANDS[name]), args)
        if name not in READING:
            text = dump(data)
            most = min(int(self.settings["maxmemory"]) or MAX_DATA, MAX_DATA)
            if len(text) > most:
                raise Failure(FULL)
            self.keep(text)
            for host, port in self._followers():
                self.passed_on(host, port, ["psync", text])
        return reply

    def _followers(self) -> list[tuple[str, str]]:
        """Return all replicas that have ever connected, whether or not they are reachable."""
        lines = [line.split() for line in self.site.files.get(FOLLOWERS, "").splitlines()]
        return [] if self.clustered else [(host, port) for host, port in lines]

    def _choose(self, below: int) -> int:
        return int(hashlib.md5(f"{self.site.wall} {self.site.hostname}".encode()).hexdigest(), 16) % below

    def _from_master(self, name: str) -> Reply:
        """Answer a command on a replica, which reads its master's data and rejects writes."""
        if name not in READING:
            raise Failure("READONLY You can't write against a read only replica.")
        host, port = self.settings["replicaof"].split()[:2]
        answer = self.passed_on(host, port, self.argv)
        if answer.status <= 0 or answer.body.startswith(UNKNOWN):
            return self._on_keys(name, self.argv[1:])
        reply = json.loads(answer.body)
        if isinstance(reply, dict) and "error" in reply:
            raise Failure(reply["error"])
        return Status(reply["status"]) if isinstance(reply, dict) else reply

    def reaches(self, host: str, port: str) -> bool:
        """Return whether another server is reachable."""
        return self.passed_on(host, port, ["ping"]).status > 0

    def follows(self, host: str, port: str) -> bool:
        """Return whether a master is reachable and accepts the password."""
        answer = self.passed_on(host, port, ["ping"])
        return answer.status > 0 and not answer.body.startswith(UNKNOWN)

    def passed_on(self, host: str, port: str, argv: list[str]) -> Answer:
        """Send a command to another server, and return its response."""
        asked = {"argv": argv, "db": self.db, "auth": self.settings["masterauth"]}
        hops = self.request.hops + 1
        onward = HTTPRequest(protocol="redis", body=json.dumps(asked), host=host, port=int(port), hops=hops)
        return self.site.ask(queries.Exchange(host, int(port), onward)) if self.site.ask and hops < 8 else Answer(0)

    # -- commands of the server itself ------------------------------------------------------------------------------

    def _ping(self, text: str | None = None) -> Reply:
        return Status("PONG") if text is None else text

    def _echo(self, text: str) -> Reply:
        return text

    def _auth(self, first: str, second: str | None = None) -> Reply:
        wanted, own = self.settings["requirepass"], self._users().get("default" if second is None else first)
        if own is not None:
            if not own["on"] or not (own["open"] or (second or first) in own["secrets"]):
                raise Failure("WRONGPASS invalid username-password pair or user is disabled.")
            return OK
        if not wanted and second is None:
            raise Failure(
                "ERR AUTH <password> called without any password configured for the default user. Are you sure your "
                "configuration is correct?"
            )
        if (wanted and (second or first) != wanted) or (second is not None and first != "default"):
            raise Failure("WRONGPASS invalid username-password pair or user is disabled.")
        return OK

    def _monitor(self, last: str = "-1") -> Reply:
        """Return the commands after number `last`. Monitoring clients poll this method."""
        return since(self.site.memory, int(leading(last)))

    def _select(self, index: str) -> Reply:
        if not 0 <= number(index) < int(self.settings["databases"]):
            raise Failure("ERR DB index is out of range")
        return OK

    def _flushall(self, mode: str = "") -> Reply:
        self.keep("{}")
        return OK

    def _time(self) -> Reply:
        return [str(self.site.wall // SECOND), str(self.site.wall % SECOND)]

    def _role(self) -> Reply:
        if self.master is not None:
            return ["slave", self.master[0], int(self.master[1]), "connected", 14]
        copies = self.replicas
        return ["master", 14 if copies else 0, [[host, port, "14"] for host, port in copies]]

    def _replconf(self, what: str, port: str) -> Reply:
        """Run REPLCONF, with which a replica announces its listening port to its master."""
        known = self.site.files.get(FOLLOWERS, "").splitlines()
        self.say("*", f"Replica {self.request.client}:{port} asks for synchronization")
        self.say("*", f"Synchronization with replica {self.request.client}:{port} succeeded")
        self.writes[FOLLOWERS] = "".join(
            f"{line}\n" for line in dict.fromkeys([*known, f"{self.request.client} {port}"])
        )
        return OK

    def _psync(self, text: str = "") -> Reply:
        """Run PSYNC: a master returns all its data, and a replica stores the data that its master sent."""
        if not text:
            return self.kept
        if self.settings["replicaof"]:
            self.writes[self.path] = text
        return OK

    def _replicaof(self, host: str, port: str) -> Reply:
        self._change("replicaof", "" if host.lower() == "no" else f"{host} {port}")
        if host.lower() != "no":
            self.writes[FOLLOWERS] = ""
            self.passed_on(host, port, ["replconf", "listening-port", self.settings["port"]])
            answer = self.passed_on(host, port, ["psync"])
            text = json.loads(answer.body) if answer.status > 0 else ""
            if text and isinstance(text, str):
                self.writes[self.path] = text
        return OK

    _slaveof = _replicaof

    def _copies(self) -> list[tuple[str, str]]:
        return self.replicas

    def _databases(self) -> dict[str, Any]:
        return load(self.kept)

    def _move(self, key: str, index: str) -> Reply:
        """Run the MOVE command."""
        data = self._databases()
        own, other = data.get(self.db, {}), data.setdefault(str(number(index)), {})
        if key not in own or key in other:
            return 0
        other[key] = own.pop(key)
        self.writes[self.path] = dump(data)
        return 1

    def _swapdb(self, first: str, second: str) -> Reply:
        """Run the SWAPDB command."""
        data = self._databases()
        data[first], data[second] = data.get(second, {}), data.get(first, {})
        self.writes[self.path] = dump(data)
        return OK

    def _eval(self, text: str, keys: str, *words: str) -> Reply:
        return scripts.run(text, [keys, *words], lambda argv: self._reply(argv[0].lower(), argv[1:]))

    def _evalsha(self, digest: str, keys: str, *words: str) -> Reply:
        known = json.loads(self.site.files.get(SCRIPTS) or "{}")
        if digest.lower() not in known:
            raise Failure("NOSCRIPT No matching script. Please use EVAL.")
        return self._eval(known[digest.lower()], keys, *words)

    def _script(self, what: str, *more: str) -> Reply:
        known = json.loads(self.site.files.get(SCRIPTS) or "{}")
        if what.lower() == "load" and len(more) == 1:
            digest = hashlib.sha1(more[0].encode()).hexdigest()
            self.writes[SCRIPTS] = json.dumps({**known, digest: more[0]})
            return digest
        if what.lower() == "exists":
            return [int(each.lower() in known) for each in more]
        if what.lower() == "flush":
            self.writes[SCRIPTS] = "{}"
            return OK
        raise Failure(f"ERR unknown subcommand '{what}'. Try SCRIPT HELP.")

    def _cluster(self, what: str, *more: str) -> Reply:
        if not self.clustered:
            raise Failure("ERR This instance has cluster support disabled")
        what = what.lower()
        # This internal subcommand replaces the gossip with which real nodes find each other.
        if what == "joined" and more:
            self.writes[self.table] = more[0]
            return OK
        if what == "reset":
            if self.master is None and self._databases().get("0"):
                raise Failure("ERR CLUSTER RESET can't be called with master nodes containing keys")
            self.writes[self.table] = ""
            return OK
        if what in ("nodes", "slots"):
            gossip.locate(self, *self.nodes)
            for master in (node for node in self.nodes if node.width and gossip.has_replica(self, node)):
                gossip.check_master(self, master)
        if what == "keyslot" and more:
            return slot_of(more[0])
        # This internal subcommand replaces MIGRATE: it imports keys, or exports those that other nodes now own.
        if what == "handed" and more:
            return self._handed(more[0])
        if what in ("countkeysinslot", "getkeysinslot") and more:
            keys = [key for key in self._databases().get("0", {}) if slot_of(key) == number(more[0])]
            return len(keys) if what.startswith("count") else keys[: number(more[1])]
        port = self.settings["port"]
        lone = f"{self.id} :{port}@{int(port) + BUS} myself,master - 0 0 0 connected\n"
        now = self.site.wall // MILLISECOND
        found: dict[str, Any] = {
            "info": lambda: Status(about(self.nodes, self.id, self._failed_slots())), "myid": lambda: self.id,
            "nodes": lambda: Status(written(self.nodes, self.id, now) if self.nodes else lone),
            "slots": lambda: ranges(self.nodes),
        }  # fmt: skip
        if what not in found:
            raise Failure(f"ERR unknown subcommand or wrong number of arguments for '{what}'. Try CLUSTER HELP.")
        return found[what]()

    def _failed_slots(self) -> int:
        """Return the number of slots whose master is down and has no replica."""
        alone = [node for node in self.nodes if node.width and not gossip.has_replica(self, node)]
        gossip.locate(self, *alone)
        ids = {node.id for node in alone}
        return sum(node.width for node in self.nodes if node.id in ids and gossip.is_down(self, node))

    def _handed(self, text: str) -> Reply:
        """Import keys, or export the keys whose slots this server no longer owns."""
        data = self._databases()
        table = data.setdefault("0", {})
        if text:
            table.update(json.loads(text))
            gone: dict[str, Any] = {}
        else:
            own = {slot for node in self.nodes if node.id == self.id for slot in node.slots}
            gone = {key: table.pop(key) for key in [*table] if slot_of(key) not in own}
        self.writes[self.path] = dump(data)
        return json.dumps(gone)

    def _config(self, action: str, *args: str) -> Reply:
        if action.lower() == "get" and args:
            chosen = [name for name in self.settings if any(fnmatchcase(name, each.lower()) for each in args)]
            return [each for name in chosen for each in (name, self.settings[name])]
        if action.lower() == "set" and args and len(args) % 2 == 0:
            for name, value in [self._setting(*pair) for pair in zip(args[::2], args[1::2], strict=True)]:
                self._change(name, value)
            if self.settings["appendonly"] == "yes":
                self.note_down([])
            return OK
        if action.lower() == "rewrite" and not self.server.file:
            raise Failure("ERR The server is running without a config file")
        if action.lower() == "rewrite" and self.site.read_only is not None and self.site.read_only(self.server.file):
            raise Failure("ERR Rewriting config file: Read-only file system")
        if action.lower() == "rewrite":
            changed = json.loads(self.site.files.get(CHANGED) or "{}")
            lines = [f"{name} {value or json.dumps(value)}\n" for name, value in changed.items()]
            self.writes[self.server.file] = "".join([self.site.files.get(self.server.file, ""), "\n", *lines])
        if action.lower() in ("resetstat", "rewrite"):
            return OK
        raise Failure(f"ERR unknown subcommand or wrong number of arguments for '{action}'. Try CONFIG HELP.")

    def _setting(self, given: str, value: str) -> tuple[str, str]:
        """Validate and normalize a name and value for `CONFIG SET`. Raises Failure."""
        name, failed = given.lower(), f"ERR CONFIG SET failed (possibly related to argument '{given}') - "
        if name not in DEFAULTS:
            raise Failure(f"ERR Unknown option or number of arguments for CONFIG SET - '{given}'")
        if name in FIXED:
            raise Failure(failed + "can't set immutable config")
        if name in PROTECTED and self.version >= "7" and self.settings["enable-protected-configs"] == "no":
            raise Failure(failed + "can't set protected config")
        try:
            return name, normal(name, value)
        except BadSetting as error:
            raise Failure(failed + str(error)) from None

    def _change(self, name: str, value: str) -> None:
        changed = json.loads(self.writes.get(CHANGED) or self.site.files.get(CHANGED) or "{}")
        self.settings[name] = value
        self.writes[CHANGED] = json.dumps({**changed, name: value})

    def sections(self) -> dict[str, str]:
        """Return the output of INFO, by section."""
        return sections(self)

    def _info(self, *names: str) -> Reply:
        wanted = [name.lower() for name in names]
        texts = [text for name, text in self.sections().items() if not wanted or name in wanted or "all" in wanted]
        return Status("\r\n".join(texts))
