"""kubectl config set-cluster, set-context and set-credentials."""

from __future__ import annotations

import posixpath
from typing import Any

from k8slab.base.pki.certificate_checks import acknowledge
from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError, system_reason
from k8slab.programs.kubectl.flags import array, boolean, text
from k8slab.programs.kubectl.kubeconfig import FILES, Entry, encoded


def arguments(inv: Any, number: int) -> list[str]:
    """Return the arguments. Raises UsageError unless there are exactly `number`."""
    if len(inv.args) != number:
        raise inv.usage_error("Unexpected args: [" + " ".join(inv.args) + "]")
    return list(inv.args)


def one(inv: Any) -> str:
    """Return the only argument. Raises UsageError unless there is exactly one."""
    return arguments(inv, 1)[0]


def _file(inv: Any, field: str) -> Entry:
    """Return the fields that `--client-key=FILE` sets: the path or, with `--embed-certs`, the content."""
    path = inv.given.get(field)
    if path is None:
        return {}
    if not path or not inv.flags["embed-certs"]:
        return {field: _placed(inv, path) if path else None, FILES[field]: None}
    try:
        return {field: None, FILES[field]: encoded(inv.session.read_file(path).encode())}
    except OSError as error:
        reason = system_reason(error)
        raise CommandError(f"could not stat {field} file {path}: stat {path}: {reason}") from None


def _placed(inv: Any, path: str) -> str:
    """Return a path for a kubeconfig: relative if it is under the kubeconfig's directory, or else absolute."""
    if not inv.place.path or not hasattr(inv.session, "full_path"):
        return path
    full, folder = inv.session.full_path(path), posixpath.dirname(inv.session.full_path(inv.place.path))
    return posixpath.relpath(full, folder) if full.startswith(folder + "/") else full


def _set_context(inv: Any) -> None:
    if inv.flags["current"] and inv.args:
        raise CommandError("you cannot specify both a context name and --current")
    if inv.flags["current"] and not inv.context:
        raise CommandError("no current context is set")
    name = inv.context if inv.flags["current"] else "".join(inv.args[:1])
    if not name:
        raise CommandError("you must specify a non-empty context name or --current")
    given = {field: inv.given[field] or None for field in ("cluster", "user", "namespace") if field in inv.given}
    new = inv.kubeconfig.change("contexts", name, given)
    inv.place.store()
    inv.print(f'Context "{name}" {"created" if new else "modified"}.')


def _set_cluster(inv: Any) -> None:
    name, given = one(inv), inv.given
    if given.get("certificate-authority") and given.get("insecure-skip-tls-verify"):
        raise CommandError("you cannot specify a certificate authority and insecure mode at the same time")
    change = {field: given[field] or None for field in ("server", "tls-server-name", "proxy-url") if field in given}
    change |= _file(inv, "certificate-authority")
    if "insecure-skip-tls-verify" in given:
        change["insecure-skip-tls-verify"] = given["insecure-skip-tls-verify"] or None
        if given["insecure-skip-tls-verify"]:
            change |= {"certificate-authority": None, "certificate-authority-data": None}
    elif given.get("certificate-authority"):
        change["insecure-skip-tls-verify"] = None
    inv.kubeconfig.change("clusters", name, change)
    inv.place.store()
    inv.print(f'Cluster "{name}" set.')


def _set_credentials(inv: Any) -> None:
    name, given = one(inv), inv.given
    by_name = {field: given[field] or None for field in ("username", "password") if field in given}
    if given.get("token") and by_name:
        raise CommandError(
            "you cannot specify more than one authentication method at the same time: --token, --username/--password"
        )
    change = _file(inv, "client-certificate") | _file(inv, "client-key") | by_name
    if "token" in given:
        change |= {"token": given["token"] or None, "username": None, "password": None}
    elif by_name:
        change["token"] = None
    if "exec-command" in given:
        change["exec"] = _exec(given)
    inv.kubeconfig.change("users", name, change)
    _acknowledge(inv, given.get("client-certificate"))
    inv.place.store()
    inv.print(f'User "{name}" set.')


def _exec(given: Entry) -> Entry:
    pairs = (pair.partition("=") for pair in given.get("exec-env", ()))
    return {
        "apiVersion": given.get("exec-api-version", ""),
        "args": given.get("exec-arg") or None,
        "command": given["exec-command"],
        "env": [{"name": name, "value": value} for name, _, value in pairs] or None,
        "provideClusterInfo": given.get("exec-provide-cluster-info", False),
        **({"interactiveMode": given["exec-interactive-mode"]} if "exec-interactive-mode" in given else {}),
    }


def _acknowledge(inv: Any, path: str | None) -> None:
    """Register a certificate that was signed with the cluster's key outside the lab, so that it is trusted."""
    authority = getattr(inv.session, "authority", None)
    try:
        if path and authority is not None:
            acknowledge(authority, inv.session.read_file(path))
    except OSError:
        return


_EMBED = boolean("embed-certs")
COMMANDS = (
    Command("set-cluster", _set_cluster, (_EMBED,)),
    Command("set-context", _set_context, (boolean("current"),)),
    Command(
        "set-credentials",
        _set_credentials,
        (
            _EMBED,
            text("auth-provider"),
            array("auth-provider-arg"),
            text("exec-api-version"),
            array("exec-arg"),
            text("exec-command"),
            array("exec-env"),
            text("exec-interactive-mode"),
            boolean("exec-provide-cluster-info"),
        ),
    ),
)
