"""The HTTPS server for a cluster: certificates, listening socket, live clock and their threads."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import ipaddress
import logging
import socket
import ssl
import sys
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

import uvicorn

from k8slab.engine.serve.app import App
from k8slab.engine.serve.auditing import Auditing
from k8slab.engine.serve.authentication import Authenticator
from k8slab.engine.serve.certificates import Pair
from k8slab.engine.serve.cluster_access import Door
from k8slab.engine.serve.committer import Committer
from k8slab.engine.serve.keys import kept_keys, new_keys
from k8slab.engine.serve.kubeconfig import is_replaceable, kubeconfig, write_kubeconfig
from k8slab.engine.serve.limits import DEFAULT_LIMITS, Limits
from k8slab.engine.serve.live_clock import Pace
from k8slab.engine.serve.protocol import Connection, Waiting
from k8slab.errors import K8sLabError
from k8slab.kube.api.request import ADMIN
from k8slab.kube.apiserver.impersonation import AUTHENTICATED

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.cluster.persistence import Keeper

#: Seconds after which an idle connection is closed. Clients close theirs after 90 seconds.
KEEP_ALIVE = 120
#: Seconds that open requests get to finish when the server stops.
GRACE = 2
BACKLOG = 4096
#: The TLS handshake timeout in seconds.
HANDSHAKE = 10.0
#: OpenSSL's X509_V_FLAG_NO_CHECK_TIME, which the `ssl` module does not export.
NO_CHECK_TIME = 0x200000


class ServeError(K8sLabError):
    """The server cannot be started. The message gives the reason."""


class Server:
    """An HTTPS server for one cluster, running on a background thread. ``lab.serve()`` returns one.

    Args:
        cluster: The cluster to serve.
        bind: The IP address to listen on. Any but a loopback address needs ``expose``.
        port: The port to listen on. 0 picks a free one.
        kubeconfig: Where to write the kubeconfig. By default it goes into a new private directory.
        speed: Seconds of lab time per real second.
        expose: Whether to allow an address that other machines can reach.
        anonymous: Whether requests without credentials go on to authorization instead of being rejected.
        keeper: Stores the cluster, its keys and its kubeconfig in a data directory, which the server closes.
        present: Whether to move the cluster's date forward when it falls behind the real date.
        audit_log_path: The file for the audit log, or ``-`` for standard output. It needs a policy.
        audit_policy_file: A YAML file with an audit Policy.
        limits: The limits on concurrent requests.

    Attributes:
        url (str): The server's URL.
        kubeconfig (Path): The path of the kubeconfig file.
        token (str): The administrator's bearer token.

    Raises:
        ServeError: The address cannot be used, or ``kubeconfig`` is a file with other content.
    """

    def __init__(
        self,
        cluster: Cluster,
        bind: str = "127.0.0.1",
        port: int = 6443,
        kubeconfig: str | Path | None = None,
        speed: float = 1.0,
        expose: bool = False,
        anonymous: bool = False,
        keeper: Keeper | None = None,
        present: bool = False,
        audit_log_path: str | Path | None = None,
        audit_policy_file: str | Path | None = None,
        limits: Limits = DEFAULT_LIMITS,
    ) -> None:
        _check_bind(bind, expose)
        if kubeconfig and not is_replaceable(kubeconfig):
            raise ServeError(
                f"{kubeconfig} holds something other than a lab's kubeconfig, which would be lost: name a new file"
            )
        self.cluster = cluster
        self.committer = Committer(keeper) if keeper is not None else None
        self.pace = Pace(cluster, speed, self.committer, present)
        self._folder = tempfile.TemporaryDirectory(prefix="k8slab-")
        keys = kept_keys(keeper.directory) if keeper is not None else new_keys()
        self.authority = keys.authority
        self._socket = _listen(bind, port)
        self.port = self._socket.getsockname()[1]
        self.url = f"https://{_host(bind)}:{self.port}"
        self._door = Door(cluster, self.committer)
        serving = self.authority.certificate.decode()
        cluster.trust(serving)
        self._authenticator = Authenticator(
            cluster.server, anonymous, cluster.authority, keys.signer, keys.token, serving
        )
        self.token = self._authenticator.token
        self._auditing = _auditing(cluster, audit_log_path, audit_policy_file)
        self.app = App(self._door, self._authenticator, f"{_host(bind)}:{self.port}", self._auditing, limits)
        self.add_token = self._authenticator.add_token
        self._server = _Uvicorn(self._config(bind))
        self._thread = threading.Thread(target=self._run, name="k8slab-serve", daemon=True)
        self.kubeconfig = self._write_kubeconfig(
            kubeconfig or (keeper.directory.path / "kubeconfig" if keeper else None)
        )

    def client_certificate(self, user: str, groups: tuple[str, ...] = ()) -> Pair:
        """Issue a client certificate for a user who is a member of the given groups."""
        return self.authority.client(user, groups)

    def start(self) -> Server:
        """Start the server and the clock. Return the server once it accepts requests."""
        self._thread.start()
        self._server.ready.wait()
        if self.committer is not None:
            self.committer.start()
        self.pace.start()
        return self

    def stop(self) -> None:
        """Stop the clock and close all connections. Calling this again has no effect."""
        self.pace.stop()
        self._server.drain(self.app.drain)
        if self._thread.ident is not None:
            self._thread.join()
        self._socket.close()
        self._door.close()
        self._authenticator.close()
        if self._auditing is not None:
            self._auditing.close()
        if self.committer is not None:
            self.committer.stop()
        self._folder.cleanup()

    @property
    def running(self) -> bool:
        """True if the server has been started and not yet stopped."""
        return self._thread.is_alive()

    def __enter__(self) -> Server:
        return self if self.running else self.start()  # lab.serve() returns a running server

    def __exit__(self, *_: object) -> None:
        self.stop()

    def __repr__(self) -> str:
        return f"<Server {self.url}, KUBECONFIG={self.kubeconfig}>"

    def _run(self) -> None:
        with asyncio.Runner(loop_factory=_Loop) as runner:
            runner.run(self._server.serve(sockets=[self._socket]))

    def _config(self, bind: str) -> uvicorn.Config:
        pair = self.authority.serving([bind, socket.gethostname()] if bind in ("0.0.0.0", "::") else [bind])
        authorities = self.authority.certificate.decode() + self.cluster.authority.certificate
        context = _tls(Path(self._folder.name), pair, authorities)
        return uvicorn.Config(
            self.app,
            http=functools.partial(Connection, Waiting()),  # type: ignore[arg-type]
            ws="none",
            lifespan="off",
            loop="asyncio",
            ssl_context_factory=lambda *_: context,
            timeout_keep_alive=KEEP_ALIVE,
            timeout_graceful_shutdown=GRACE,
            h11_max_incomplete_event_size=1 << 20,
            backlog=BACKLOG,
            log_config=None,
            log_level=logging.CRITICAL,
            access_log=False,
            server_header=False,
            proxy_headers=False,
        )

    def _write_kubeconfig(self, path: str | Path | None) -> Path:
        groups = [group for group in ADMIN.groups if group != AUTHENTICATED]
        content = kubeconfig(self.url, self.authority.certificate, self.authority.client(ADMIN.name, groups))
        return write_kubeconfig(path or Path(self._folder.name) / "kubeconfig", content)


class _Loop(asyncio.SelectorEventLoop):
    """An event loop whose servers use a short TLS handshake timeout."""

    async def create_server(self, *args: Any, **options: Any) -> asyncio.Server:
        """Create a server as asyncio does, with the shorter handshake timeout."""
        options.setdefault("ssl_handshake_timeout", HANDSHAKE)
        return await super().create_server(*args, **options)


class _Uvicorn(uvicorn.Server):
    """uvicorn without its signal handlers, because it runs in a notebook kernel or under `k8slab serve`."""

    def __init__(self, config: uvicorn.Config) -> None:
        super().__init__(config)
        self.ready = threading.Event()
        self._loop: asyncio.AbstractEventLoop | None = None

    def drain(self, begin: Callable[[], None]) -> None:
        """Shut down gracefully: stop accepting connections and let open requests finish.

        `begin` is called first, on the server's thread.
        """
        self.should_exit = True
        if self._loop is not None:
            with contextlib.suppress(RuntimeError):  # the loop has already stopped
                self._loop.call_soon_threadsafe(begin)

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        self._loop = asyncio.get_running_loop()
        await super().startup(sockets)
        self.ready.set()


def _auditing(cluster: Cluster, path: str | Path | None, policy: str | Path | None) -> Auditing | None:
    if path is None and policy is None:
        return None
    if path is None or policy is None:
        # With only one flag, kube-apiserver audits nothing and merely logs a message, which is easy to miss.
        raise ServeError("--audit-log-path and --audit-policy-file must be used together")
    return Auditing(cluster.server, path, policy)


def _tls(folder: Path, pair: Pair, authorities: str) -> ssl.SSLContext:
    """Create a TLS context with optional client certificates.

    The key is on disk, in a private directory, only while it is loaded.

    Validity periods are checked during authentication, because the cluster's certificates use the cluster's clock.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    path = folder / "serving.pem"
    path.touch(mode=0o600)
    path.write_bytes(pair.key + pair.certificate)
    context.load_cert_chain(path)
    path.unlink()
    context.load_verify_locations(cadata=authorities)
    context.verify_mode = ssl.CERT_OPTIONAL
    context.verify_flags |= NO_CHECK_TIME
    context.set_alpn_protocols(["http/1.1"])
    return context


def _listen(bind: str, port: int) -> socket.socket:
    family = socket.AF_INET6 if ":" in bind else socket.AF_INET
    # With an explicit protocol, asyncio disables Nagle's algorithm, which would delay two-part responses by 40 ms.
    listener = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        if sys.platform != "win32":  # on Windows this option would let two servers listen on one port
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind((bind, port))
        listener.listen(BACKLOG)
    except (OSError, OverflowError) as error:
        listener.close()
        raise ServeError(f"cannot listen on {_host(bind)}:{port}: {error}") from None
    return listener


def _check_bind(bind: str, expose: bool) -> None:
    try:
        is_loopback = bind == "localhost" or ipaddress.ip_address(bind).is_loopback
    except ValueError:
        raise ServeError(f"{bind!r} is not an address to listen on") from None
    if not is_loopback and not expose:
        raise ServeError(f"{bind} can be reached from other machines: pass --expose to allow this")


def _host(bind: str) -> str:
    return f"[{bind}]" if ":" in bind else bind
