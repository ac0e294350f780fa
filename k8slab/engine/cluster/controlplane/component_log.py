"""Logs of the control plane components, in klog's format."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any

from k8slab.programs.runtime.origin import klog, klogged

RUN = "run.go:72"
"""The source location in a component's fatal log line (`component-base/cli`)."""
_STARTS = {
    "kube-apiserver": """
I0 options.go:263] external host was not specified, using {address}
I10 server.go:150] Version: {version}
I10 server.go:152] "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""
I60 shared_informer.go:349] "Waiting for caches to sync" controller="node_authorizer"
I70 plugins.go:157] Loaded 14 mutating admission controller(s) successfully in the following order: \
NamespaceLifecycle,LimitRanger,ServiceAccount,NodeRestriction,TaintNodesByCondition,Priority,\
DefaultTolerationSeconds,DefaultStorageClass,StorageObjectInUseProtection,RuntimeClass,DefaultIngressClass,\
PodTopologyLabels,MutatingAdmissionPolicy,MutatingAdmissionWebhook.
I900 secure_serving.go:211] Serving securely on [::]:6443
I900 tlsconfig.go:243] "Starting DynamicServingCertificateController"
I920 controller.go:78] Starting OpenAPI AggregationController
I1000 cache.go:39] Caches are synced for APIServiceRegistrationController controller
I1100 shared_informer.go:356] "Caches are synced" controller="node_authorizer"
""",
    "kube-scheduler": """
I0 serving.go:386] Generated self-signed cert in-memory
I80 server.go:175] "Starting Kubernetes Scheduler" version="{version}"
I80 server.go:177] "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""
I90 secure_serving.go:211] Serving securely on 127.0.0.1:10259
I90 tlsconfig.go:243] "Starting DynamicServingCertificateController"
I190 leaderelection.go:257] attempting to acquire leader lease kube-system/kube-scheduler...
""",
    "kube-controller-manager": """
I0 serving.go:386] Generated self-signed cert in-memory
I80 controllermanager.go:189] "Starting" version="{version}"
I80 controllermanager.go:191] "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""
I90 dynamic_cafile_content.go:161] "Starting controller" name="client-ca-bundle::/etc/kubernetes/pki/ca.crt"
I90 secure_serving.go:211] Serving securely on 127.0.0.1:10257
I90 tlsconfig.go:243] "Starting DynamicServingCertificateController"
I190 leaderelection.go:257] attempting to acquire leader lease kube-system/kube-controller-manager...
""",
}
ELECTED = "I leaderelection.go:271] successfully acquired lease kube-system/{}"
UNAUTHORIZED = "E leaderelection.go:448] error retrieving resource lock kube-system/{}: Unauthorized"
Log = tuple[tuple[int, str], ...]
"""Log lines, each with its time in microseconds since the program's start."""


def beginning(program: str, image: str, address: str, wall: int) -> Log | None:
    """Return a component's startup log, or None if it writes its own.

    Args:
        program: such as `kube-scheduler`.
        image: the image name, whose tag is the version.
        address: the node's IP address.
        wall: Unix microseconds of the program's start.
    """
    if program not in _STARTS:
        return None
    text = _STARTS[program].format(address=address, version=image.rpartition(":")[2])
    lines = klogged(text.strip().splitlines(), wall, wall + 10**9)
    return tuple((at - wall, line) for at, line in lines)


def stamped(lines: Iterable[tuple[int, str]], wall: int) -> Log:
    """Add klog headers to lines. A line of the form `"message" key="value"` becomes an error; others stay as they are.

    A line may start with its severity and source location: `F instance.go:233] ...`.
    """
    return tuple((after, _stamped(line, wall + after)) for after, line in lines)


def said(process: Any, clock: Any, lines: Iterable[str]) -> None:
    """Append lines to the log of a running process."""
    more = stamped(((clock.now - process.started, line) for line in lines), clock.unix_at(process.started))
    process.program = process.program.but(logs=(*process.program.logs, *more))


def _stamped(line: str, wall: int) -> str:
    placed = re.fullmatch(r"([IWEF]) (\S+)\] (.*)", line, re.DOTALL)
    if placed is not None:
        return klog(wall, placed[3], placed[2], placed[1])
    return klog(wall, line, RUN, "E") if line.startswith('"') else line


def unreachable(server: str, why: str = "") -> Sequence[str]:
    """Return the lines that an API server logs before it gives up on etcd at an address such as `127.0.0.1:2379`."""
    dialled = f"address {server}: too many colons in address" if "://" in server else ""
    why = why or "transport: Error while dialing: dial tcp" + (
        f": {dialled}" if dialled else f" {server}: connect: connection refused"
    )
    return (
        "W logging.go:55] [core] [Channel #1 SubChannel #3]grpc: addrConn.createTransport failed to connect to "
        f'{{Addr: "{server}", ServerName: "{server.split("://")[-1]}", }}. Err: connection error: desc = "{why}"',
        "F instance.go:233] Error creating leases: error creating storage factory: context deadline exceeded",
    )


def unanswered(program: str, server: str, why: str) -> str:
    """Return the line that a scheduler or controller manager logs when its API server is unreachable."""
    lease = f"https://{server}/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/{program}?timeout=5s"
    return f'E leaderelection.go:448] error retrieving resource lock kube-system/{program}: Get "{lease}": {why}'
