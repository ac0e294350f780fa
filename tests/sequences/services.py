"""Services of each type, and their endpoints. The addresses are reserved for documentation."""

from tests.sequences.draft import Draft
from tests.sequences.steps import Manifest, manifest, send

TARGET = "service/front"
EXTERNAL_NAME = {"type": "ExternalName", "externalName": "example.com"}


def services(draft: Draft) -> None:
    if TARGET not in draft.made or draft.chance(0.15):
        _create(draft)
    elif draft.chance(0.55):
        draft.patch(TARGET, {"spec": _change(draft)})
    elif draft.chance(0.3 if "selector" in draft.made[TARGET]["spec"] else 0.7):
        _add_endpoints(draft)
    else:
        draft.add(
            "delete endpointslices --all",
            "delete endpoints front",
            "get endpointslices",
            "get services -o wide",
            f"describe {TARGET} --show-events=false",
            send("apply", _service("twin", {"type": "NodePort", "ports": [{"port": 80, "nodePort": "NODEPORT"}]})),
        )


def expose_workload(draft: Draft) -> None:
    """Create or update a Service that has a selector, and mostly selects the workload's Pods."""
    spec = {
        "selector": draft.pick(*[draft.labels] * 3, {"app": "other"}),
        "ports": [{"port": 80, "targetPort": draft.pick(80, 80, "http", "https")}],
    }
    extras: list[Manifest] = [{"type": "LoadBalancer"}, {"clusterIP": "None"}, {"publishNotReadyAddresses": True}]
    draft.submit(_service("front", spec | draft.pick({}, {}, *extras)))


def _service(name: str, spec: Manifest) -> Manifest:
    return manifest("v1", "Service", name, spec=spec)


def _create(draft: Draft) -> None:
    service = _service("front", _spec(draft))
    if draft.chance(0.65):
        draft.submit(service)
        return
    draft.made[TARGET] = service
    expose = f"expose {draft.target} --name=front"
    draft.add(
        expose,
        f"{expose} --port=80",
        f"{expose} --port=80 --type={draft.pick('NodePort', 'LoadBalancer')}",
        f"{expose} --port=80 {draft.pick('--cluster-ip=None', '--target-port=http', '--protocol=UDP')}",
        f"create service {draft.pick('clusterip', 'nodeport', 'loadbalancer')} front --tcp=80:8080",
        f"create service {draft.pick('externalname front --external-name=example.com', 'clusterip front')}",
    )


def _spec(draft: Draft) -> Manifest:
    port = {"port": 80, "targetPort": draft.pick(80, 8080, "http", "htp")}
    variants: list[Manifest] = [
        {},
        {"publishNotReadyAddresses": True},
        {"clusterIP": "None"},
        {"type": "NodePort"},
        {"type": "NodePort", "ports": [{**port, "nodePort": "NODEPORT"}]},
        {"type": "LoadBalancer"},
        {"type": "LoadBalancer", "externalTrafficPolicy": "Local"},
        EXTERNAL_NAME,
    ]
    spec: Manifest = {"ports": [port]} | draft.pick(*variants)
    if draft.chance(0.75):
        spec["selector"] = draft.pick(*[draft.labels] * 5, {"app": "other"})
    return spec


def _change(draft: Draft) -> Manifest:
    new_type = {"type": draft.pick("NodePort", "ClusterIP", "LoadBalancer", "ExternalName", "nodeport")}
    named_ports = [{"name": "a", "port": 80}, {"name": "b", "port": draft.pick(80, 443)}]
    changes: list[Manifest] = [
        new_type,
        new_type,
        new_type,
        EXTERNAL_NAME,
        {"selector": None},
        {"selector": draft.pick(draft.labels, {"app": "other"})},
        {"ports": draft.pick([{"port": 81}], named_ports)},
        {"ports": [{"port": 80, "nodePort": draft.pick("NODEPORT", 80)}]},
        {"clusterIP": draft.pick("None", "192.0.2.1")},
        {"sessionAffinity": "ClientIP"},
        {"externalTrafficPolicy": draft.pick("Local", "Cluster")},
        {"allocateLoadBalancerNodePorts": False},
        {"externalIPs": ["192.0.2.7"]},
    ]
    return draft.pick(*changes)


def _add_endpoints(draft: Draft) -> None:
    address = draft.pick("192.0.2.10", "192.0.2.10", "192.0.2.11", "db.example.com")
    if draft.chance(0.5):
        subset = {"addresses": [{"ip": address}], "ports": [{"port": 80}]}
        draft.add(send("apply", manifest("v1", "Endpoints", "front", subsets=[subset])))
        return
    fields = {"addressType": "IPv4", "endpoints": [{"addresses": [address]}], "ports": [{"port": 80}]}
    by_hand = manifest("discovery.k8s.io/v1", "EndpointSlice", "front-manual", **fields)
    by_hand["metadata"]["labels"] = {"kubernetes.io/service-name": "front"}
    draft.submit(by_hand)
