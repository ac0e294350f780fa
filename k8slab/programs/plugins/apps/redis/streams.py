"""Redis streams: ordered entries, and consumer groups."""

from __future__ import annotations

import re
from typing import Any

from k8slab.programs.plugins.apps.redis.values import OK, Failure, Reply, Values, number

Entry = list[Any]
"""A stream entry: its ID, and its fields with their values."""


def place(text: str, last: bool = False) -> tuple[int, int]:
    """Parse an entry ID into a pair of numbers. Raises Failure."""
    if text in ("-", "+"):
        return (0, 0) if text == "-" else (1 << 64, 0)
    if not re.fullmatch(r"\d+(-\d+)?", text):
        raise Failure("ERR Invalid stream ID specified as stream command argument")
    first, sign, second = text.partition("-")
    return int(first), int(second) if sign else (1 << 64) * last


class Streams(Values):
    """The stream commands. A stream has `entries`, its `last` ID, and `groups`."""

    def _stream(self, key: str) -> dict[str, Any]:
        return dict(self.held(key, "stream") or {"entries": [], "last": "0-0", "groups": {}})

    def xadd(self, key: str, *words: str) -> Reply:
        """Run the XADD command."""
        rest = list(words)
        if rest[:1] and rest[0].upper() == "NOMKSTREAM":
            if key not in self.data:
                return None
            rest.pop(0)
        most = None
        if rest[:1] and rest[0].upper() == "MAXLEN":
            rest.pop(0)
            rest = rest[1:] if rest[:1] in (["~"], ["="]) else rest
            most = number(rest.pop(0))
        if len(rest) < 3 or not len(rest) % 2:
            raise Failure("ERR wrong number of arguments for 'xadd' command")
        stream, wanted = self._stream(key), rest[0]
        last = place(stream["last"])
        new = place(wanted.removesuffix("-*")) if wanted != "*" else (self.now, 0)
        if wanted == "*" or wanted.endswith("-*"):
            new = (last[0], last[1] + 1) if last[0] >= new[0] else (new[0], 0)
        elif new <= last:
            raise Failure("ERR The ID specified in XADD is equal or smaller than the target stream top item")
        stream["last"] = f"{new[0]}-{new[1]}"
        stream["entries"] = [*stream["entries"], [stream["last"], rest[1:]]][-most if most else None :]
        self.data[key] = ["stream", stream, None]
        return stream["last"]

    def xlen(self, key: str) -> Reply:
        """Run the XLEN command."""
        return len(self._stream(key)["entries"])

    def _between(self, key: str, first: str, last: str) -> list[Entry]:
        low, high = place(first), place(last, True)
        return [entry for entry in self._stream(key)["entries"] if low <= place(entry[0]) <= high]

    def xrange(self, key: str, first: str, last: str, *options: str) -> Reply:
        """Run the XRANGE command."""
        return self._between(key, first, last)[: number(options[1]) if len(options) > 1 else None]

    def xrevrange(self, key: str, last: str, first: str, *options: str) -> Reply:
        """Run the XREVRANGE command."""
        return self._between(key, first, last)[::-1][: number(options[1]) if len(options) > 1 else None]

    def _parse_read_arguments(self, words: tuple[str, ...]) -> tuple[int | None, list[tuple[str, str]]]:
        """Parse the arguments of XREAD into the COUNT, and the start ID for each stream."""
        upper = [word.upper() for word in words]
        if "STREAMS" not in upper:
            raise Failure("ERR syntax error")
        rest = words[upper.index("STREAMS") + 1 :]
        if len(rest) % 2:
            raise Failure(
                "ERR Unbalanced 'xread' list of streams: for each stream key an ID, '+', or '$' must be specified."
            )
        count = number(words[upper.index("COUNT") + 1]) if "COUNT" in upper else None
        half = len(rest) // 2
        return count, list(zip(rest[:half], rest[half:], strict=True))

    def xread(self, *words: str) -> Reply:
        """Run the XREAD command."""
        count, wanted = self._parse_read_arguments(words)
        found = []
        for key, since in wanted:
            stream = self._stream(key)
            after = place(stream["last"] if since == "$" else since)
            entries = [entry for entry in stream["entries"] if place(entry[0]) > after][:count]
            found += [[key, entries]] if entries else []
        return found or None

    def xdel(self, key: str, *numbers: str) -> Reply:
        """Run the XDEL command."""
        stream = self._stream(key)
        kept = [entry for entry in stream["entries"] if entry[0] not in numbers]
        gone, stream["entries"] = len(stream["entries"]) - len(kept), kept
        if key in self.data:
            self.data[key][1] = stream
        return gone

    def xtrim(self, key: str, how: str, *words: str) -> Reply:
        """Run the XTRIM command."""
        stream = self._stream(key)
        kept = stream["entries"][-number(words[-1]) :] if number(words[-1]) else []
        gone = len(stream["entries"]) - len(kept)
        if key in self.data:
            self.data[key][1] = {**stream, "entries": kept}
        return gone

    # -- groups -----------------------------------------------------------------------------------------------------

    def xgroup(self, action: str, key: str, name: str, *words: str) -> Reply:
        """Run XGROUP CREATE, DESTROY or SETID."""
        if key not in self.data and "MKSTREAM" not in map(str.upper, words):
            raise Failure(
                "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the "
                "MKSTREAM option to create an empty stream automatically."
            )
        stream = self._stream(key)
        known = name in stream["groups"]
        if action.upper() == "CREATE":
            if known:
                raise Failure("BUSYGROUP Consumer Group name already exists")
            last = stream["last"] if words[:1] == ("$",) else words[0]
            stream["groups"][name] = {"last": last if "-" in last else f"{last}-0", "pending": {}, "consumers": []}
            reply: Reply = OK
        else:
            reply = int(known)
            stream["groups"].pop(name, None)
        self.data[key] = ["stream", stream, None]
        return reply

    def _group(self, key: str, name: str) -> dict[str, Any]:
        group = self._stream(key)["groups"].get(name)
        if group is None:
            raise Failure(f"NOGROUP No such key '{key}' or consumer group '{name}' in XREADGROUP with GROUP option")
        return dict(group)

    def xreadgroup(self, _: str, name: str, consumer: str, *words: str) -> Reply:
        """Run the XREADGROUP command."""
        count, wanted = self._parse_read_arguments(words)
        found = []
        for key, since in wanted:
            stream, group = self._stream(key), self._group(key, name)
            new = since == ">"
            after = place(group["last"] if new else since)
            mine = [number for number, who in group["pending"].items() if who == consumer]
            entries = [entry for entry in stream["entries"] if place(entry[0]) > after and (new or entry[0] in mine)][
                :count
            ]
            if new and entries:
                group |= {"last": entries[-1][0], "consumers": sorted({*group["consumers"], consumer})}
                group["pending"] = {**group["pending"], **{entry[0]: consumer for entry in entries}}
            stream["groups"][name] = group
            self.data[key][1] = stream
            found += [[key, entries]] if entries or not new else []
        return found or None

    def xack(self, key: str, name: str, *numbers: str) -> Reply:
        """Run the XACK command."""
        stream = self._stream(key)
        pending = stream["groups"].get(name, {"pending": {}})["pending"]
        return sum(pending.pop(each, None) is not None for each in numbers)

    def xpending(self, key: str, name: str, *words: str) -> Reply:
        """Run the XPENDING command."""
        pending = self._group(key, name)["pending"]
        if words:
            return [[entry, who, 1000, 1] for entry, who in pending.items()]
        counts = [[who, str([*pending.values()].count(who))] for who in sorted({*pending.values()})]
        return [
            len(pending),
            min(pending, key=place, default=None),
            max(pending, key=place, default=None),
            counts or None,
        ]

    def xinfo(self, what: str, key: str, *words: str) -> Reply:
        """Run XINFO STREAM, GROUPS or CONSUMERS."""
        if what.upper() not in ("STREAM", "GROUPS", "CONSUMERS"):
            raise Failure(f"ERR unknown subcommand '{what}'. Try XINFO HELP.")
        if key not in self.data:
            raise Failure("ERR no such key")
        stream = self._stream(key)
        if what.upper() == "GROUPS":
            return [
                ["name", name, "consumers", len(group["consumers"]), "pending", len(group["pending"]),
                     "last-delivered-id",
                 group["last"], "entries-read", None, "lag", sum(place(e[0]) > place(group["last"])
                      for e in stream["entries"])]
                for name, group in stream["groups"].items()
            ]  # fmt: skip
        if what.upper() == "CONSUMERS":
            group = self._group(key, words[0])
            return [
                ["name", who, "pending", [*group["pending"].values()].count(who), "idle", 1000]
                for who in group["consumers"]
            ]
        entries = stream["entries"]
        return ["length", len(entries), "radix-tree-keys", 1, "radix-tree-nodes", 2, "last-generated-id",
             stream["last"],
                "max-deleted-entry-id", "0-0", "entries-added", len(entries), "recorded-first-entry-id",
                entries[0][0] if entries else "0-0", "groups", len(stream["groups"]), "first-entry",
                entries[0] if entries else None, "last-entry", entries[-1] if entries else None]  # fmt: skip
