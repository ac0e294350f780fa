"""Programs that call the API server as their Pod's ServiceAccount."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.engine.kubelet.pod.container import Container
from k8slab.engine.kubelet.volumes.setup import mounted
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api.request import Request, Response, UserInfo
from k8slab.kube.apiserver.tokens.validator import account_groups
from k8slab.kube.client import Client
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.registry import plugins

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
TOKEN = f"{ACCOUNT}/token"
SAID_AFTER, ENDS_AFTER = 100 * MILLISECOND, 200 * MILLISECOND


class WithToken:
    """A request handler that adds a Pod's token to the requests of its ServiceAccount, for the server to validate."""

    def __init__(self, handle: Callable[[Request], Response], user: UserInfo, token: Any) -> None:
        self._handle, self._user, self._token = handle, user, token

    def handle(self, request: Request) -> Response:
        """Send a request. One with other credentials, such as those of a kubeconfig, gets no token."""
        return self._handle(request.replace(token=self._token) if request.user == self._user else request)


class _Log:
    """The log of a container. `early` collects the lines that are written before its process exists."""

    def __init__(self, container: Container) -> None:
        self.container = container
        self.early: list[str] | None = []

    def write(self, line: str) -> None:
        if self.early is not None:
            self.early.append(line)
        elif (process := self.container.process) is not None:
            process.said.append((process.clock.now, line))


def worked(
    program: Program,
    client: Client,
    pod: core.Pod,
    container: Container,
    argv: list[str],
    env: dict[str, str],
    files: dict[str, str] | None = None,
    addon_began: Callable[[Any], None] | None = None,
) -> Program:
    """Run a program's API client, and return the program with the resulting log lines and exit code.

    Args:
        program: the program, whose `client` names the client plugin to run.
        client: a client connected to the API server.
        pod, container: where it runs. A long-running client is stored as the container's `client` until it exits.
        argv, env, files: its command line, its environment variables and the files of its volumes.
        addon_began: receives each `AddonSettings` that the program declares.
    """
    from k8slab.programs.runtime.api_client import ClientInput

    own = client_of(client, pod, program.client, (files or {}).get(TOKEN))
    seed = int.from_bytes(hashlib.sha256(pod.metadata.uid.encode()).digest()[:8], "big")
    log = _Log(container)
    work = plugins().clients[program.client](
        ClientInput(own, pod.metadata.namespace, argv, env, seed, log, files or {})
    )
    if addon_began is not None:
        for settings in work.reads:
            addon_began(settings)
    if work.stays is not None:
        container.client = work.stays
        work.stays.start()
    logs = (*program.logs, *((SAID_AFTER, line) for line in (*work.lines, *log.early)))
    log.early = None
    if work.code is None:
        return program.but(logs=logs)
    ends = program.runs_for if program.runs_for is not None or not work.code else ENDS_AFTER
    return program.but(logs=logs, exit_code=work.code, runs_for=ends)


def client_of(client: Client, pod: core.Pod, agent: str, token: Any = None) -> Client:
    """Return an API client that is authenticated as a Pod's ServiceAccount.

    Args:
        client: a client connected to the API server.
        pod: the Pod in which the program runs.
        agent: the program's user agent.
        token: the content of the program's token file, if it has one.
    """
    user = account_of(pod)
    handle = WithToken(client.handle, user, token).handle
    return Client(handle, client.clock, client.trace, user=user, user_agent=agent, scheme=client.scheme)


def token_of(worker: Any) -> Any:
    """Return the ServiceAccount token that a Pod's containers have mounted, or None."""
    found = (mounted(each, worker.sandbox.volumes).get(TOKEN) for each in worker.pod.spec.containers)
    return next((token for token in found if token is not None), None)


def account_of(pod: core.Pod) -> UserInfo:
    """Return the user identity of a Pod's ServiceAccount."""
    namespace, account = pod.metadata.namespace, pod.spec.serviceAccountName or "default"
    return UserInfo(name=f"system:serviceaccount:{namespace}:{account}", groups=account_groups(namespace))
