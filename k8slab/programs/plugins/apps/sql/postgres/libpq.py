"""Connections of `psql` and related tools: options, environment variables and errors."""

from __future__ import annotations

import json
import re
from copy import copy
from typing import TYPE_CHECKING, Any
from urllib.parse import unquote, urlsplit

from k8slab.programs.plugins.commands.network.http_client import patience
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.interaction import pause
from k8slab.programs.runtime.options import WrongOption
from k8slab.programs.runtime.users import user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
LONG = {
    "username": "U", "host": "h", "port": "p", "dbname": "d", "command": "c", "file": "f", "tuples-only": "t",
    "no-align": "A", "expanded": "x", "csv": "csv", "no-psqlrc": "X", "set": "v", "variable": "v", "pset": "P",
    "version": "V", "list": "l", "quiet": "q", "no-password": "w", "password": "W", "field-separator": "F",
    "single-transaction": "1", "html": "H", "echo-queries": "e", "echo-all": "a", "output": "o", "user": "U",
}  # fmt: skip
VALUED = frozenset("UhpdcfvPFRoL")
KEYS = {"host": "h", "port": "p", "user": "U"}
SOCKET = "/var/run/postgresql"
NO_PASSWORD = "no password supplied"


class Options:
    """The parsed options of psql, combined with libpq's environment variables."""

    def __init__(self, shell: Context, words: Argv) -> None:
        self.flags: dict[str, str] = {}
        self.variables: dict[str, str] = {}
        self.session, self.settings, self.count = 0, dict[str, str](), 0
        self.actions: list[tuple[str, str]] = []
        left = list(words)
        names: Argv = []
        while left:
            word = left.pop(0)
            if word.startswith("--"):
                name, equals, value = word[2:].partition("=")
                letter = LONG.get(name, name)
                self._set(letter, value if equals or letter not in VALUED or not left else left.pop(0))
            elif word.startswith("-") and len(word) > 1:
                self._letters(word[1:], left)
            else:
                names.append(word)
        env, given = shell.vars, self.flags.get("d") or (names.pop(0) if names else "")
        mode = re.search(r"\bsslmode=([\w-]+)", given)
        self.encrypted = (mode[1] if mode else env.get("PGSSLMODE", "")) in ("require", "verify-ca", "verify-full")
        limit = re.search(r"\bconnect_timeout=(\d+)", given)
        self.patience = patience(limit[1] if limit else env.get("PGCONNECT_TIMEOUT", ""))
        url = urlsplit(given) if "://" in given else None
        if "=" in given and url is None:  # This is a connection string such as `host=db user=ann dbname=shop`.
            told = dict(part.partition("=")[::2] for part in given.split())
            self.flags.update({letter: told[name] for name, letter in KEYS.items() if name in told})
            env = {**env, **({"PGPASSWORD": told["password"]} if "password" in told else {})}
            given = told.get("dbname", "")
        self.host = (url and url.hostname) or self.flags.get("h") or env.get("PGHOST", "")
        port = str((url and url.port) or self.flags.get("p") or env.get("PGPORT") or "5432")
        if not port.isdecimal():
            shell.complain(f'psql: error: invalid integer value "{port}" for connection option "port"')
            raise WrongOption(2)
        self.port = int(port)
        user = (url and url.username) or self.flags.get("U") or (names[0] if names else "")
        self.user = user or env.get("PGUSER") or user_names(shell).get(shell.identity.uid, "root")
        self.password = unquote((url and url.password) or "") or env.get("PGPASSWORD", "")
        self.db = (url.path.strip("/") if url else given) or env.get("PGDATABASE") or self.user
        self.password = self.password or self._pgpass_password(shell)
        self.superuser = True

    def _pgpass_password(self, shell: Context) -> str:
        """Return this connection's password from `~/.pgpass`. The file is ignored if other users can access it."""
        path = shell.path(shell.vars.get("PGPASSFILE") or f"{shell.vars.get('HOME', '')}/.pgpass")
        if path not in shell.files or shell.files.stat(path).mode & 0o077:
            return ""
        own = (self.host or "localhost", str(self.port), self.db, self.user)
        lines = (
            line.split(":", len(own)) for line in str(shell.files[path]).splitlines() if line.count(":") >= len(own)
        )
        return next((line[-1] for line in lines if all(a in ("*", b) for a, b in zip(line, own, strict=False))), "")

    def wide(self) -> Options:
        """Return a copy of the options with expanded display turned on."""
        other = copy(self)
        other.flags = {**self.flags, "x": ""}
        return other

    def _letters(self, letters: str, left: Argv) -> None:
        while letters:
            letter, letters = letters[0], letters[1:]
            if letter in VALUED:
                self._set(letter, letters or (left.pop(0) if left else ""))
                return
            self._set(letter, "")

    def _set(self, letter: str, value: str) -> None:
        self.flags[letter] = value
        if letter == "v":
            name, _, text = value.partition("=")
            self.variables[name] = text
        if letter in ("c", "f"):
            self.actions.append((letter, value))


class Order:
    """The parsed command line of a tool such as `pg_dump`: its own options, and the connection options.

    Args:
        shell: the command's context.
        words: the command line, including the command's name.
        valued: the letters of the tool's own options that take a value.
        long: the letter for each long option.
    """

    def __init__(self, shell: Context, words: Argv, valued: str, long: dict[str, str]) -> None:
        self.own: dict[str, list[str]] = {}
        connection, left = list[str](), words[1:]
        while left:
            word = left.pop(0)
            name, sign, value = word.partition("=")
            letter = long.get(name[2:], name[2:]) if word.startswith("--") else word[1:2]
            if word[:1] != "-" or word == "-" or letter in ("w", "W", "no-password"):
                connection += [word] if word[:1] != "-" else []
            elif letter in "hpUd" or name in ("--host", "--port", "--username", "--user", "--dbname"):
                connection += [word] if sign or (word[1] != "-" and word[2:]) or not left else [word, left.pop(0)]
            elif word.startswith("--"):
                found = value if sign or letter not in valued or not left else left.pop(0)
                self.own.setdefault(letter, []).append(found)
            else:
                self._letters(word[1:], valued, left)
        self.options = Options(shell, connection)

    def _letters(self, letters: str, valued: str, left: Argv) -> None:
        while letters:
            letter, letters = letters[0], letters[1:]
            value = letters or (left.pop(0) if left else "") if letter in valued else ""
            self.own.setdefault(letter, []).append(value)
            letters = "" if letter in valued else letters

    def __contains__(self, letter: str) -> bool:
        return letter in self.own

    def value(self, letter: str, usual: str = "") -> str:
        """Return the last value given for an option, or the default."""
        return self.own.get(letter, [usual])[-1]


def reached(shell: TerminalContext, name: str, options: Options, **asked: Any) -> dict[str, Any] | None:
    """Send a tool's request, and return the reply. If it fails, print the tool's error and return None."""
    answer = ask(shell, options, **asked)
    if answer.status <= 0:
        shell.complain(f"{name}: error: {unreached(shell, options, answer.status)}")
        return None
    reply: dict[str, Any] = json.loads(answer.body)
    if "error" in reply:
        place = where(shell, options) if reply.get("fatal") else ""
        shell.complain(f"{name}: error: {place}{reply['error']}")
        return None
    return reply


def ask(shell: TerminalContext, options: Options, **asked: Any) -> Answer:
    """Send a request to the server."""
    if "W" in options.flags and not options.count and not options.password:
        _prompted(shell, options, "Password: ")
    host = options.host if options.host and not options.host.startswith("/") else "127.0.0.1"
    local = host in ("127.0.0.1", "localhost")
    body = {"user": options.user, "password": options.password, "db": options.db, "local": local,
            "ssl": options.encrypted, "session": options.session, "set": options.settings, **asked}  # fmt: skip
    request = HTTPRequest(protocol="postgres", body=json.dumps(body), host=host, port=options.port)
    answer: Answer = shell.ask(queries.Exchange(host, options.port, request))
    if answer.status == -2:
        shell.sleep(options.patience)
    pause(shell, options.count)
    options.count += 1
    if answer.status > 0:
        reply = json.loads(answer.body)
        lacking = NO_PASSWORD in str(reply.get("error", "")) and not options.password
        if lacking and _prompted(shell, options, f"Password for user {options.user}: "):
            return ask(shell, options, **asked)
        options.session = reply.get("session", options.session)
        options.superuser = reply.get("superuser", options.superuser)
        options.settings |= reply.get("set", {})
    return answer


def _prompted(shell: TerminalContext, options: Options, prompt: str) -> bool:
    """Prompt for the password on the terminal, and return whether there is one."""
    if "w" not in options.flags:
        options.password = shell.secret(prompt) or ""
    return bool(options.password)


def where(shell: Context, options: Options) -> str:
    """Return the prefix of psql's connection errors, which names the server."""
    if not options.host or options.host.startswith("/"):
        return f'connection to server on socket "{options.host or SOCKET}/.s.PGSQL.{options.port}" failed: '
    address = shell.ask(queries.AddressOf(options.host))
    shown = "" if address == options.host else f" ({address})"
    return f'connection to server at "{options.host}"{shown}, port {options.port} failed: '


def unreached(shell: Context, options: Options, status: int) -> str:
    """Return the error message for a failed connection."""
    if status == -1:
        return f'could not translate host name "{options.host}" to address: Name or service not known'
    if status == -2:
        return (
            where(shell, options)
            + "Connection timed out\n\tIs the server running on that host and accepting TCP/IP connections?"
        )
    if not options.host:
        ask_whether = "\tIs the server running locally and accepting connections on that socket?"
        return where(shell, options) + f"No such file or directory\n{ask_whether}"
    return (
        where(shell, options)
        + "Connection refused\n\tIs the server running on that host and accepting TCP/IP connections?"
    )
