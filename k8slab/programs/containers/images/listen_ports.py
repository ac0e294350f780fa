"""The ports on which a program that is not simulated probably listens, judging by its variables and arguments."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

MAIN = frozenset("APP APPLICATION BIND FLASK HTTP LISTEN NODE NUMBER RUN SERVER UVICORN WEB WWW".split())
"""Words with which the name of a setting means the program's main port, as in `HTTP_PORT`."""
SIDE = frozenset("ADMIN DEBUG HEALTH JMX MANAGEMENT METRICS PPROF PROBE STATS STATUS".split())
"""Words for a port that a program has in addition to its main port."""
CLIENT = frozenset(
    """
    ADVERTISED AGENT AMQP BACKEND BROKER CACHE CASSANDRA CLIENT CONSUL DATABASE DB ELASTICSEARCH EMAIL ES EXTERNAL IMAP
    JAEGER KAFKA LDAP MAIL MARIADB MEMCACHED MONGO MONGODB MQTT MYSQL NATS OTEL PG POSTGRES POSTGRESQL PROXY PUBLIC
    RABBITMQ REDIS REMOTE SMTP SQL STATSD TARGET UPSTREAM ZIPKIN
    """.split()
)
"""Words for the port of another server, as in `DB_PORT`."""
_EVERYWHERE = ("", "0.0.0.0", "::", "[::]", "*", "+")
_ADDRESS = re.compile(r"(?:^|[\s,;=\"']|://)(?:0\.0\.0\.0|\[::\]|[*+])?:(\d{2,5})(?![\w.:])")
_OPTION = re.compile(r"(?<![\w-])(?:--?|-D)([a-z][\w.-]{0,60})[= ][\"']?([^\s\"';-][^\s\"';]{0,200})")
_LINK = re.compile(r"_SERVICE_PORT(_|$)|_PORT_\d+_(TCP|UDP|SCTP)")


class Ports(NamedTuple):
    """The ports that clearly are a program's main ones, and all ports on which it may listen."""

    main: tuple[int, ...]
    all: tuple[int, ...]


def listen_ports(name: str, line: str, env: Mapping[str, str]) -> Ports:
    """Return the ports that the variables and the command line name for the program of the repository `name`.

    >>> listen_ports("shop", "serve --metrics-addr=:9100", {"PORT": "8181", "DB_PORT": "5432"})
    Ports(main=(8181,), all=(8181, 9100))
    """
    settings = {key.upper(): value for key, value in env.items() if not _LINK.search(key)}
    options = _OPTION.findall(" ".join((line, *(value for key, value in env.items() if "OPT" in key))))
    settings |= {re.sub(r"[.-]", "_", key).upper(): value for key, value in options}
    own = MAIN | {*re.split(r"[\W_]+", name.upper())}
    found = [each for key, value in settings.items() for each in _ports(key, value, settings, own)]
    found += [(int(port), True) for port in _ADDRESS.findall(_OPTION.sub(" ", line))]
    found = [(port, is_main) for port, is_main in found if 0 < port < 1 << 16]
    return Ports(tuple(dict.fromkeys(port for port, is_main in found if is_main)), tuple(dict(found)))


def _ports(key: str, value: str, settings: Mapping[str, str], own: frozenset[str]) -> Iterator[tuple[int, bool]]:
    """Yield the ports in one setting, each with whether it is a main port."""
    prefix, is_port, rest = key.rpartition("PORT")
    is_word = prefix[-1:] in ("", "_") or prefix in own
    words = {*f"{prefix}_{rest}".split("_")} - own - {""}
    if words & CLIENT:
        return
    yield from ((int(port), not words & SIDE) for port in _ADDRESS.findall(value[:1000]))
    # A port with a host of the same name belongs to another server, unless the name is the program's own.
    is_client = words and any(settings.get(prefix + word, "") not in _EVERYWHERE for word in ("HOST", "HOSTNAME"))
    is_named = (is_port and is_word and rest in ("", "S", "_NUMBER")) or key in ("P", "LISTEN")
    if is_named and not is_client and re.fullmatch(r"[0-9]{2,5}", value):
        yield int(value), not words
