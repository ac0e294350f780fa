"""Redis Sentinel: a server that stores no keys but tells clients which server is the master (sentinel.c).

It checks its masters only when it gets a request, and then fails over to a replica if a master is unreachable.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.redis.server import Conversation, Redis
from k8slab.programs.plugins.apps.redis.slots import identity
from k8slab.programs.plugins.apps.redis.values import Failure, Reply, Status
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import neighbours
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import redis_date

PORT = "26379"
STATE = "/run/redis/sentinel.json"
"""The file with the discovered state. A real Sentinel writes this state into its configuration."""
MOST_MOVES = 4
"""The maximum number of attempts to find a master that has moved."""
ANSWERED = frozenset(("ping", "auth", "hello", "info", "sentinel", "role", "shutdown", "config"))


class Master(NamedTuple):
    """A master, as configured by `sentinel monitor`."""

    name: str
    host: str
    port: str
    quorum: str


def monitored(directives: str) -> tuple[Master, ...]:
    """Parse the masters from the `sentinel ...` lines of a configuration.

    >>> monitored("monitor mymaster redis-0 6379 2\\ndown-after-milliseconds mymaster 5000")
    (Master(name='mymaster', host='redis-0', port='6379', quorum='2'),)
    """
    lines = (line.split() for line in directives.splitlines())
    return tuple(Master(*words[1:]) for words in lines if words[:1] == ["monitor"] and len(words) == 5)


@dataclass(frozen=True)
class Sentinel(Redis):
    """A sentinel with its configuration."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a command."""
        return Watch(self, request, site).run() if request.protocol == "redis" else Answer(OTHER)


class Watch(Conversation):
    """A Sentinel's handler for one command."""

    def __init__(self, server: Redis, request: HTTPRequest, site: Site) -> None:
        super().__init__(server, request, site)
        self.known: dict[str, Any] = json.loads(site.files.get(STATE) or "{}")
        self.said: list[str] = []

    def run(self) -> Answer:
        """Run the command, and return the response."""
        answer = super().run()
        return answer._replace(log=tuple(f"1:X {redis_date(self.site.wall)} # {line}" for line in self.said))

    def _reply(self, name: str, args: list[str]) -> Reply:
        if name not in ANSWERED:
            shown = "".join(f"'{arg}' " for arg in args)
            raise Failure(f"ERR unknown command '{self.argv[0]}', with args beginning with: {shown}")
        return super()._reply(name, args)

    @property
    def masters(self) -> tuple[Master, ...]:
        """The masters that this Sentinel monitors."""
        return monitored(self.settings.get("sentinel", ""))

    def option(self, name: str, usual: str, master: str = "") -> str:
        """Return a configuration option, either a global one or one for a master."""
        lines = (line.split() for line in self.settings.get("sentinel", "").splitlines())
        found = [words[-1] for words in lines if words[:1] == [name] and words[1:-1] == ([master] if master else [])]
        return found[-1] if found else usual

    # -- masters and their replicas ---------------------------------------------------------------------------------

    def _address(self, host: str) -> str:
        """Return the address that is announced for a host: its IP address, or its name with `announce-hostnames`."""
        if self.site.ask is None or self.option("announce-hostnames", "no") == "yes":
            return host
        return next(iter(self.site.ask(queries.Resolve(host)).addresses), host)

    def _told(self, master: Master, place: tuple[str, str], *argv: str) -> Any:
        """Send a command to a Redis server, and return the reply, or None if the server is unreachable."""
        self.settings["masterauth"] = self.option("auth-pass", "", master.name)
        answer = self.passed_on(*place, list(argv))
        return json.loads(answer.body) if answer.status > 0 else None

    def _report(self, master: Master, place: tuple[str, str]) -> dict[str, str] | None:
        """Return a server's INFO replication fields, or None if the server is unreachable."""
        told = self._told(master, place, "info", "replication")
        told = told.get("status", "") if isinstance(told, dict) else told
        rows = (line.partition(":") for line in str(told or "").splitlines())
        return {name: value for name, _, value in rows if value} or None

    def place(self, master: Master) -> tuple[str, str]:
        """Return a master's current address, after a failover if one is needed."""
        own = self.known.setdefault(master.name, {"at": [self._address(master.host), master.port], "replicas": []})
        for _ in range(MOST_MOVES):
            report = self._report(master, (own["at"][0], own["at"][1]))
            if report is None:
                if not self.replace(master):
                    break
            elif report.get("role") == "slave":
                # Another Sentinel has already performed the failover.
                own["at"] = [report["master_host"], report["master_port"]]
            else:
                named = [dict(pair.split("=") for pair in value.split(",")) for name, value in report.items()
                         if name.startswith("slave") and name[5:].isdigit()]  # fmt: skip
                others = [[each["ip"], each["port"]] for each in named]
                own["replicas"] = others + [each for each in own["replicas"] if each not in (*others, own["at"])]
                break
        self.writes[STATE] = json.dumps(self.known)
        return own["at"][0], own["at"][1]

    def _candidates(self, master: Master) -> list[tuple[str, str]]:
        """Return the candidates for a failover: the master's replicas, and its peers behind a headless Service."""
        own = self.known[master.name]
        domain = master.host.partition(".")[2]
        found = self.site.ask(queries.Resolve(domain)).addresses if domain and self.site.ask is not None else ()
        places = [(host, port) for host, port in own["replicas"]] + [(host, master.port) for host in found]
        return [each for each in dict.fromkeys(places) if list(each) != own["at"]]

    def replace(self, master: Master) -> bool:
        """Fail over: promote a replica, and point the other replicas at it. Return whether there was a replica."""
        own, reports = self.known[master.name], {}
        for place in self._candidates(master):
            if report := self._report(master, place):
                reports[place] = report
        if not reports:
            return False
        old, new = own["at"], min(reports, key=lambda place: reports[place].get("role") != "master")
        self._told(master, new, "replicaof", "no", "one")
        others = [place for place in (*reports, (old[0], old[1])) if place != new]
        for place in others:
            self._told(master, place, "replicaof", *new)
        own.update(at=list(new), replicas=[list(place) for place in others], epoch=own.get("epoch", 0) + 1)
        self.said.append(f"+switch-master {master.name} {' '.join(old)} {' '.join(new)}")
        return True

    @cached_property
    def others(self) -> list[str]:
        """The addresses of the other sentinels."""
        here = {self._address(self.site.hostname), "127.0.0.1"}
        port = self.settings["port"]
        return [each for each in neighbours(self.site) if each not in here and self.reaches(each, port)]

    # -- commands ---------------------------------------------------------------------------------------------------

    def _role(self) -> Reply:
        return ["sentinel", [master.name for master in self.masters]]

    def sections(self) -> dict[str, str]:
        """Return the output of INFO, by section."""
        rows = []
        for number, one in enumerate(self.masters):
            address, copies = ":".join(self.place(one)), len(self.known[one.name]["replicas"])
            rows.append(
                f"master{number}:name={one.name},status=ok,address={address},slaves={copies},"
                f"sentinels={len(self.others) + 1}"
            )
        found = super().sections()
        sentinel = "\r\n".join(["# Sentinel", f"sentinel_masters:{len(rows)}", "sentinel_tilt:0", *rows, ""])
        return {**{name: found[name] for name in ("server", "clients", "cpu", "stats")}, "sentinel": sentinel}

    def _sentinel(self, action: str, name: str = "", *more: str) -> Reply:
        verb = action.lower()
        if verb == "masters":
            return [self._master(master) for master in self.masters]
        if verb == "myid":
            return self.id
        found = next((master for master in self.masters if master.name == name), None)
        if verb == "get-master-addr-by-name":
            return list(self.place(found)) if found else None
        if verb not in ("master", "replicas", "slaves", "sentinels", "ckquorum", "failover", "reset"):
            raise Failure(f"ERR unknown subcommand '{action}'. Try SENTINEL HELP.")
        if found is None:
            raise Failure("ERR No such master with that name")
        place = self.place(found)
        if verb == "failover":
            if not self.replace(found):
                raise Failure("NOGOODSLAVE No suitable replica to promote")
            self.writes[STATE] = json.dumps(self.known)
            return Status("OK")
        if verb == "ckquorum":
            usable = len(self.others) + 1
            if usable < int(found.quorum):
                raise Failure(
                    f"NOQUORUM {usable} usable Sentinels. Not enough available Sentinels to reach the specified quorum "
                    "for this master"
                )
            return Status(f"OK {usable} usable Sentinels. Quorum and failover authorization can be reached")
        if verb == "reset":
            return 1
        if verb == "sentinels":
            return [self._fields(each, self.settings["port"], "sentinel") for each in self.others]
        copies = self.known[found.name]["replicas"]
        return self._master(found) if verb == "master" else [self._replica(found, place, *each) for each in copies]

    def _fields(self, host: str, port: str, kind: str, name: str = "", more: Mapping[str, Any] = {}) -> list[Reply]:
        """Return the description of a server as a flat list of field names and values."""
        own = identity(host)
        known = {
            "name": name or (own if kind == "sentinel" else f"{host}:{port}"), "ip": host, "port": port, "runid": own,
            "flags": kind, "link-pending-commands": 0, "link-refcount": 1, "last-ping-sent": 0,
            "last-ok-ping-reply": 512, "last-ping-reply": 512, "down-after-milliseconds": 30000, **more,
        }  # fmt: skip
        return [str(word) for pair in known.items() for word in pair]

    def _master(self, master: Master) -> list[Reply]:
        host, port = self.place(master)
        own, name = self.known[master.name], master.name
        return self._fields(host, port, "master" if self._report(master, (host, port)) else "s_down,master", name, {
            "down-after-milliseconds": self.option("down-after-milliseconds", "30000", name), "info-refresh": 4211,
            "role-reported": "master", "role-reported-time": (self.site.wall - self.site.started) // MILLISECOND,
            "config-epoch": own.get("epoch", 0), "num-slaves": len(own["replicas"]),
            "num-other-sentinels": len(self.others), "quorum": master.quorum,
            "failover-timeout": self.option("failover-timeout", "180000", name),
            "parallel-syncs": self.option("parallel-syncs", "1", name),
        })  # fmt: skip

    def _replica(self, master: Master, place: tuple[str, str], host: str, port: str) -> list[Reply]:
        there = self._report(master, (host, port))
        return self._fields(host, port, "slave" if there else "s_down,slave,disconnected", more={
            "down-after-milliseconds": self.option("down-after-milliseconds", "30000", master.name),
            "info-refresh": 4211, "role-reported": "slave", "master-link-down-time": 0,
            "master-link-status": "ok" if there else "err", "master-host": place[0], "master-port": place[1],
            "slave-priority": 100, "slave-repl-offset": 14, "replica-announced": 1,
        })  # fmt: skip
