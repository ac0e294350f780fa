"""The keys of a redis server, and the commands that read and change them."""

from __future__ import annotations

import json
import re
from fnmatch import fnmatchcase

from k8slab.programs.plugins.apps.redis.sorted_sets import Ranks, part
from k8slab.programs.plugins.apps.redis.streams import Streams
from k8slab.programs.plugins.apps.redis.values import (
    FULL,
    MAX_DATA,
    MAX_STRING,
    OK,
    Failure,
    Reply,
    Status,
    Table,
    decimal,
    number,
    shown,
)


class Keyspace(Ranks, Streams):
    """One Redis database, with a method for each command. An instance lasts for one command."""

    # -- strings ----------------------------------------------------------------------------------------------------

    def set(self, key: str, value: str, *options: str) -> Reply:
        """Run the SET command, with NX, XX, GET, EX, PX and KEEPTTL."""
        words = [word.upper() for word in options]
        expiry = self.data[key][2] if "KEEPTTL" in words and key in self.data else None
        known = ("NX", "XX", "GET", "KEEPTTL")
        left = list(words)
        while left:
            word = left.pop(0)
            if word in ("EX", "PX", "EXAT", "PXAT") and left:
                amount = number(left.pop(0)) * (1000 if word.startswith("EX") else 1)
                if amount <= 0:
                    raise Failure("ERR invalid expire time in 'set' command")
                expiry = amount if word.endswith("AT") else self.now + amount
            elif word not in known:
                raise Failure("ERR syntax error")
        before = self.held(key, "string") if "GET" in words else None
        if ("NX" in words and key in self.data) or ("XX" in words and key not in self.data):
            return before
        self.data[key] = ["string", value, expiry]
        return before if "GET" in words else OK

    def get(self, key: str) -> Reply:
        """Run the GET command."""
        return self.held(key, "string")

    def getset(self, key: str, value: str) -> Reply:
        """Run the GETSET command."""
        before = self.held(key, "string")
        self.data[key] = ["string", value, None]
        return before

    def getdel(self, key: str) -> Reply:
        """Run the GETDEL command."""
        before = self.held(key, "string")
        self.data.pop(key, None)
        return before

    def setnx(self, key: str, value: str) -> Reply:
        """Run the SETNX command."""
        return 1 if self.set(key, value, "NX") is OK else 0

    def setex(self, key: str, seconds: str, value: str) -> Reply:
        """Run the SETEX command."""
        return self.set(key, value, "EX", seconds)

    def mset(self, key: str, value: str, *more: str) -> Reply:
        """Run the MSET command."""
        if len(more) % 2:
            raise Failure("ERR wrong number of arguments for 'mset' command")
        for name, text in [(key, value), *zip(more[::2], more[1::2], strict=True)]:
            self.data[name] = ["string", text, None]
        return OK

    def mget(self, key: str, *more: str) -> Reply:
        """Run the MGET command."""
        found = [self.data.get(name) for name in (key, *more)]
        return [held[1] if held is not None and held[0] == "string" else None for held in found]

    def psetex(self, key: str, amount: str, value: str) -> Reply:
        """Run the PSETEX command."""
        return self.set(key, value, "PX", amount)

    def getex(self, key: str, *options: str) -> Reply:
        """Run the GETEX command."""
        value = self.held(key, "string")
        if value is not None and options:
            self.set(key, value, *(options if options[0].upper() != "PERSIST" else ()))
        return value

    def msetnx(self, key: str, value: str, *more: str) -> Reply:
        """Run the MSETNX command."""
        if any(name in self.data for name in (key, *more[::2])):
            return 0
        self.mset(key, value, *more)
        return 1

    def getrange(self, key: str, first: str, last: str) -> Reply:
        """Run the GETRANGE command."""
        return "".join(part([*(self.held(key, "string") or "")], number(first), number(last)))

    substr = getrange

    def _padded(self, key: str, length: int) -> str:
        """Return a key's string, padded with zero bytes to a length.

        Raises Failure if that exceeds the memory limit.
        """
        text: str = self.held(key, "string") or ""
        if length > MAX_DATA:
            raise Failure(FULL)
        return text.ljust(length, "\0")

    def setrange(self, key: str, start: str, value: str) -> Reply:
        """Run the SETRANGE command."""
        at = number(start)
        if at < 0:
            raise Failure("ERR offset is out of range")
        if at + len(value) > MAX_STRING:
            raise Failure("ERR string exceeds maximum allowed size (proto-max-bulk-len)")
        text = self._padded(key, at)
        self.made(key, "string")
        self.data[key][1] = text[:at] + value + text[at + len(value) :]
        return len(self.data[key][1])

    def setbit(self, key: str, offset: str, value: str) -> Reply:
        """Run the SETBIT command."""
        place, bit = divmod(number(offset), 8)
        if not 0 <= place < MAX_STRING:
            raise Failure("ERR bit offset is not an integer or out of range")
        text = self._padded(key, place + 1)
        before, mask = ord(text[place]), 128 >> bit
        after = before | mask if value == "1" else before & ~mask
        self.made(key, "string")
        self.data[key][1] = text[:place] + chr(after) + text[place + 1 :]
        return int(bool(before & mask))

    def getbit(self, key: str, offset: str) -> Reply:
        """Run the GETBIT command."""
        place, bit = divmod(number(offset), 8)
        text = self.held(key, "string") or ""
        return int(place < len(text) and bool(ord(text[place]) & 128 >> bit))

    def bitcount(self, key: str, *limits: str) -> Reply:
        """Run the BITCOUNT command."""
        return sum(ord(each).bit_count() for each in self.held(key, "string") or "")

    def append(self, key: str, value: str) -> Reply:
        """Run the APPEND command."""
        self.made(key, "string")
        self.data[key][1] += value
        return len(self.data[key][1].encode())

    def strlen(self, key: str) -> Reply:
        """Run the STRLEN command."""
        return len((self.held(key, "string") or "").encode())

    def incrby(self, key: str, amount: str) -> Reply:
        """Run the INCRBY command."""
        value = number(self.held(key, "string") or "0") + number(amount)
        if abs(value) >= 1 << 63:
            raise Failure("ERR increment or decrement would overflow")
        self.made(key, "string")
        self.data[key][1] = str(value)
        return value

    def incr(self, key: str) -> Reply:
        """Run the INCR command."""
        return self.incrby(key, "1")

    def decr(self, key: str) -> Reply:
        """Run the DECR command."""
        return self.incrby(key, "-1")

    def decrby(self, key: str, amount: str) -> Reply:
        """Run the DECRBY command."""
        return self.incrby(key, str(-number(amount)))

    def incrbyfloat(self, key: str, amount: str) -> Reply:
        """Run the INCRBYFLOAT command."""
        value = shown(decimal(self.held(key, "string") or "0") + decimal(amount))
        self.made(key, "string")
        self.data[key][1] = value
        return value

    # -- keys -------------------------------------------------------------------------------------------------------

    def delete(self, key: str, *more: str) -> Reply:
        """Run the DEL command."""
        return sum(self.data.pop(name, None) is not None for name in (key, *more))

    unlink = delete

    def exists(self, key: str, *more: str) -> Reply:
        """Run the EXISTS command."""
        return sum(name in self.data for name in (key, *more))

    def keys(self, pattern: str) -> Reply:
        """Run the KEYS command."""
        return [key for key in self.data if fnmatchcase(key, pattern)]

    def scan(self, cursor: str, *options: str) -> Reply:
        """Run the SCAN command, which returns all results in one call."""
        number(cursor)
        words = [word.upper() for word in options]
        pattern = options[words.index("MATCH") + 1] if "MATCH" in words[:-1] else "*"
        return ["0", self.keys(pattern)]

    def type(self, key: str) -> Reply:
        """Run the TYPE command."""
        return Status(self.data[key][0] if key in self.data else "none")

    def pttl(self, key: str) -> Reply:
        """Run the PTTL command."""
        if key not in self.data:
            return -2
        expiry = self.data[key][2]
        return -1 if expiry is None else expiry - self.now

    def ttl(self, key: str) -> Reply:
        """Run the TTL command."""
        left = self.pttl(key)
        return left if left < 0 else (left + 500) // 1000

    def pexpire(self, key: str, amount: str) -> Reply:
        """Run the PEXPIRE command."""
        after = number(amount)
        if key not in self.data:
            return 0
        self.data[key][2] = self.now + after
        if after <= 0:
            del self.data[key]
        return 1

    def expire(self, key: str, seconds: str) -> Reply:
        """Run the EXPIRE command."""
        return self.pexpire(key, str(number(seconds) * 1000))

    def persist(self, key: str) -> Reply:
        """Run the PERSIST command."""
        if key not in self.data or self.data[key][2] is None:
            return 0
        self.data[key][2] = None
        return 1

    def rename(self, key: str, name: str) -> Reply:
        """Run the RENAME command."""
        if key not in self.data:
            raise Failure("ERR no such key")
        self.data[name] = self.data.pop(key)
        return OK

    def pexpireat(self, key: str, moment: str) -> Reply:
        """Run the PEXPIREAT command."""
        return self.pexpire(key, str(number(moment) - self.now))

    def expireat(self, key: str, moment: str) -> Reply:
        """Run the EXPIREAT command."""
        return self.pexpireat(key, str(number(moment) * 1000))

    def pexpiretime(self, key: str) -> Reply:
        """Run the PEXPIRETIME command."""
        left = self.pttl(key)
        return left if left < 0 else left + self.now

    def expiretime(self, key: str) -> Reply:
        """Run the EXPIRETIME command."""
        moment = self.pexpiretime(key)
        return moment if moment < 0 else moment // 1000

    def touch(self, key: str, *more: str) -> Reply:
        """Run the TOUCH command."""
        return self.exists(key, *more)

    def copy(self, key: str, name: str, *options: str) -> Reply:
        """Run the COPY command."""
        if key not in self.data or (name in self.data and "REPLACE" not in map(str.upper, options)):
            return 0
        self.data[name] = json.loads(json.dumps(self.data[key]))
        return 1

    def renamenx(self, key: str, name: str) -> Reply:
        """Run the RENAMENX command."""
        if key in self.data and name in self.data:
            return 0
        self.rename(key, name)
        return 1

    def object(self, what: str, key: str) -> Reply:
        """Run OBJECT ENCODING, IDLETIME or REFCOUNT."""
        if key not in self.data:
            return None
        kind, value, _ = self.data[key]
        if what.lower() != "encoding":
            return int(what.lower() == "refcount")
        if kind == "string":
            return "int" if re.fullmatch(r"-?(0|[1-9]\d{0,18})", value) else "embstr" if len(value) <= 44 else "raw"
        small = len(value) <= 128 and all(len(str(each)) <= 64 for each in value)
        if kind == "set":
            return (
                "intset"
                if all(each.lstrip("-").isdecimal() for each in value)
                else "listpack"
                if small
                else "hashtable"
            )
        return {"list": "listpack" if small else "quicklist", "hash": "listpack" if small else "hashtable",
                "zset": "listpack" if small else "skiplist"}.get(kind, kind)  # fmt: skip

    def memory(self, what: str, key: str = "", *options: str) -> Reply:
        """Run the MEMORY USAGE command."""
        if what.lower() != "usage":
            return {"doctor": "Hi Sam, this instance is empty or is using very little memory, my issues detector "
                              "can't be "
                    "used in these conditions.", "purge": OK}.get(what.lower(), [])  # fmt: skip
        if key not in self.data:
            return None
        kind, value, _ = self.data[key]
        inside = sum(len(str(each)) + 16 for each in value) if kind != "string" else len(value)
        plain = kind == "string" and self.object("encoding", key) == "int"
        return 40 + (len(key) + 8) // 8 * 8 + (0 if plain else (inside + 16) // 8 * 8)

    def sort(self, key: str, *options: str) -> Reply:
        """Run the SORT command."""
        words, kind = [word.upper() for word in options], self.data.get(key, ["list", []])[0]
        values = [*self.data.get(key, ["", []])[1]] if kind in ("list", "set", "zset") else []
        chosen = sorted(values, key=str if "ALPHA" in words else decimal, reverse="DESC" in words)
        if "LIMIT" in words:
            at = words.index("LIMIT")
            chosen = chosen[number(options[at + 1]) :][: number(options[at + 2])]
        return chosen

    def randomkey(self) -> Reply:
        """Run the RANDOMKEY command."""
        return sorted(self.data)[self.choose(len(self.data))] if self.data else None

    def dbsize(self) -> Reply:
        """Run the DBSIZE command."""
        return len(self.data)

    def flushdb(self, mode: str = "") -> Reply:
        """Run the FLUSHDB command."""
        self.data.clear()
        return OK

    # -- lists ------------------------------------------------------------------------------------------------------

    def rpush(self, key: str, value: str, *more: str) -> Reply:
        """Run the RPUSH command."""
        found = self.made(key, "list")
        found.extend((value, *more))
        return len(found)

    def lpush(self, key: str, value: str, *more: str) -> Reply:
        """Run the LPUSH command."""
        found = self.made(key, "list")
        found[:0] = reversed((value, *more))
        return len(found)

    def _pop(self, key: str, index: int, count: str | None) -> Reply:
        found = self.held(key, "list")
        if not found:
            return None
        taken = [found.pop(index) for _ in range(min(len(found), 1 if count is None else number(count)))]
        self.tidy(key)
        return taken[0] if count is None else taken

    def lpop(self, key: str, count: str | None = None) -> Reply:
        """Run the LPOP command."""
        return self._pop(key, 0, count)

    def rpop(self, key: str, count: str | None = None) -> Reply:
        """Run the RPOP command."""
        return self._pop(key, -1, count)

    def linsert(self, key: str, side: str, pivot: str, value: str) -> Reply:
        """Run the LINSERT command."""
        found = self.held(key, "list") or []
        if pivot not in found:
            return -1 if found else 0
        found.insert(found.index(pivot) + (side.upper() == "AFTER"), value)
        return len(found)

    def lset(self, key: str, index: str, value: str) -> Reply:
        """Run the LSET command."""
        found, at = self.held(key, "list"), number(index)
        if found is None:
            raise Failure("ERR no such key")
        if not -len(found) <= at < len(found):
            raise Failure("ERR index out of range")
        found[at] = value
        return OK

    def lpos(self, key: str, value: str, *options: str) -> Reply:
        """Run the LPOS command."""
        found = self.held(key, "list") or []
        return found.index(value) if value in found else None

    def rpushx(self, key: str, *values: str) -> Reply:
        """Run the RPUSHX command."""
        return self.rpush(key, *values) if key in self.data else 0

    def lpushx(self, key: str, *values: str) -> Reply:
        """Run the LPUSHX command."""
        return self.lpush(key, *values) if key in self.data else 0

    def lmove(self, source: str, target: str, out: str, into: str) -> Reply:
        """Run the LMOVE command."""
        value = self.lpop(source) if out.upper() == "LEFT" else self.rpop(source)
        if value is not None:
            (self.lpush if into.upper() == "LEFT" else self.rpush)(target, value)
        return value

    def rpoplpush(self, source: str, target: str) -> Reply:
        """Run the RPOPLPUSH command."""
        return self.lmove(source, target, "RIGHT", "LEFT")

    def _first(self, keys: tuple[str, ...], index: int) -> Reply:
        """Pop from the first list that is not empty, or return None. Blocking clients poll until they get a value."""
        return next(([key, self._pop(key, index, None)] for key in keys if self.held(key, "list")), None)

    def blpop(self, *words: str) -> Reply:
        """Run the BLPOP command."""
        return self._first(words[:-1], 0)

    def brpop(self, *words: str) -> Reply:
        """Run the BRPOP command."""
        return self._first(words[:-1], -1)

    def brpoplpush(self, source: str, target: str, timeout: str) -> Reply:
        """Run the BRPOPLPUSH command."""
        return self.rpoplpush(source, target)

    def llen(self, key: str) -> Reply:
        """Run the LLEN command."""
        return len(self.held(key, "list") or ())

    def lrange(self, key: str, first: str, last: str) -> Reply:
        """Run the LRANGE command."""
        return part(self.held(key, "list") or [], number(first), number(last))

    def lindex(self, key: str, index: str) -> Reply:
        """Run the LINDEX command."""
        found = self.held(key, "list") or []
        at = number(index)
        return found[at] if -len(found) <= at < len(found) else None

    def ltrim(self, key: str, first: str, last: str) -> Reply:
        """Run the LTRIM command."""
        found = self.held(key, "list")
        if found is not None:
            found[:] = part(found, number(first), number(last))
            self.tidy(key)
        return OK

    def lrem(self, key: str, count: str, value: str) -> Reply:
        """Run the LREM command."""
        found, wanted = self.held(key, "list") or [], number(count)
        places = [at for at, each in enumerate(found) if each == value]
        places = places[wanted:] if wanted < 0 else places[: wanted or None]
        for at in reversed(places):
            del found[at]
        self.tidy(key)
        return len(places)

    # -- hashes -----------------------------------------------------------------------------------------------------

    def hset(self, key: str, field: str, value: str, *more: str) -> Reply:
        """Run the HSET command."""
        if len(more) % 2:
            raise Failure("ERR wrong number of arguments for 'hset' command")
        found = self.made(key, "hash")
        before = len(found)
        found.update([(field, value), *zip(more[::2], more[1::2], strict=True)])
        return len(found) - before

    def hmset(self, key: str, field: str, value: str, *more: str) -> Reply:
        """Run the HMSET command."""
        self.hset(key, field, value, *more)
        return OK

    def hget(self, key: str, field: str) -> Reply:
        """Run the HGET command."""
        return (self.held(key, "hash") or {}).get(field)

    def hmget(self, key: str, field: str, *more: str) -> Reply:
        """Run the HMGET command."""
        return [self.hget(key, each) for each in (field, *more)]

    def hgetall(self, key: str) -> Reply:
        """Run the HGETALL command."""
        return [each for pair in (self.held(key, "hash") or {}).items() for each in pair]

    def hdel(self, key: str, field: str, *more: str) -> Reply:
        """Run the HDEL command."""
        return self.removed(key, "hash", field, *more)

    def hexists(self, key: str, field: str) -> Reply:
        """Run the HEXISTS command."""
        return int(field in (self.held(key, "hash") or {}))

    def hkeys(self, key: str) -> Reply:
        """Run the HKEYS command."""
        return list(self.held(key, "hash") or ())

    def hvals(self, key: str) -> Reply:
        """Run the HVALS command."""
        return list((self.held(key, "hash") or {}).values())

    def hlen(self, key: str) -> Reply:
        """Run the HLEN command."""
        return len(self.held(key, "hash") or ())

    def hincrby(self, key: str, field: str, amount: str) -> Reply:
        """Run the HINCRBY command."""
        found = self.made(key, "hash")
        if not re.fullmatch(r"-?\d+", found.get(field, "0")):
            raise Failure("ERR hash value is not an integer")
        found[field] = str(int(found.get(field, "0")) + number(amount))
        return int(found[field])

    def hincrbyfloat(self, key: str, field: str, amount: str) -> Reply:
        """Run the HINCRBYFLOAT command."""
        found = self.made(key, "hash")
        found[field] = shown(decimal(found.get(field, "0")) + decimal(amount))
        return found[field]

    def hsetnx(self, key: str, field: str, value: str) -> Reply:
        """Run the HSETNX command."""
        return 0 if self.hexists(key, field) else self.hset(key, field, value)

    def hstrlen(self, key: str, field: str) -> Reply:
        """Run the HSTRLEN command."""
        return len((self.hget(key, field) or "").encode())

    def hrandfield(self, key: str, count: str | None = None) -> Reply:
        """Run the HRANDFIELD command."""
        names = self.hkeys(key)
        return names[: abs(number(count))] if count is not None else (names or [None])[0]

    def hscan(self, key: str, cursor: str, *options: str) -> Reply:
        """Run the HSCAN command, which returns all results in one call."""
        return ["0", self.hgetall(key)]


READING = frozenset(
    "get mget strlen exists keys scan type pttl ttl randomkey dbsize llen lrange lindex smembers sismember scard "
    "sinter sunion sdiff hget hmget hgetall hexists hkeys hvals hlen zrange zrevrange zrangebyscore zscore zrank "
    "zcard getrange substr getbit bitcount expiretime pexpiretime touch object memory sort lpos hstrlen hrandfield "
    "hscan "
    "zrevrangebyscore zmscore zrevrank zcount zscan smismember srandmember sscan sintercard pfcount xlen xrange "
    "xrevrange "
    "xread xpending xinfo".split()
)
"""The read-only commands."""
COMMANDS = {
    "del" if name == "delete" else name: name
    for kind in (Keyspace, Ranks, Streams)
    for name in vars(kind)
    if not name.startswith("_") and name not in ("ranked", "between")
}
"""The name of the Keyspace method for each Redis command."""


def load(text: str) -> dict[str, Table]:
    """Parse all databases from the content of the data file."""
    return json.loads(text) if text else {}


def dump(data: dict[str, Table]) -> str:
    """Serialize all databases for the data file."""
    return json.dumps({number: table for number, table in data.items() if table}, separators=(",", ":"))
