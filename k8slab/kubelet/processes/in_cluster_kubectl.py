"""`kubectl` in a container: it finds the API server and who it is as every client in a Pod does.

Follows `rest.InClusterConfig` of client-go: the ServiceAccount's token is a file in the container.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from k8slab.api import core_v1 as core
from k8slab.api.authentication_v1 import TokenReview, TokenReviewSpec
from k8slab.api.request import Request, Response, UserInfo
from k8slab.client import Client
from k8slab.errors import connection_refused
from k8slab.kubectl.disk import InShell
from k8slab.kubelet.processes.api_clients import client_of
from k8slab.runtime.exchange import LOOPBACK
from k8slab.runtime.host_barrier import confined, unconfined
from k8slab.sim.clock import SECOND

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
TOKEN = f"{ACCOUNT}/token"
READS = ("get", "list", "watch")


class Said(NamedTuple):
    """What a command has said; with `again` it has to wait: it is to be asked again after so many microseconds.

    `written` are the files that it leaves, by full path (a folder's ends with a slash).
    """

    code: int
    out: str = ""
    err: str = ""
    again: int = 0
    written: tuple[tuple[str, str], ...] = ()


class Waits(Exception):
    """The command waits for something: so many microseconds until it looks again."""


class _Disk(InShell):
    """The container's files. Its script writes them itself: it may be gone through again, with the answers it had."""

    def __init__(self, shell: Any) -> None:
        super().__init__(shell)
        self.written: list[tuple[str, str]] = []

    def store(self, path: str, text: str) -> None:
        """Note what is to be written."""
        self.written.append((path, text))


class Session:
    """What kubectl sees in a container.

    Args:
        client: the Pod's way to the API server.
        namespace: the Pod's.
        shell: who types there.
        elapsed: microseconds since the command began.
        reviewer: the kubelet's way there, which may ask whose a token is.
    """

    in_cluster = True
    on_host = False
    """The Pod shares its machine's network."""

    def __init__(self, client: Client, namespace: str, shell: Any, elapsed: int, reviewer: Client) -> None:
        self._handle, self._reviewer = client.handle, reviewer
        self._changed = False
        client.handle = self._send
        self.client, self.clock, self.namespace = client, client.clock, namespace
        self.disk, self._elapsed = _Disk(shell), elapsed
        self.kubeconfigs = self.disk.kubeconfigs()
        host, port = (self.disk.variable(f"KUBERNETES_SERVICE_{part}") for part in ("HOST", "PORT"))
        self.address = f"https://{f'[{host}]' if ':' in host else host}:{port}"
        """Where clients in a Pod find the API server."""

    @unconfined
    def _send(self, request: Request) -> Response:
        host = urlsplit(request.server).hostname or ""
        if host in LOOPBACK and not self.on_host:  # nothing of the Pod's own listens there
            error = connection_refused(request.server.rpartition("/")[2])
            return Response(error.code, error.status())
        self._changed = self._changed or request.verb not in READS
        return self._handle(request)

    def run_until(self, predicate: Callable[[], object], timeout_us: int) -> bool:
        """Whether something holds. Raises Waits where it may come; who has changed something does not wait."""
        if predicate() or self._changed:
            return True
        if self._elapsed >= timeout_us:
            return False
        raise Waits(min(SECOND, timeout_us - self._elapsed))

    def read_file(self, path: str) -> str:
        """The text of a file in the container. Raises OSError."""
        return self.disk.read(path)

    def write_file(self, path: str, data: bytes) -> None:
        """Write a file in the container."""
        self.disk.write(path, data)

    @property
    def trusted(self) -> str:
        """The certificate (PEM) by which the API server is known."""
        return self.disk.read(f"{ACCOUNT}/ca.crt")

    @unconfined
    def user_of(self, token: str) -> UserInfo | None:
        """Whose a bearer token is; None where nobody's."""
        review = self._reviewer.create(TokenReview(spec=TokenReviewSpec(token=token)))
        if not review.status.authenticated:
            return None
        found = review.status.user
        return UserInfo(name=found.username, groups=found.groups or (), uid=found.uid or "", extra=found.extra or {})


def kubectl(client: Client, pod: core.Pod, words: list[str], shell: Any, stdin: str, elapsed: int) -> Said:
    """Run kubectl as a Pod's ServiceAccount.

    Args:
        client: leads to the API server.
        pod: whose container it is.
        words: the command line without the command.
        shell: whose files it reads.
        stdin: what it reads.
        elapsed: microseconds since it began.
    """
    from k8slab.kubectl import run

    words, left_out, files_left = _without_addresses(words)
    told = "".join(f"k8slab: a lab has no Internet; left out: {address}\n" for address in left_out)
    if left_out and not files_left:
        return Said(0, "", told)
    namespace = pod.metadata.namespace or "default"
    session = Session(client_of(client, pod, "kubectl"), namespace, shell, elapsed, client)
    session.in_cluster, session.on_host = TOKEN in shell.files, bool(pod.spec.hostNetwork)
    try:
        result = confined(run)(words, session, stdin)
    except Waits as wait:
        return Said(0, again=wait.args[0])
    return Said(result.exit_code, result.stdout, told + result.stderr, written=tuple(session.disk.written))


def _without_addresses(words: list[str]) -> tuple[list[str], list[str], bool]:
    """A command line without the files that it takes from the Internet; these; and whether it names others.

    Charts install definitions so. Their Jobs have to end well, as they do where there is a network.
    """
    kept: list[str] = []
    left_out: list[str] = []
    others = False
    queue = list(words)
    while queue:
        word = queue.pop(0)
        flag, equals, value = word.partition("=")
        if flag not in ("-f", "--filename"):
            kept.append(word)
            continue
        value = value if equals else queue.pop(0) if queue else ""
        if value.startswith(("https://", "http://")):
            left_out.append(value)
        else:
            others = True
            kept += ["-f", value]
    return kept, left_out, others
