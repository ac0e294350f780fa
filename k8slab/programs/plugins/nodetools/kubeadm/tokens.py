"""`kubeadm token`: bootstrap tokens, stored as Secrets."""

from __future__ import annotations

import base64
import json
from datetime import datetime
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.nodetools.kubeadm.join import AUTHORITY, authority_hash
from k8slab.programs.plugins.nodetools.kubeadm.upgrade import kubectl
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.numbers_text import duration
from k8slab.programs.runtime.tabwriter import table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]


def new_token(shell: JobContext) -> str:
    """Generate a random bootstrap token."""
    text = base64.b32encode(shell.chance(f"token{shell.steps}")).decode().lower()
    return f"{text[:6]}.{text[6:22]}"


def generate(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `token generate`, which prints a token without storing it."""
    shell.write(new_token(shell) + "\n")
    return 0


def create(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `token create`, which stores a token as a Secret. --print-join-command prints the command for a new node."""
    token = words[0] if words else new_token(shell)
    identity, dot, secret = token.partition(".")
    if not dot or len(identity) != 6 or len(secret) != 16:
        shell.complain(
            f'the bootstrap token "{token}" was not of the form "\\\\A([a-z0-9]{{6}})\\\\.([a-z0-9]{{16}})\\\\z"'
        )
        return 1
    expires = rfc3339(shell.wall + shell.now + duration(flags.get("--ttl") or "24h"))
    data = {
        "token-id": identity, "token-secret": secret, "usage-bootstrap-authentication": "true",
        "usage-bootstrap-signing": "true", "auth-extra-groups": "system:bootstrappers:kubeadm:default-node-token",
    }  # fmt: skip
    if flags.get("--description"):
        data["description"] = flags["--description"]
    if duration(flags.get("--ttl") or "24h"):
        data["expiration"] = expires
    manifest = {
        "apiVersion": "v1", "kind": "Secret", "type": "bootstrap.kubernetes.io/token", "stringData": data,
        "metadata": {"name": f"bootstrap-token-{identity}", "namespace": "kube-system"},
    }  # fmt: skip
    code, _, complaint = kubectl(shell, ["create", "-f", "-"], json.dumps(manifest))
    if code:
        shell.complain(complaint.strip())
        return 1
    if "--print-join-command" not in flags:
        shell.write(token + "\n")
        return 0
    address = json.loads(shell.ask(node_queries.NodeFacts()))["address"]
    digest = authority_hash(shell.files.get(AUTHORITY, ""))
    more = f"--control-plane --certificate-key {flags['--certificate-key']}" if "--certificate-key" in flags else ""
    shell.write(f"kubeadm join {address}:6443 --token {token} --discovery-token-ca-cert-hash sha256:{digest} {more}\n")
    return 0


def listed(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `token list`, with -o json|yaml."""
    kind = "type=bootstrap.kubernetes.io/token"
    code, out, err = kubectl(shell, ["get", "secrets", "-n", "kube-system", "--field-selector", kind, "-o", "json"])
    if code:
        shell.complain(err.strip())
        return 1
    rows = []
    found = [
        {name: base64.b64decode(value).decode() for name, value in each["data"].items()}
        for each in json.loads(out)["items"]
    ]
    form = flags.get("-o") or flags.get("--output") or "text"
    if form in ("json", "yaml"):
        shell.write("".join(_token_object(data, form) for data in found))
        return 0
    for data in found:
        end = data.get("expiration", "")
        left = "<forever>"
        if end:
            seconds = datetime.fromisoformat(end.replace("Z", "+00:00")).timestamp() - (shell.wall + shell.now) / SECOND
            left = time_left(int(seconds)) if seconds > 0 else "<invalid>"
        groups = data.get("auth-extra-groups", "")
        rows.append([f"{data['token-id']}.{data['token-secret']}", left, end or "<never>", "authentication,signing",
                     data.get("description", "<none>"), groups])  # fmt: skip
    if rows:
        shell.write(table(["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"], rows, True))
    return 0


def _token_object(data: dict[str, str], form: str) -> str:
    """Format a token as JSON or YAML."""
    uses = [use for use in ("authentication", "signing") if data.get(f"usage-bootstrap-{use}") == "true"]
    whole = {
        "kind": "BootstrapToken", "apiVersion": "output.kubeadm.k8s.io/v1alpha3",
        "token": f"{data['token-id']}.{data['token-secret']}", "description": data.get("description"),
        "expires": data.get("expiration"), "usages": uses,
        "groups": list(filter(None, data.get("auth-extra-groups", "").split(","))),
    }  # fmt: skip
    told = {name: value for name, value in whole.items() if value}
    if form == "json":
        return json.dumps(told, indent=4) + "\n"
    import yaml

    return f"---\n{yaml.safe_dump(told)}"


def time_left(seconds: int) -> str:
    """Format a duration in seconds in its largest whole unit.

    >>> time_left(59), time_left(3599), time_left(86_399)
    ('59s', '59m', '23h')
    """
    for unit, letter in ((86_400, "d"), (3600, "h"), (60, "m")):
        if seconds >= unit:
            return f"{seconds // unit}{letter}"
    return f"{seconds}s"


def delete(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `token delete`."""
    for word in words:
        identity = word.partition(".")[0]
        code, _, err = kubectl(shell, ["delete", "secret", "-n", "kube-system", f"bootstrap-token-{identity}"])
        if code:
            shell.complain(err.strip())
            return 1
        shell.write(f'bootstrap token "{identity}" deleted\n')
    return 0
