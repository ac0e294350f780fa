"""Programs that work with the API server, in the name of their Pod's ServiceAccount."""

from __future__ import annotations

import hashlib

from k8slab.api import core_v1 as core
from k8slab.api.request import UserInfo
from k8slab.apiserver.tokens.validator import account_groups
from k8slab.client import Client
from k8slab.kubelet.pod.container import Container
from k8slab.runtime.program import Program
from k8slab.runtime.registry import plugins
from k8slab.sim.clock import MILLISECOND

SAID_AFTER, ENDS_AFTER = 100 * MILLISECOND, 200 * MILLISECOND


def worked(
    program: Program, client: Client, pod: core.Pod, container: Container, argv: list[str], env: dict[str, str]
) -> Program:
    """The program with what has become of its work: its log lines and exit code.

    Args:
        program: its `client` says what it does.
        client: leads to the API server.
        pod, container: where it runs; what goes on working is the container's `client` until it ends.
        argv, env: its command line and variables.
    """
    from k8slab.runtime.api_client import Task

    own = client_of(client, pod, program.client)
    seed = int.from_bytes(hashlib.sha256(pod.metadata.uid.encode()).digest()[:8], "big")
    work = plugins().clients[program.client](Task(own, pod.metadata.namespace, argv, env, seed))
    if work.stays is not None:
        container.client = work.stays
        work.stays.start()
    logs = (*program.logs, *((SAID_AFTER, line) for line in work.lines))
    if work.code is None:
        return program.but(logs=logs)
    ends = program.runs_for if program.runs_for is not None or not work.code else ENDS_AFTER
    return program.but(logs=logs, exit_code=work.code, runs_for=ends)


def client_of(client: Client, pod: core.Pod, agent: str) -> Client:
    """The way to the API server of a program in a Pod, which is its ServiceAccount there.

    Args:
        client: leads to the API server.
        pod: where the program runs.
        agent: its name.
    """
    user = account_of(pod)
    return Client(client.handle, client.clock, client.trace, user=user, user_agent=agent, scheme=client.scheme)


def account_of(pod: core.Pod) -> UserInfo:
    """Who a Pod's programs are for the API server."""
    namespace, account = pod.metadata.namespace, pod.spec.serviceAccountName or "default"
    return UserInfo(name=f"system:serviceaccount:{namespace}:{account}", groups=account_groups(namespace))
