"""HTTP GET requests to a real API server, with client-go's rules for TLS, proxies, credentials and retries."""

from __future__ import annotations

import contextlib
import ssl
import tempfile
import threading
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx2 as httpx

from k8slab.base.i18n import _
from k8slab.notebook.lab.naming import missing_extra
from k8slab.notebook.lab.real_cluster.credentials import Credential, Credentials, pem_of
from k8slab.notebook.terminal.downloads.proxy import environment_proxy

MAX_RETRIES = 10
#: Seconds to wait after a connection was reset, and the longest wait that is not announced.
RESET_WAIT, SILENT_WAIT = 1, 5
#: The errors of a request that failed. The HTTP client does not wrap those of its SOCKS library.
ERRORS: tuple[type[Exception], ...] = (httpx.HTTPError, httpx.StreamError, httpx.InvalidURL, OSError, RuntimeError)
with contextlib.suppress(ImportError):
    from socksio import SOCKSError

    ERRORS += (SOCKSError,)


def retry_after(response: httpx.Response) -> int | None:
    """Return the seconds after which the server asks for the request again, or None if it does not."""
    seconds = response.headers.get("Retry-After", "")
    is_temporary = response.status_code == httpx.codes.TOO_MANY_REQUESTS or response.is_server_error
    return int(seconds) if is_temporary and seconds.isdecimal() else None


def uses_tls(cluster: dict[str, Any]) -> bool:
    """Return whether a kubeconfig's cluster uses TLS. For kubectl, a server without a scheme never does."""
    return str(cluster["server"]).lower().startswith("https://")


class Transport:
    """An HTTP client for a cluster and a user of a kubeconfig.

    Like kubectl, it uses the user's credentials only with TLS, and impersonates also without. It follows no redirect,
    which could take the credentials to another server.

    Attributes:
        ending: Set it to end all waits between retries.
    """

    def __init__(self, cluster: dict[str, Any], user: dict[str, Any], timeout: httpx.Timeout) -> None:
        self.ending, self._lock = threading.Event(), threading.Lock()
        has_tls = uses_tls(cluster)
        self._authority = pem_of(cluster, "certificate-authority") if has_tls else b""
        self._verifies = not cluster.get("insecure-skip-tls-verify")
        self._credentials = Credentials(user if has_tls else {}, cluster)
        self._extensions = {"sni_hostname": cluster["tls-server-name"]} if "tls-server-name" in cluster else {}
        server = cluster["server"]
        if "://" not in server:
            server = f"http://{server}"
        proxy = cluster.get("proxy-url") or environment_proxy(server)
        self._options = {"base_url": server, "proxy": proxy, "timeout": timeout, "headers": _headers(user)}
        #: A client for each client certificate, because a connection keeps the certificate that it was opened with.
        self._clients: dict[bytes, httpx.Client] = {}
        self._client(self._credentials.current())

    def get(self, path: str, query: dict[str, Any], accept: str, retries: int = MAX_RETRIES) -> httpx.Response:
        """Send a request and return the response, which the caller must close.

        The request is repeated if the server asks for that, or if the connection is reset.
        """
        for _attempt in range(retries):
            try:
                response = self._authenticated(path, query, accept)
            except (httpx.ReadError, httpx.WriteError, httpx.RemoteProtocolError):
                wait = RESET_WAIT
            else:
                if (asked := retry_after(response)) is None:
                    return response
                response.close()
                wait = asked
            if wait > SILENT_WAIT:
                print(_("The cluster is busy. Trying again in {seconds} seconds.").format(seconds=wait))
            if self.ending.wait(wait):
                break
        return self._authenticated(path, query, accept)

    def close(self) -> None:
        """Close all connections."""
        for client in self._clients.values():
            client.close()

    def _authenticated(self, path: str, query: dict[str, Any], accept: str) -> httpx.Response:
        """Send a request. If the server rejects the credential and there is a new one, send it once more."""

        def send(credential: Credential) -> httpx.Response:
            headers = {"Accept": accept} | ({"Authorization": value} if (value := credential.authorization) else {})
            client = self._client(credential)
            request = client.build_request("GET", path, params=query, headers=headers, extensions=self._extensions)
            return client.send(request, stream=True)

        response = send(used := self._credentials.current())
        if response.status_code != httpx.codes.UNAUTHORIZED:
            return response
        response.close()
        renewed = self._credentials.current(rejected=used)
        return response if renewed == used else send(renewed)

    def _client(self, credential: Credential) -> httpx.Client:
        with self._lock:
            if credential.certificate not in self._clients:
                try:
                    client = httpx.Client(verify=self._tls(credential.certificate), trust_env=False, **self._options)
                except ImportError:
                    raise missing_extra("a SOCKS proxy", "cluster") from None
                self._clients[credential.certificate] = client
            return self._clients[credential.certificate]

    def _tls(self, certificate: bytes) -> ssl.SSLContext:
        # The ssl module reads keys only from files, and on Windows only from closed ones.
        with tempfile.TemporaryDirectory(prefix="k8slab-") as private:
            authority, own = Path(private, "authority"), Path(private, "client")
            if self._authority:
                authority.write_bytes(self._authority)
                context = ssl.create_default_context(cafile=authority)
            else:
                context = httpx.create_ssl_context(verify=self._verifies)
            if certificate:
                own.write_bytes(certificate)
                context.load_cert_chain(own)
        # Python 3.13 rejects certificate authorities that kubectl accepts, such as those of older EKS clusters.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return context


def _headers(user: dict[str, Any]) -> list[tuple[str, str]]:
    """Return the headers of every request, including those for impersonation."""
    headers = [("User-Agent", "k8slab"), *(("Impersonate-Group", group) for group in user.get("as-groups", ()))]
    headers += [(f"Impersonate-{name}", user[key]) for key, name in (("as", "User"), ("as-uid", "Uid")) if key in user]
    for key, values in user.get("as-user-extra", {}).items():
        headers += [(f"Impersonate-Extra-{quote(key, safe='')}", value) for value in values or ()]
    return headers
