"""The credentials of a kubeconfig's user: tokens, client certificates and credential plugins, as in client-go."""

from __future__ import annotations

import base64
import json
import os
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.notebook.lab.real_cluster.inventory import RealClusterError
from k8slab.notebook.lab.real_cluster.source import load

_GROUP = "client.authentication.k8s.io"
#: The fields of a kubeconfig's user that authenticate it.
CREDENTIAL_FIELDS = ("token", "tokenFile", "username", "exec", "auth-provider", "client-key", "client-key-data")
#: The fields of a cluster that `provideClusterInfo` passes to a plugin unchanged.
_CLUSTER_INFO = ("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url", "disable-compression")


class Credential(NamedTuple):
    """An Authorization header, a client certificate followed by its key (PEM), and their expiry in Unix seconds."""

    authorization: str = ""
    certificate: bytes = b""
    expires: float = float("inf")


def pem_of(entry: dict[str, Any], field: str) -> bytes:
    """Return a certificate or key of a cluster or user, which is embedded or in a file. Return b"" if it has none."""
    if data := entry.get(f"{field}-data"):
        return base64.b64decode(data)
    return Path(entry[field]).read_bytes() if field in entry else b""


def _bearer(token: str) -> str:
    token = token.strip()
    if not token.isprintable():  # The HTTP client would print the token in its error.
        raise ValueError("the token contains a control character")
    return f"Bearer {token}" if token else ""


class Credentials:
    """The source of a user's current credential. Several threads may use it."""

    def __init__(self, user: dict[str, Any], cluster: dict[str, Any]) -> None:
        self._user, self._cluster, self._lock = user, cluster, threading.Lock()
        certificate = pem_of(user, "client-certificate")
        certificate += b"\n" + pem_of(user, "client-key") if certificate else b""
        provider = user.get("auth-provider", {})
        token = user.get("token") or (provider.get("config") or {}).get("id-token") or ""
        authorization = _bearer(token)
        if not token and "username" in user:
            pair = f"{user['username']}:{user.get('password', '')}"
            authorization = f"Basic {base64.b64encode(pair.encode()).decode()}"
        is_static = bool(authorization or certificate or "tokenFile" in user)
        if provider and not is_static:
            raise ValueError("auth-provider is not supported, use a credential plugin")
        # kubectl runs the plugin only for a user who has no other credential.
        self._plugin: dict[str, Any] = {} if is_static else user.get("exec", {})
        self._current = Credential(expires=0) if self._plugin else Credential(authorization, certificate)
        if self._plugin:
            print(_("Running the credential plugin {command}.").format(command=self._plugin["command"]))

    def current(self, rejected: Credential | None = None) -> Credential:
        """Return the credential for a request. A plugin runs again if its last one has expired or was `rejected`."""
        with self._lock:
            if self._plugin and (self._current is rejected or self._current.expires <= time.time()):
                self._current = _run_plugin(self._plugin, self._cluster)
            elif "tokenFile" in self._user:
                try:
                    token = Path(self._user["tokenFile"]).read_text(encoding="utf-8")
                    self._current = self._current._replace(authorization=_bearer(token))
                except OSError:
                    if not self._current.authorization:  # Otherwise the last token is used during a rotation.
                        raise
            return self._current


def _exec_info(plugin: dict[str, Any], cluster: dict[str, Any]) -> str:
    """Return the value of KUBERNETES_EXEC_INFO."""
    spec: dict[str, Any] = {"interactive": False}
    if plugin.get("provideClusterInfo"):
        extensions = {each.get("name"): each.get("extension") for each in cluster.get("extensions", ())}
        spec["cluster"] = {key: cluster[key] for key in _CLUSTER_INFO if key in cluster}
        spec["cluster"]["config"] = extensions.get(f"{_GROUP}/exec")
        if authority := pem_of(cluster, "certificate-authority"):
            spec["cluster"]["certificate-authority-data"] = base64.b64encode(authority).decode()
    return json.dumps({"apiVersion": plugin["apiVersion"], "kind": "ExecCredential", "spec": spec}, default=str)


def _run_plugin(plugin: dict[str, Any], cluster: dict[str, Any]) -> Credential:
    """Run a credential plugin and return its credential. Raises RealClusterError."""

    def failure(error: str) -> RealClusterError:
        text = _("The credential plugin {command} failed: {error}")
        return RealClusterError(text.format(command=plugin["command"], error=error.strip()))

    if plugin.get("interactiveMode") == "Always":
        raise failure(_("It needs a terminal. Log in with kubectl, and set its interactiveMode to IfAvailable."))
    env = os.environ | {each["name"]: each.get("value") or "" for each in plugin.get("env") or ()}
    env["KUBERNETES_EXEC_INFO"] = _exec_info(plugin, cluster)
    command, pipe, last = [plugin["command"], *(plugin.get("args") or ())], subprocess.PIPE, ""
    try:
        process = subprocess.Popen(command, env=env, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe)
    except OSError as error:
        raise failure(f"{error.strerror}. {plugin.get('installHint') or ''}") from None
    with process, ThreadPoolExecutor(1) as pool:
        output = pool.submit(process.stdout.read)
        try:
            for line in process.stderr:  # A plugin may print the address of a login page, and wait for the user.
                last = line.decode(errors="replace")
                sys.stderr.write(last)
        except BaseException:
            process.kill()
            raise
    if process.returncode:
        raise failure(f"exit code {process.returncode}. {last}")
    try:
        answer = load(output.result().decode("utf-8-sig"))
        version, credential = answer.get("apiVersion") or plugin["apiVersion"], _credential(answer["status"])
    except Exception:  # A parser's error could quote the credential.
        raise failure(_("It printed neither a token nor a certificate with its key.")) from None
    if version != plugin["apiVersion"]:
        text = _("It answered with {found}, but the kubeconfig asks for {wanted}.")
        raise failure(text.format(found=version, wanted=plugin["apiVersion"]))
    return credential


def _credential(status: dict[str, Any]) -> Credential:
    """Return the credential in an ExecCredential's status. Raises ValueError if it is incomplete."""
    token, certificate, key = (status.get(name) or "" for name in ("token", "clientCertificateData", "clientKeyData"))
    if bool(certificate) != bool(key) or not (token or key):
        raise ValueError("incomplete credential")
    found = Credential(_bearer(token), f"{certificate}\n{key}".encode() if key else b"")
    expires = status.get("expirationTimestamp")
    return found._replace(expires=datetime.fromisoformat(str(expires)).timestamp()) if expires else found
