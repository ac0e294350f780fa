"""`mc`, MinIO's client: aliases, buckets and objects, and `mc admin`."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VALUED = frozenset(("--user", "--group", "--api", "--region", "--config-dir", "-C", "--attr", "--older-than", "--name"))
RELEASE = "RELEASE.2025-08-13T08-35-41Z"
UNITS = ("B", "KiB", "MiB", "GiB")
SAME = {"config host": "alias", "policy": "anonymous", "mc": ""}
"""Older names of commands."""


class Refused(Exception):
    """An error that `mc` prints before it exits with code 1."""


def sized(count: float) -> str:
    """Format a size in human-readable units.

    >>> sized(3), sized(2048), sized(1500)
    ('3B', '2.0KiB', '1.5KiB')
    """
    for unit in UNITS:
        if count < 1024 or unit == UNITS[-1]:
            return f"{count:.0f}{unit}" if unit == "B" else f"{count:.1f}{unit}"
        count /= 1024
    return ""


class Client:
    """One invocation of `mc`, with its saved aliases."""

    def __init__(self, shell: Context, words: Argv) -> None:
        self.shell, self.flags, self.words = shell, dict[str, str](), list[str]()
        left = list(words)
        while left:
            word = left.pop(0)
            name, sign, value = word.partition("=")
            if word[:1] == "-" and len(word) > 1:
                self.flags[name] = value if sign or name not in VALUED or not left else left.pop(0)
            else:
                self.words.append(word)
        home = shell.vars.get("MC_CONFIG_DIR") or f"{shell.vars.get('HOME', '/root').rstrip('/')}/.mc"
        self.path = f"{self.flags.get('--config-dir') or self.flags.get('-C') or home}/config.json"
        kept = shell.files.get(self.path)
        self.aliases: dict[str, dict[str, str]] = json.loads(str(kept))["aliases"] if kept else {}
        self.fresh = kept is None

    def has(self, *names: str) -> bool:
        """Return whether any of the named options is set."""
        return any(name in self.flags for name in names)

    def say(self, text: str) -> None:
        """Print a line."""
        self.shell.write(text + "\n")

    def keep(self) -> None:
        """Save the aliases to the configuration file."""
        if self.fresh:
            folder = self.path.rpartition("/")[0]
            self.say(f"mc: Configuration written to `{self.path}`. Please update your access credentials.\n"
                     f"mc: Successfully created `{folder}/share`.\n"
                     f"mc: Initialized share uploads `{folder}/share/uploads.json` file.\n"
                     f"mc: Initialized share downloads `{folder}/share/downloads.json` file.")  # fmt: skip
        from k8slab.programs.plugins.commands.unix.fileops import make_directory

        make_directory(self.shell, ["mkdir", "-p", self.path.rpartition("/")[0]])
        self.shell.store(self.path, json.dumps({"version": "10", "aliases": self.aliases}, indent=1))

    def ask(self, alias: str, *argv: str, **more: Any) -> Any:
        """Send a request to an alias's server, and return the response. Raises Refused."""
        known = self.aliases.get(alias)
        if known is None:
            raise Refused(f"No such alias `{alias}` found.")
        return self.reach(known, *argv, **more)

    def reach(self, known: dict[str, str], *argv: str, **more: Any) -> Any:
        """Send a request to a server with the given URL and credentials, and return the response. Raises Refused."""
        url = urlsplit(known["url"])
        host, port = url.hostname or "", url.port or (443 if url.scheme == "https" else 80)
        body = json.dumps({"argv": argv, "user": known["accessKey"], "secret": known["secretKey"], **more})
        answer = Answer(*self.shell.ask(queries.Exchange(host, port, HTTPRequest(protocol="minio", body=body, host=host,
                                                                            port=port))))  # fmt: skip
        self.shell.sleep(20 * MILLISECOND)
        if answer.status != 200:
            why = {0: f"dial tcp {self.shell.ask(queries.AddressOf(host)) or host}:{port}: connect: connection refused",
                   -1: f"dial tcp: lookup {host}: no such host"}.get(answer.status, "i/o timeout")  # fmt: skip
            raise Refused(f'Get "{known["url"]}/probe-bsign/?location=": {why}')
        reply = json.loads(answer.body)
        if reply["code"]:
            raise Refused(reply["err"].strip())
        return json.loads(reply["out"])

    def split(self, word: str) -> tuple[str, str, str] | None:
        """Split a path into alias, bucket and object name. Returns None for a local file."""
        alias, _, rest = word.partition("/")
        bucket, _, name = rest.partition("/")
        return (alias, bucket, name) if alias in self.aliases else None

    def time(self, wall: int) -> str:
        """Format a time for listings."""
        return f"{rfc3339(wall)[:19].replace('T', ' ')} UTC"


def command(shell: Context, argv: Argv) -> int:
    """Run `mc COMMAND ...`."""
    client = Client(shell, argv[1:])
    words = client.words
    if client.has("--version", "-v") and not words:
        shell.write(f"mc version {RELEASE} (commit-id=7394ce0dd2a80935aded936b09fa12cbb3cb8096)\n"
                    "Runtime: go1.24.6 linux/amd64\n")  # fmt: skip
        return 0
    from k8slab.programs.plugins.apps.nosql.minio.mc_admin import ADMIN
    from k8slab.programs.plugins.apps.nosql.minio.mc_objects import OBJECTS

    commands: dict[str, Callable[[Client, Argv], None]] = {**OBJECTS, **ADMIN}
    for size in (3, 2, 1):
        name = " ".join(words[:size])
        name = {"config host add": "alias set", "config host ls": "alias list", "alias ls": "alias list",
                "alias rm": "alias remove"}.get(name, name)  # fmt: skip
        if len(words) >= size and name in commands:
            try:
                commands[name](client, words[size:])
            except Refused as refusal:
                shell.complain(f"mc: <ERROR> {refusal}")
                return 1
            except (IndexError, ValueError):
                shell.complain(f"mc: <ERROR> Incorrect number of arguments for `{name}`. Run `mc {name} --help`.")
                return 1
            return 0
    if words:
        shell.complain(f"mc: `{words[0]}` is not a recognized command. Get help using `--help` flag.")
        return 1
    listed = "".join(f"  {name}\n" for name in sorted(OBJECTS))
    shell.write("NAME:\n  mc - MinIO Client for object storage and filesystems.\n\nUSAGE:\n  mc [FLAGS] COMMAND "
                f"[COMMAND FLAGS | -h] [ARGUMENTS...]\n\nCOMMANDS:\n{listed}")  # fmt: skip
    return 0
