"""Persistence of redis: RDB and AOF files.

A real server with save points writes a snapshot when it stops; the simulation updates that file after every change. A
server without persistence, or with a read-only directory, keeps its keys in a file that is lost with the container.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping

from k8slab.programs.plugins.apps.redis.keyspace import load
from k8slab.programs.plugins.apps.redis.values import OK, Failure, Reply, Status
from k8slab.programs.runtime.exchange import Site
from k8slab.programs.runtime.origin import redis_date

PASSING = "/run/redis/keys"
MAX_JOURNAL = 1 << 14
"""The maximum number of characters of commands that are recorded in the append-only file."""
STOPPED = (
    "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that "
    "may modify the data set are disabled, because this instance is configured to report errors during writes if RDB "
    "snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB "
    "error."
)


def snapshot(settings: Mapping[str, str]) -> str:
    """Return the path of the RDB file that SAVE writes."""
    return posixpath.join(settings["dir"], settings["dbfilename"])


def journal(settings: Mapping[str, str], version: str) -> dict[str, str]:
    """Return the initial AOF files by path: first the command log, and then the base file with the keys."""
    name = settings["appendfilename"]
    if version < "7":
        return {posixpath.join(settings["dir"], name): ""}
    path = posixpath.join(settings["dir"], settings["appenddirname"], name)
    listed = f"file {name}.1.base.rdb seq 1 type b\nfile {name}.1.incr.aof seq 1 type i\n"
    return {f"{path}.1.incr.aof": "", f"{path}.1.base.rdb": "", f"{path}.manifest": listed}


def lasting(settings: Mapping[str, str], version: str) -> str:
    """Return the path of the file from which a server with these settings loads its keys."""
    return (
        [*journal(settings, version)][1] if settings["appendonly"] == "yes" and version >= "7" else snapshot(settings)
    )


def found(files: Mapping[str, str], settings: Mapping[str, str], version: str) -> list[str]:
    """Return the start-up log lines about loading existing data."""
    text = files.get(lasting(settings, version))
    if not text:
        return []
    if settings["appendonly"] == "yes":
        return ["DB loaded from append only file: 0.000 seconds"]
    count = sum(map(len, load(text).values()))
    return [f"Done loading RDB, keys loaded: {count}, keys expired: 0.", "DB loaded from disk: 0.000 seconds"]


class Persistence:
    """A mixin that stores a server's keys, and implements the commands that save them."""

    site: Site
    argv: list[str]
    settings: dict[str, str]
    started_with: dict[str, str]
    version: str
    writes: dict[str, str | None]
    log: list[str]
    exits: int | None

    def say(self, mark: str, text: str) -> None:
        """Add a line to the server's log, if the log level allows it."""
        if mark == "#" or self.settings["loglevel"] != "warning":
            self.log.append(f"1:M {redis_date(self.site.wall)} {mark} {text}")

    @property
    def locked(self) -> bool:
        """Whether the data directory is read-only. Before version 8, the image declares a writable volume there."""
        declared = self.settings["dir"] == "/data" and re.match(r"[2-7]\.", self.version)
        return self.site.read_only is not None and self.site.read_only(snapshot(self.settings)) and not declared

    @property
    def path(self) -> str:
        """The path of the file with the current keys."""
        first = self.started_with
        return (
            lasting(first, self.version)
            if (first["save"] or first["appendonly"] == "yes") and not self.locked
            else PASSING
        )

    @property
    def kept(self) -> str:
        """All keys, serialized."""
        return (
            self.writes.get(self.path)
            or self.site.files.get(self.path)
            or self.site.files.get(snapshot(self.settings), "")
        )

    def keep(self, text: str) -> None:
        """Store the keys after a command. Raises Failure if writes are blocked after a failed snapshot."""
        memory = self.site.memory
        if memory.get("unsaved") and self.settings["save"] and self.settings["stop-writes-on-bgsave-error"] == "yes":
            raise Failure(STOPPED)
        memory.setdefault("snapshot", self.kept)
        memory["changes"] = memory.get("changes", 0) + 1
        if self.settings["appendonly"] == "yes":
            self.note_down(self.argv)
        self.writes[self.path] = text
        if self.settings["save"] and not self.started_with["save"] and not self.locked:
            self.writes[snapshot(self.settings)] = text

    def note_down(self, argv: list[str]) -> None:
        """Append a command to the AOF, and create its files if necessary."""
        files = journal(self.settings, self.version)
        self.writes.update({path: text for path, text in files.items() if path not in self.site.files})
        path = next(iter(files))
        before = self.site.files.get(path) or _wire(["SELECT", "0"])
        if argv and len(before) < MAX_JOURNAL:
            self.writes[path] = before + _wire(argv)

    def saved(self) -> bool:
        """Write a snapshot, and return whether that succeeded."""
        memory = self.site.memory
        if self.locked:
            where = f"(in server root dir {self.settings['dir']})"
            self.say("#", f"Failed opening the temp RDB file temp-1.rdb {where} for saving: Read-only file system")
            return False
        self.writes[snapshot(self.settings)] = memory["snapshot"] = self.kept or "{}"
        memory.update(changes=0, saves=memory.get("saves", 0) + 1, saved=self.site.wall)
        self.say("*", "DB saved on disk")
        return True

    def _save(self) -> Reply:
        if not self.saved():
            raise Failure("ERR")
        return OK

    def _bgsave(self, schedule: str = "") -> Reply:
        self.say("*", "Background saving started by pid 27")
        done = self.saved()
        self.site.memory["unsaved"] = not done
        self.say(*(("*", "Background saving terminated with success") if done else ("#", "Background saving error")))
        return Status("Background saving started")

    def _shutdown(self, *mode: str) -> Reply:
        words = {word.lower() for word in mode}
        self.say("*", "User requested shutdown...")
        if "save" in words or (self.settings["save"] and "nosave" not in words):
            self.say("*", "Saving the final RDB snapshot before exiting.")
            if not self.saved():
                raise Failure("ERR Errors trying to SHUTDOWN. Check logs.")
        elif "snapshot" in self.site.memory and self.settings["appendonly"] == "no":
            self.writes[self.path] = self.site.memory["snapshot"] or None
        self.say("#", "Redis is now ready to exit, bye bye...")
        self.exits = 0
        return OK


def _wire(argv: list[str]) -> str:
    return f"*{len(argv)}\r\n" + "".join(f"${len(word.encode())}\r\n{word}\r\n" for word in argv)
