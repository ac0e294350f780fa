"""The `/faults` endpoint, which lists a served cluster's faults and lets authorized users inject and repair them.

A real cluster has no such path. `kubectl get --raw /faults` lists the active faults. `kubectl create --raw /faults -f
FILE` with `{"verb": "fail_node", "targets": ["worker-1"]}` injects one. The verbs are the methods of `lab.faults`.
"""

from __future__ import annotations

import json
from inspect import Parameter, signature
from typing import TYPE_CHECKING, Any

from k8slab.engine.cluster.faults.fault_table import VERBS
from k8slab.engine.cluster.faults.port_warnings import port_warning
from k8slab.errors import ApiError, K8sLabError, bad_request

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

PATH = "/faults"


def state(cluster: Cluster) -> dict[str, Any]:
    """Return the body of `GET /faults`: the active faults, and the available faults and targets."""
    faults = cluster.faults
    broken: dict[str, Any] = {
        "failedNodes": list(faults.failed_nodes),
        "crashed": list(faults.crashed),
        "paused": list(faults.paused),
    }
    links = cluster.cni.links.dump()
    broken |= {"links": links["cut"], "routes": links["routes"], "closedPorts": links["closed"]}
    etcd = cluster.etcd
    slow = etcd.links.dump()
    broken |= {"slowLinks": [each for each in slow["links"] if not each[2]], "slowDisks": slow["disks"]}
    broken |= {"fullDisks": list(etcd.full), "lostDisks": list(etcd.lost)}
    return {**broken, "verbs": sorted(VERBS), "nodes": list(cluster.kubelets), "components": list(cluster.components)}


def inflict(cluster: Cluster, body: bytes) -> dict[str, Any]:
    """Inject or repair the fault that a request body names, and return the updated list of faults.

    The result has a ``warning`` if a closed port lacks its usual effect. Raises ApiError (400) for an invalid request.
    """
    verb, targets = _parse_request(body)
    parameters = signature(getattr(cluster.faults, verb)).parameters
    needed = sum(each.default is Parameter.empty for each in parameters.values())
    takes_any = any(each.kind == Parameter.VAR_POSITIONAL for each in parameters.values())
    if len(targets) < needed or (len(targets) > len(parameters) and not takes_any):
        raise bad_request(f"{verb} takes {len(parameters)} targets ({', '.join(parameters)}), not {len(targets)}")
    try:
        cluster.faults.apply(verb, *targets)
    except ApiError:
        raise
    except K8sLabError as error:
        raise bad_request(str(error)) from None
    if verb == "close_port" and (warning := port_warning(cluster, targets[0], int(targets[1]))):
        return {"warning": warning, **state(cluster)}
    return state(cluster)


def _parse_request(body: bytes) -> tuple[str, list[str]]:
    """Parse a `POST /faults` body into the name of a `lab.faults` method and its arguments."""
    try:
        wish = json.loads(body)
    except ValueError as error:
        raise bad_request(f"the body is not valid JSON: {error}") from None
    verb = wish.get("verb") if isinstance(wish, dict) else None
    if not isinstance(verb, str) or verb not in VERBS:
        raise bad_request(f"there is no fault {verb!r}: choose one of {', '.join(sorted(VERBS))}")
    targets = wish.get("targets") or []
    if not isinstance(targets, list) or not all(isinstance(each, str) for each in targets):
        raise bad_request("targets must be a list of names")
    return verb, targets
