"""The command `vault`, and the entrypoint of its image."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.coordination.vault import root_token
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import handed

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
NUMBERS = ("version", "key-shares", "key-threshold")
"""Options whose value is a number."""


class Mistake(Exception):
    """A command line error that is detected before a request is sent, with its message and exit code."""


def entry(shell: JobContext, argv: Argv) -> int:
    """Run the image's entrypoint. A development server saves its token where `vault` looks for it."""
    words = argv[1:] if argv[1:2] != ["vault"] else argv[2:]
    if words and words[0] not in ("server", "agent") and not words[0].startswith("-"):
        return shell.command(argv[1:])
    if "-dev" in words:
        shell.store("/home/vault/.vault-token", root_token(shell.vars, shell.vars.get("HOSTNAME", "")))
        return shell.command(["vault-server", *words])
    return command(shell, ["vault", *(words if len(words) > 1 else [*words, "-config=/vault/config"])])


def start(shell: JobContext, config: str) -> int:
    """Run `vault server -config=PATH`, which starts a sealed server."""
    path = shell.path(config)
    paths = sorted(str(name) for name in shell.files if name == path or str(name).startswith(path.rstrip("/") + "/"))
    text = "\n".join(str(shell.files[name]) for name in paths if name.endswith((".hcl", ".json")))
    if not text.strip():
        missing = f"error loading configuration from {config}: stat {config}: no such file or directory"
        shell.complain("A storage backend must be specified" if paths else missing)
        return 1
    if shell.ask(queries.Connect("127.0.0.1", 8200))[0] > 0:
        shell.complain(
            "Error initializing listener of type tcp: listen tcp4 0.0.0.0:8200: bind: address already in use"
        )
        return 1
    found = re.search(r'storage"?\s*:?\s*\{?\s*"(\w+)"', text)
    version = shell.vars.get("VAULT_VERSION") or "1.21.1"
    told = {
        "Api Address": f"http://{shell.vars.get('POD_IP') or '127.0.0.1'}:8200", "Cgo": "disabled",
        "Listener 1": 'tcp (addr: "0.0.0.0:8200", cluster address: "0.0.0.0:8201", tls: "disabled")',
        "Log Level": "info", "Mlock": "supported: true, enabled: false", "Recovery Mode": "false",
        "Storage": found[1] if found else "file", "Version": f"Vault v{version}",
    }  # fmt: skip
    lines = ["==> Vault server configuration:", "", *(f"{name:>28}: {value}" for name, value in told.items()), "",
             "==> Vault server started! Log data will stream in below:", ""]  # fmt: skip
    program = shell.programs["vault-server"]
    shell.emit("serve", program.but(logs=tuple((0, line) for line in lines)), ["vault"])
    shell.block()
    return 0


def _read(shell: Context, name: str, failed: str) -> str:
    """Read a file, or standard input for `-`. Raises Mistake."""
    text = shell.slurp() if name == "-" else shell.files.get(shell.path(name))
    if text is None:
        raise Mistake(f"{failed}: open {name}: no such file or directory", 2 if "policy" in failed else 1)
    return str(text)


def _pair(shell: Context, word: str) -> Argv:
    """Expand a data argument: `KEY=VALUE`, `KEY=@FILE`, `KEY=-`, or JSON from `@FILE` or `-`. Raises Mistake."""
    wrong = f'Failed to parse K=V data: invalid key/value pair "{word}"'
    if word == "-" or word.startswith("@"):
        try:
            found = dict(json.loads(_read(shell, word.removeprefix("@"), f"{wrong}: error reading file")))
        except (TypeError, ValueError) as error:
            raise Mistake(f"{wrong}: {error}", 1) from None
        return [f"{key}={value}" for key, value in found.items()]
    key, sign, value = word.partition("=")
    if not sign:
        raise Mistake(f"{wrong}: format must be key=value", 1)
    if value == "-" or value.startswith("@"):
        return [f"{key}={_read(shell, value.removeprefix('@'), f'{wrong}: error reading file')}"]
    return [word]


def _prepared(shell: JobContext, words: Argv, options: dict[str, str]) -> tuple[Argv, str]:
    """Return the arguments with their file references expanded, and the text of a policy. Raises Mistake."""
    for name in NUMBERS:
        if not options.get(name, "0").isdecimal():
            why = f'strconv.ParseInt: parsing "{options[name]}": invalid syntax'
            raise Mistake(f'invalid value "{options[name]}" for flag -{name}: {why}', 1)
    if words[:2] == ["policy", "write"] and len(words) > 3:
        return words, _read(shell, words[3], "Error opening policy file")
    start = 3 if words[:2] in (["kv", "put"], ["kv", "patch"]) else 2 if words[:1] == ["write"] else 0
    if not start or len(words) < start:
        return words, ""
    if len(words) == start and not {"f", "force"} & options.keys():
        raise Mistake("Must supply data" + " or use -force" * (start == 2), 1)
    return words[:start] + [pair for word in words[start:] for pair in _pair(shell, word)], ""


def command(shell: JobContext, argv: Argv) -> int:
    """Run `vault COMMAND`, with `VAULT_ADDR` and the token of the last login."""
    options: dict[str, str] = {}
    words: Argv = []
    for word in argv[1:]:
        name, sign, value = word.lstrip("-").partition("=")
        if word.startswith("-") and len(word) > 1:
            options[name] = value if sign else "true"
        else:
            words.append(word)
    if words[:1] == ["server"] and "config" in options:
        return start(shell, options["config"])
    if words[:1] in (["server"], ["agent"]):
        shell.complain("Error starting server: listen tcp4 0.0.0.0:8200: bind: address already in use")
        return 1
    place = urlsplit(shell.vars.get("VAULT_ADDR") or "https://127.0.0.1:8200")
    helper = shell.path(f"{shell.vars.get('HOME', '/root')}/.vault-token")
    token = shell.vars.get("VAULT_TOKEN") or str(shell.files.get(helper, "")).strip()
    try:
        words, text = _prepared(shell, words, options)
    except Mistake as mistake:
        shell.complain(mistake.args[0])
        return int(mistake.args[1])
    host, port = place.hostname or "127.0.0.1", place.port or 8200
    if place.scheme == "https":
        shell.complain(
            f'Error: Get "https://{host}:{port}/v1/sys/seal-status": http: server gave HTTP response to HTTPS client'
        )
        return 2
    code = handed(shell, "vault", ["vault", *words], host, port, options=options, token=token, text=text)
    if code is None:
        shell.complain(
            f'Error: Get "http://{host}:{port}/v1/sys/seal-status": dial tcp {host}:{port}: connect: connection refused'
        )
        return 2
    if words[:1] == ["login"] and not code:
        shell.store(helper, words[-1].removeprefix("token="))
    shell.sleep(SECOND // 20)
    return code
