"""Parser for haproxy.cfg: its sections, and the errors that stop HAProxy from starting."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from typing import NamedTuple

Words = tuple[str, ...]
PROXIES = ("frontend", "backend", "listen")
SECTIONS = (
    *(*PROXIES, "defaults", "global", "resolvers", "userlist", "peers", "mailers", "cache", "program", "ring"),
    *("http-errors", "log-forward", "fcgi-app", "crt-store"),
)
FOLLOWED = """
    acl balance bind cookie default-server default_backend http-check http-request http-response log mode monitor-uri
    no option redirect server server-template stats use_backend
""".split()
HARMLESS = """
    backlog capture compression description email-alert enabled fullconn grace hash-type http-reuse id
    load-server-state-from-file log-tag maxconn retries retry-on source tcp-check timeout
""".split()
"""The keywords that have no visible effect in a lab."""
UNFOLLOWED = """
    block clitimeout contimeout disabled dispatch errorfile errorfiles errorloc external-check filter
    http-after-response http-error http-send-name-header log-format monitor rate-limit reqadd reqdel reqidel reqirep
    reqrep rspadd rspdel rspidel rsprep srvtimeout stick stick-table tcp-request tcp-response unique-id-format
    unique-id-header use-server
""".split()
KEYWORDS = (*FOLLOWED, *HARMLESS, *UNFOLLOWED)


class Mistake(Exception):
    """An invalid configuration, with HAProxy's error message."""


class Line(NamedTuple):
    """A configuration line: its location as `file:number`, and its words."""

    place: str
    words: Words


class Proxy(NamedTuple):
    """A frontend, a backend or both (`listen`). Its lines start with those of the preceding `defaults`."""

    kind: str
    name: str
    place: str
    lines: tuple[Line, ...]

    def all(self, *first: str) -> list[Words]:
        """Return the arguments of each configuration line that starts with the given keywords."""
        return [line.words[len(first) :] for line in self.lines if line.words[: len(first)] == first]

    def get(self, *first: str) -> str:
        """Return the first argument of the last configuration line with the given keywords, or ""."""
        return next((words[0] for words in reversed(self.all(*first)) if words), "")

    def has(self, option: str) -> bool:
        """Return whether an option is enabled."""
        said = [line.words[0] for line in self.lines if line.words[line.words[0] == "no" :][:2] == ("option", option)]
        return said[-1:] == ["option"]

    @property
    def mode(self) -> str:
        """The proxy's mode: `http` or `tcp`."""
        return self.get("mode") or "tcp"

    @property
    def binds(self) -> dict[int, Words]:
        """The bound ports, each with its options."""
        places = [(place, words[1:]) for words in self.all("bind") for place in words[0].split(",")]
        return {int(port): rest for place, rest in places if (port := place.rpartition(":")[2]).isdecimal()}


def after(words: Words, name: str, usual: str = "") -> str:
    """Return the value that follows the keyword `name` in a configuration line, or the default."""
    return words[words.index(name) + 1] if name in words[:-1] else usual


def lines_of(path: str, text: str, env: Mapping[str, str]) -> Iterator[Line]:
    """Yield a file's non-empty lines, expanding variables inside double quotes. Raises Mistake."""

    def filled(quoted: re.Match[str]) -> str:
        return re.sub(r"\$\{(\w+)(?:-([^}]*))?\}|\$(\w+)", lambda v: env.get(v[1] or v[3], v[2] or ""), quoted[0])

    for number, line in enumerate(text.splitlines(), 1):
        # Keep a backslash that is not an escape, as in regular expressions.
        line = re.sub(r"""\\(?![ #'"\\])""", r"\\\\", re.sub(r'"[^"]*"', filled, line))
        try:
            words = tuple(shlex.split(line, comments=True))
        except ValueError:
            raise Mistake(f"parsing [{path}:{number}]: unmatched quote.") from None
        if words:
            yield Line(f"{path}:{number}", words)


def proxies_of(lines: list[Line]) -> tuple[Proxy, ...]:
    """Return the `global` section, followed by the frontends and backends. Raises Mistake."""
    sections: list[tuple[Line, list[Line]]] = []
    for line in lines:
        if line.words[0] in SECTIONS:
            sections.append((line, []))
        elif not sections:
            raise Mistake(f"parsing [{line.place}]: unknown keyword '{line.words[0]}' out of section.")
        else:
            _check(sections[-1][0].words, line)
            sections[-1][1].append(line)
    common = tuple(line for head, body in sections if head.words[0] == "global" for line in body)
    found, defaults = [Proxy("global", "", "", common)], list[Line]()
    for head, body in sections:
        if head.words[0] == "defaults":
            defaults = body
        elif head.words[0] in PROXIES:
            found.append(Proxy(head.words[0], "".join(head.words[1:2]), head.place, (*defaults, *body)))
    return tuple(found)


def _check(section: Words, line: Line) -> None:
    if section[0] not in (*PROXIES, "defaults"):
        return
    (name, *rest), said = line.words, ""
    if name not in KEYWORDS:
        near = "".join(f"; did you mean '{each}' maybe ?" for each in get_close_matches(name, KEYWORDS, 1))
        said = f"unknown keyword '{name}' in '{section[0]}' section{near}"
    elif name == "mode" and rest[:1] not in (["http"], ["tcp"]):
        said = f"unknown proxy mode '{''.join(rest[:1])}'."
    elif name == "bind" and not re.search(r":\d+$|^/|@", "".join(rest[:1])):
        said = f"'bind' : missing port specification in '{''.join(rest[:1])}'"
    elif name == "server" and section[0] == "frontend":
        said = f"'server' not allowed because frontend '{''.join(section[1:2])}' has no backend capability."
    elif name == "server" and not all([*rest, "", ""][:2]):
        said = "'server' expects <name> and <addr>[:<port>] as arguments."
    elif len(rest) < {"server-template": 3, "acl": 2, "http-request": 1, "http-response": 1}.get(name, 0):
        said = f"'{name}' expects more arguments."
    if said:
        raise Mistake(f"parsing [{line.place}] : {said}")


def backend_of(proxies: tuple[Proxy, ...], name: str) -> Proxy | None:
    """Return the backend with this name, or None."""
    return next((each for each in proxies if each.name == name and each.kind in ("backend", "listen")), None)


def check_references(proxies: tuple[Proxy, ...]) -> None:
    """Check that every backend that a frontend references is usable. Raises Mistake."""
    for front in (each for each in proxies if each.kind != "backend"):
        for word in ("default_backend", "use_backend"):
            for name in (words[0] for words in front.all(word) if words and "%" not in words[0]):
                back = backend_of(proxies, name)
                if back is None:
                    raise Mistake(f"Proxy '{front.name}': unable to find required {word}: '{name}'.")
                if (front.mode, back.mode) == ("http", "tcp"):
                    how = "as its default backend" if word == "default_backend" else "in a 'use_backend' rule"
                    raise Mistake(
                        f"http frontend '{front.name}' ({front.place}) tries to use incompatible tcp backend "
                        f"'{name}' ({back.place}) {how} (see 'mode')."
                    )
