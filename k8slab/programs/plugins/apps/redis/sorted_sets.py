"""The Redis commands for sorted sets, sets and HyperLogLogs."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.redis.values import Failure, Reply, Values, decimal, number, shown

Pairs = list[tuple[str, float]]


def part(values: list[Any], first: int, last: int) -> list[Any]:
    """Return an inclusive range of values. Negative indexes count from the end."""
    first, last = (
        max(at + len(values), 0) if at < 0 else at for at in (first, last + len(values) if last < 0 else last)
    )
    return values[first : last + 1]


def told(pairs: Pairs, scores: bool) -> list[str]:
    """Flatten (member, score) pairs into a reply, with or without the scores."""
    return [each for name, score in pairs for each in ((name, shown(score)) if scores else (name,))]


class Ranks(Values):
    """The commands for sorted sets, sets and HyperLogLogs."""

    def ranked(self, key: str) -> Pairs:
        """Return a sorted set's members with their scores, in order."""
        return sorted((self.held(key, "zset") or {}).items(), key=lambda pair: (pair[1], pair[0]))

    def between(self, key: str, low: str, high: str) -> Pairs:
        """Return the members whose scores are in a range. The prefix `(` makes a bound exclusive."""
        bottom, top = decimal(low), decimal(high)
        return [
            (name, score)
            for name, score in self.ranked(key)
            if bottom <= score <= top and not ((low[0] == "(" and score == bottom) or (high[0] == "(" and score == top))
        ]

    def zadd(self, key: str, *words: str) -> Reply:
        """Run the ZADD command, with NX, XX, GT, LT, CH and INCR."""
        flags, rest = set[str](), list(words)
        while rest and rest[0].upper() in ("NX", "XX", "GT", "LT", "CH", "INCR"):
            flags.add(rest.pop(0).upper())
        if not rest or len(rest) % 2:
            raise Failure("ERR syntax error" if rest else "ERR wrong number of arguments for 'zadd' command")
        pairs = [(name, decimal(score)) for score, name in zip(rest[::2], rest[1::2], strict=True)]
        found = self.made(key, "zset")
        before, changed = dict(found), 0
        for name, score in pairs:
            old = found.get(name)
            score += (old or 0.0) if "INCR" in flags else 0.0
            if (old is None and "XX" in flags) or (old is not None and "NX" in flags):
                continue
            if old is not None and (("GT" in flags and score <= old) or ("LT" in flags and score >= old)):
                continue
            changed += old is not None and old != score
            found[name] = score
        self.tidy(key)
        if "INCR" in flags:
            return shown(found[pairs[0][0]])
        return len(found) - len(before) + changed * ("CH" in flags)

    def zincrby(self, key: str, amount: str, member: str) -> Reply:
        """Run the ZINCRBY command."""
        found = self.made(key, "zset")
        found[member] = found.get(member, 0.0) + decimal(amount)
        return shown(found[member])

    def _range(self, key: str, first: str, last: str, options: tuple[str, ...]) -> Pairs:
        """Return the members that ZRANGE or one of its variants selects."""
        words = [word.upper() for word in options]
        back = "REV" in words
        if "BYSCORE" in words:
            chosen = self.between(key, *((last, first) if back else (first, last)))
            chosen = chosen[::-1] if back else chosen
        else:
            ranked = self.ranked(key)
            chosen = part(ranked[::-1] if back else ranked, number(first), number(last))
        if "LIMIT" in words:
            at = words.index("LIMIT")
            start, count = number(options[at + 1]), number(options[at + 2])
            chosen = chosen[start : start + count if count >= 0 else None]
        return chosen

    def zrange(self, key: str, first: str, last: str, *options: str) -> Reply:
        """Run the ZRANGE command."""
        return told(self._range(key, first, last, options), "WITHSCORES" in map(str.upper, options))

    def zrevrange(self, key: str, first: str, last: str, *options: str) -> Reply:
        """Run the ZREVRANGE command."""
        return self.zrange(key, first, last, "REV", *options)

    def zrangebyscore(self, key: str, low: str, high: str, *options: str) -> Reply:
        """Run the ZRANGEBYSCORE command."""
        return self.zrange(key, low, high, "BYSCORE", *options)

    def zrevrangebyscore(self, key: str, high: str, low: str, *options: str) -> Reply:
        """Run the ZREVRANGEBYSCORE command."""
        return self.zrange(key, high, low, "BYSCORE", "REV", *options)

    def zscore(self, key: str, member: str) -> Reply:
        """Run the ZSCORE command."""
        score = (self.held(key, "zset") or {}).get(member)
        return None if score is None else shown(score)

    def zmscore(self, key: str, member: str, *more: str) -> Reply:
        """Run the ZMSCORE command."""
        return [self.zscore(key, each) for each in (member, *more)]

    def zrank(self, key: str, member: str) -> Reply:
        """Run the ZRANK command."""
        return next((at for at, (name, _) in enumerate(self.ranked(key)) if name == member), None)

    def zrevrank(self, key: str, member: str) -> Reply:
        """Run the ZREVRANK command."""
        at = self.zrank(key, member)
        return None if at is None else self.zcard(key) - 1 - at

    def zcard(self, key: str) -> Reply:
        """Run the ZCARD command."""
        return len(self.held(key, "zset") or ())

    def zcount(self, key: str, low: str, high: str) -> Reply:
        """Run the ZCOUNT command."""
        return len(self.between(key, low, high))

    def zrem(self, key: str, member: str, *more: str) -> Reply:
        """Run the ZREM command."""
        return self.removed(key, "zset", member, *more)

    def _taken(self, key: str, pairs: Pairs) -> int:
        return int(self.zrem(key, *(name for name, _ in pairs))) if pairs else 0

    def zremrangebyrank(self, key: str, first: str, last: str) -> Reply:
        """Run the ZREMRANGEBYRANK command."""
        return self._taken(key, part(self.ranked(key), number(first), number(last)))

    def zremrangebyscore(self, key: str, low: str, high: str) -> Reply:
        """Run the ZREMRANGEBYSCORE command."""
        return self._taken(key, self.between(key, low, high))

    def zpopmin(self, key: str, count: str = "1") -> Reply:
        """Run the ZPOPMIN command."""
        pairs = self.ranked(key)[: number(count)]
        self._taken(key, pairs)
        return told(pairs, True)

    def zpopmax(self, key: str, count: str = "1") -> Reply:
        """Run the ZPOPMAX command."""
        pairs = self.ranked(key)[::-1][: number(count)]
        self._taken(key, pairs)
        return told(pairs, True)

    def _combined(self, target: str, count: str, words: tuple[str, ...], all_: bool) -> Reply:
        """Store the union or intersection of sorted sets, summing their scores."""
        keys, rest = words[: number(count)], [word.upper() for word in words[number(count) :]]
        weights = [decimal(each) for each in rest[1 : 1 + len(keys)]] if rest[:1] == ["WEIGHTS"] else [1.0] * len(keys)
        tables = [dict(self.ranked(key)) for key in keys]
        names = [name for table in tables for name in table if not all_ or all(name in each for each in tables)]
        total = {
            name: sum(table.get(name, 0.0) * w for table, w in zip(tables, weights, strict=True)) for name in names
        }
        self.data.pop(target, None)
        if total:
            self.data[target] = ["zset", total, None]
        return len(total)

    def zunionstore(self, target: str, count: str, *words: str) -> Reply:
        """Run the ZUNIONSTORE command."""
        return self._combined(target, count, words, False)

    def zinterstore(self, target: str, count: str, *words: str) -> Reply:
        """Run the ZINTERSTORE command."""
        return self._combined(target, count, words, True)

    def zrangestore(self, target: str, key: str, first: str, last: str, *options: str) -> Reply:
        """Run the ZRANGESTORE command."""
        chosen = dict(self._range(key, first, last, options))
        self.data[target] = ["zset", chosen, None]
        self.tidy(target)
        return len(chosen)

    def zscan(self, key: str, cursor: str, *options: str) -> Reply:
        """Run the ZSCAN command, which returns all results in one call."""
        return ["0", told(self.ranked(key), True)]

    # -- sets -------------------------------------------------------------------------------------------------------

    def sadd(self, key: str, value: str, *more: str) -> Reply:
        """Run the SADD command."""
        found = self.made(key, "set")
        before = len(found)
        found.update(dict.fromkeys((value, *more), 0))
        return len(found) - before

    def srem(self, key: str, value: str, *more: str) -> Reply:
        """Run the SREM command."""
        return self.removed(key, "set", value, *more)

    def smembers(self, key: str) -> Reply:
        """Run the SMEMBERS command."""
        return list(self.held(key, "set") or ())

    def sismember(self, key: str, value: str) -> Reply:
        """Run the SISMEMBER command."""
        return int(value in (self.held(key, "set") or ()))

    def smismember(self, key: str, value: str, *more: str) -> Reply:
        """Run the SMISMEMBER command."""
        return [self.sismember(key, each) for each in (value, *more)]

    def scard(self, key: str) -> Reply:
        """Run the SCARD command."""
        return len(self.held(key, "set") or ())

    def smove(self, source: str, target: str, value: str) -> Reply:
        """Run the SMOVE command."""
        if not self.srem(source, value):
            return 0
        self.sadd(target, value)
        return 1

    def spop(self, key: str, count: str | None = None) -> Reply:
        """Run the SPOP command."""
        chosen = self.srandmember(key, count)
        if chosen:
            self.srem(key, *(chosen if isinstance(chosen, list) else [chosen]))
        return chosen

    def srandmember(self, key: str, count: str | None = None) -> Reply:
        """Run the SRANDMEMBER command."""
        members = sorted(self.smembers(key))
        start = self.choose(len(members)) if members else 0
        turned = members[start:] + members[:start]
        return turned[: abs(number(count))] if count is not None else (turned or [None])[0]

    def sscan(self, key: str, cursor: str, *options: str) -> Reply:
        """Run the SSCAN command, which returns all results in one call."""
        return ["0", self.smembers(key)]

    def sinter(self, key: str, *more: str) -> Reply:
        """Run the SINTER command."""
        others = [self.smembers(each) for each in more]
        return [value for value in self.smembers(key) if all(value in other for other in others)]

    def sintercard(self, count: str, *keys: str) -> Reply:
        """Run the SINTERCARD command."""
        return len(self.sinter(*keys[: number(count)]))

    def sunion(self, key: str, *more: str) -> Reply:
        """Run the SUNION command."""
        return list(dict.fromkeys(value for each in (key, *more) for value in self.smembers(each)))

    def sdiff(self, key: str, *more: str) -> Reply:
        """Run the SDIFF command."""
        others = [self.smembers(each) for each in more]
        return [value for value in self.smembers(key) if not any(value in other for other in others)]

    def _stored(self, target: str, values: list[str]) -> int:
        self.data.pop(target, None)
        return int(self.sadd(target, *values)) if values else 0

    def sinterstore(self, target: str, key: str, *more: str) -> Reply:
        """Run the SINTERSTORE command."""
        return self._stored(target, self.sinter(key, *more))

    def sunionstore(self, target: str, key: str, *more: str) -> Reply:
        """Run the SUNIONSTORE command."""
        return self._stored(target, self.sunion(key, *more))

    def sdiffstore(self, target: str, key: str, *more: str) -> Reply:
        """Run the SDIFFSTORE command."""
        return self._stored(target, self.sdiff(key, *more))

    def pfadd(self, key: str, *values: str) -> Reply:
        """Run the PFADD command. Redis estimates the cardinality, but the simulation counts exactly."""
        found = self.made(key, "string") if key in self.data else None
        before = set(found.split("\n")[1:]) if found else set()
        after = before | {*values}
        self.data[key] = ["string", "\n".join(["HYLL", *sorted(after)]), None]
        return int(after != before or found is None)

    def pfcount(self, key: str, *more: str) -> Reply:
        """Run the PFCOUNT command."""
        return len({each for name in (key, *more) for each in (self.held(name, "string") or "").split("\n")[1:]})

    def pfmerge(self, target: str, *keys: str) -> Reply:
        """Run the PFMERGE command."""
        from k8slab.programs.plugins.apps.redis.values import OK

        self.pfadd(target, *(each for name in keys for each in (self.held(name, "string") or "").split("\n")[1:]))
        return OK
