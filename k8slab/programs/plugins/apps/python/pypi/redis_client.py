"""The `redis` package: a method for each command, pipelines, and pub/sub."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

WAITS = frozenset(("blpop", "brpop", "brpoplpush"))
PATIENCE = 250 * MILLISECOND
"""The polling interval of blocking commands."""
SCORED = frozenset(("zrange", "zrevrange", "zrangebyscore", "zrevrangebyscore"))
MAPS, SETS = frozenset(("hgetall", "config_get")), frozenset(("smembers", "sinter", "sunion", "sdiff"))
TRUTHS = frozenset("expire pexpire persist hexists sismember setnx hsetnx renamenx move".split())
STEPS = {"incr": "incrby", "decr": "decrby", "incrby": "incrby", "decrby": "decrby", "hincrby": "hincrby"}
"""The Redis command for each increment or decrement method. The amount defaults to 1."""
FLAGS = ("nx", "xx", "gt", "lt", "ch", "keepttl")


class RedisError(Exception):
    """The base class of the package's errors, `redis.RedisError`."""


class ConnectionFailed(RedisError, ConnectionError):
    """A failed connection, `redis.ConnectionError`."""


class Refusal(RedisError):
    """An error reply from the server, `redis.ResponseError`."""


ConnectionFailed.__name__, Refusal.__name__ = "ConnectionError", "ResponseError"
RedisError.__module__ = ConnectionFailed.__module__ = Refusal.__module__ = "redis.exceptions"


def _plain(value: Any) -> str:
    return value.decode("utf-8", "replace") if isinstance(value, bytes) else str(value)


def words_of(name: str, args: tuple[Any, ...], options: dict[str, Any]) -> list[str]:
    """Convert a method call to the arguments of its Redis command.

    >>> words_of("zadd", ("q", {"a": 1}), {"nx": True}), words_of("set", ("k", "v"), {"ex": 5})
    (['zadd', 'q', 'nx', '1', 'a'], ['set', 'k', 'v', 'ex', '5'])
    >>> words_of("hset", ("h",), {"mapping": {"a": 1}}), words_of("blpop", (["a", "b"],), {"timeout": 3})
    (['hset', 'h', 'a', '1'], ['blpop', 'a', 'b', '3'])
    """
    given = [*args, *(options.pop(each) for each in ("name", "key", "value") if each in options)]
    if name in STEPS:
        name, given = STEPS[name], [*given, options.pop("amount", 1)] if len(given) < 2 + ("h" in name) else given
    flags = [flag for flag in FLAGS if options.pop(flag, None)]
    if name == "zadd":
        pairs = [
            word for member, score in (options.pop("mapping", None) or given[1]).items() for word in (score, member)
        ]
        return [name, _plain(given[0]), *flags, *map(_plain, pairs)]
    if options.get("mapping"):
        given += [word for pair in options.pop("mapping").items() for word in pair]
    if name in WAITS:
        timeout = options.pop("timeout", given.pop() if len(given) > 1 and name != "brpoplpush" else 0)
        given.append(timeout or 0)
    if name in SCORED:
        given += ["withscores"] if options.pop("withscores", False) else []
        start, count = options.pop("start", None), options.pop("num", None)
        given += ["limit", start, count] if count is not None and len(given) > 2 else []
        name = "zrevrange" if options.pop("desc", False) else name
    flat = [
        each
        for value in given
        if value is not None
        for each in (value if isinstance(value, (list, tuple)) else [value])
    ]
    named = [
        word for key, value in options.items() if value is not None and value is not False for word in (key, value)
    ]
    return [{"delete": "del"}.get(name, name.replace("_", " ")), *map(_plain, [*flat, *named]), *flags]


class Redis:
    """The client class, `redis.Redis(host=..., port=...)`."""

    ATTRIBUTES: Any = type("Any", (), {"__contains__": lambda self, name: not name.startswith("_")})()

    def __init__(self, session: Session, host: str = "localhost", port: Any = 6379, db: Any = 0, password: Any = None,
                 decode_responses: bool = False, **more: Any) -> None:  # fmt: skip
        self.session, self.host, self.port, self.db = session, host, int(port), db
        self.password, self.decoded = password or "", decode_responses

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        return lambda *args, **options: self.send(name, args, options)

    def send(self, name: str, args: tuple[Any, ...], options: dict[str, Any]) -> Any:
        """Send a command and return its result. A blocking command polls until it has one. Raises RedisError."""
        argv = words_of(name, args, options)
        argv = [*argv[0].split(), *argv[1:]]
        session = self.session
        reply, begun = self.ask(argv), session.shell.now
        while reply is None and name in WAITS:
            limit = float(argv[-1])
            if limit and session.shell.now >= begun + limit * SECOND:
                return None
            session.sleep(PATIENCE / SECOND)
            reply = self.ask(argv)
        return self.coded(name, reply, "withscores" in argv)

    def ask(self, argv: list[str]) -> Any:
        """Send a command, and return the server's raw reply. Raises RedisError."""
        shell = self.session.shell
        body = json.dumps({"argv": argv, "db": self.db, "auth": self.password})
        request = HTTPRequest(protocol="redis", body=body, host=self.host, port=self.port)
        shell.tick()
        answer = shell.ask(queries.Exchange(self.host, self.port, request))
        shell.sleep(MILLISECOND)
        if answer.status <= 0:
            why = "-2 connecting to {}:{}. Name or service not known." if answer.status == -1 else (
                "111 connecting to {}:{}. Connection refused.")  # fmt: skip
            raise ConnectionFailed(f"Error {why.format(self.host, self.port)}")
        reply = json.loads(answer.body)
        if isinstance(reply, dict) and "error" in reply:
            raise Refusal(reply["error"].removeprefix("ERR "))
        return reply

    def coded(self, name: str, reply: Any, scored: bool = False) -> Any:
        """Convert a reply to the Python value that the real package returns."""
        if isinstance(reply, dict):
            return reply["status"] in ("OK", "PONG") or reply["status"]
        if name in TRUTHS:
            return bool(reply)
        if name in MAPS or (scored and isinstance(reply, list)):
            pairs = list(zip(reply[::2], reply[1::2], strict=True))
            if scored:
                return [(self._text(member), float(score)) for member, score in pairs]
            return {self._text(key): self._text(value) for key, value in pairs}
        if name in WAITS and isinstance(reply, list):
            return tuple(map(self._text, reply))
        if name in ("zscore", "incrbyfloat", "zincrby") and reply is not None:
            return float(reply)
        return set(map(self._text, reply)) if name in SETS else self._text(reply)

    def _text(self, reply: Any) -> Any:
        if isinstance(reply, list):
            return [self._text(each) for each in reply]
        return reply.encode() if isinstance(reply, str) and not self.decoded else reply

    def scan_iter(self, match: str = "*", *_: Any, **__: Any) -> Iterator[Any]:
        """Iterate over the keys that match a pattern."""
        return iter(self.send("keys", (match,), {}))

    def info(self, *sections: str) -> dict[str, Any]:
        """Return the server's INFO as a dict."""
        lines = self.ask(["info", *sections])["status"].splitlines()
        pairs = [line.partition(":")[::2] for line in lines if ":" in line]
        return {name: int(value) if value.isdecimal() else value for name, value in pairs}

    def close(self) -> None:
        """Do nothing, because no connection stays open."""

    def pipeline(self, *_: Any, **__: Any) -> Pipeline:
        """Create a pipeline."""
        return Pipeline(self)

    def pubsub(self, **_: Any) -> Channels:
        """Create a pub/sub client."""
        return Channels(self)


class Pipeline:
    """A pipeline: commands that are queued and then sent together."""

    ATTRIBUTES = Redis.ATTRIBUTES

    def __init__(self, client: Redis) -> None:
        self.client = client
        self.waiting: list[tuple[str, tuple[Any, ...], dict[str, Any]]] = []

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)

        def later(*args: Any, **options: Any) -> Pipeline:
            self.waiting.append((name, args, options))
            return self

        return later

    def execute(self, *_: Any, **__: Any) -> list[Any]:
        """Send the queued commands, and return their results."""
        waiting, self.waiting = self.waiting, []
        return [self.client.send(*each) for each in waiting]

    def __enter__(self) -> Pipeline:
        return self

    def __exit__(self, *_: Any) -> None:
        """Do nothing, because no connection stays open."""


class Channels:
    """A pub/sub client, as returned by `pubsub()`."""

    ATTRIBUTES = frozenset("subscribe psubscribe unsubscribe listen get_message close".split())

    def __init__(self, client: Redis) -> None:
        self.client, self.names, self.last = client, list[str](), -1
        self.waiting: list[dict[str, Any]] = []

    def subscribe(self, *names: Any) -> None:
        """Subscribe to channels."""
        for name in names:
            self.names.append(_plain(name))
            self.waiting.append(self._made("subscribe", name, len(self.names)))

    psubscribe = subscribe

    def unsubscribe(self, *names: Any) -> None:
        """Unsubscribe from the named channels, or from all."""
        self.names = [name for name in self.names if names and name not in map(_plain, names)]

    def _made(self, kind: str, channel: Any, data: Any) -> dict[str, Any]:
        coded = self.client.coded
        return {"type": kind, "pattern": None, "channel": coded("", _plain(channel)), "data": coded("", data)}

    def _look(self) -> None:
        last, messages = self.client.ask(["subscribe", str(self.last), *self.names])
        self.last = int(last)
        self.waiting += [self._made("message", channel, said) for channel, said in messages]

    def get_message(self, ignore_subscribe_messages: bool = False, timeout: float = 0, **_: Any) -> Any:
        """Return the next message, or None if none arrives within the timeout."""
        if not self.waiting:
            self._look()
        if not self.waiting and timeout:
            self.client.session.sleep(timeout)
            self._look()
        found = self.waiting.pop(0) if self.waiting else None
        return None if found and ignore_subscribe_messages and found["type"] != "message" else found

    def listen(self) -> Iterator[dict[str, Any]]:
        """Yield messages as they arrive, without end."""
        while True:
            while self.waiting:
                yield self.waiting.pop(0)
            self.client.session.sleep(PATIENCE / SECOND)
            self._look()

    def close(self) -> None:
        """Do nothing, because no connection stays open."""


def module(session: Session) -> Module:
    """Create the `redis` module."""

    def make(*given: Any, **options: Any) -> Redis:
        pool = options.pop("connection_pool", None)
        return Redis(session, *given, **{**(pool or {}), **options})

    def from_url(url: str, **options: Any) -> Redis:
        parts = urlsplit(url)
        db = parts.path.strip("/") or options.pop("db", 0)
        return Redis(session, parts.hostname or "localhost", parts.port or 6379, db, parts.password, **options)

    failures = {"RedisError": RedisError, "ConnectionError": ConnectionFailed, "ResponseError": Refusal,
                "TimeoutError": type("TimeoutError", (RedisError,), {})}  # fmt: skip
    return Module("redis", Redis=make, StrictRedis=make, from_url=from_url, ConnectionPool=dict,
                  exceptions=Module("redis.exceptions", **failures), **failures)  # fmt: skip
