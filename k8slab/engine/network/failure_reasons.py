"""The reasons why a packet fails to reach its destination. `advice/network.py` words their remedies."""

# i18n: engine-module

from __future__ import annotations

from typing import NamedTuple


class Reason(NamedTuple):
    """Why a packet goes no further. `detail` contains `{...}` format placeholders.

    Attributes:
        action: `refuse` notifies the sender at once. With `drop`, `deny` and `lost`, the sender times out.
        detail: what happened.
        cause: the name of the cause. Reasons with the same remedy share it.
    """

    action: str
    detail: str
    cause: str


NO_ENDPOINT = Reason("refuse", "{asked} is Service {service}, which has no ready endpoints", "no-endpoint")
NOT_HERE = Reason(
    "drop",
    "{asked} is Service {service}, which has no endpoint on {here}, and its traffic policy is Local",
    "no-local-endpoint",
)
OTHER_PORT = Reason(
    "lost", "kube-proxy on {here} has no rule for port {port} of {address}, so the packet is lost", "other-port"
)
REFUSED_PORT = Reason(
    "refuse", "the Service at {address} has no port {port}, so {here} refuses the connection", "other-port"
)
UNKNOWN_SERVICE = Reason(
    "lost", "kube-proxy on {here} has no rules for a Service at {address}, so the packet is lost", "unknown-service"
)
NOT_ALLOWED = Reason("drop", "{client} is not in the loadBalancerSourceRanges of {service}", "source-range")
NOT_ANNOTATED = Reason(
    "drop", "{client} is not in the annotation load-balancer-source-ranges of {service}", "source-range-annotation"
)
NO_BACKEND = Reason(
    "drop",
    "the load balancer {address} of Service {service} has no node that passes its health check on port {port}",
    "no-backend",
)
NO_PLUGIN = Reason("lost", "{here} has no working CNI plugin, so its Pods are unreachable", "no-plugin")
NO_ROUTE = Reason("lost", "{here} has no route to the Pods of {there}", "no-route")
OLD_ROUTES = Reason(
    "lost",
    "{here} has no route to the Pods of {there}, because its CNI plugin has not learned of that node",
    "old-routes",
)
NO_WAY_BACK = Reason("lost", "the response is lost: {there} has no route to the Pods of {here}", "no-return-route")
NO_LINK = Reason("lost", "{there} does not respond: the link between it and {here} is down", "no-link")
NO_POWER = Reason("lost", "{there} does not respond: the node is powered off", "no-power")
CLOSED = Reason("refuse", "the firewall on {there} refuses connections to port {port}", "firewall")
NO_TUNNEL = Reason("lost", "the firewall on {there} drops overlay traffic on UDP port {port}", "no-tunnel")
NO_TUNNEL_BACK = Reason(
    "lost", "the response is lost: the firewall on {there} drops overlay traffic on UDP port {port}", "no-tunnel"
)
NOBODY = Reason("lost", "no Pod on {there} has the IP address {address}", "no-pod")
OLD_RULES = Reason(
    "lost", "no Pod on {there} has the IP address {address} anymore: the rules on {ruler} are out of date", "old-rules"
)
RULES_BEHIND = Reason(
    "lost",
    "no Pod on {there} has the IP address {address} anymore: its EndpointSlice has just changed, and the rules on "
    "{ruler} have not followed yet",
    "rules-behind",
)
STALE_SLICE = Reason(
    "lost", "no Pod on {there} has the IP address {address}, but EndpointSlice {name} still lists it", "stale-slice"
)
STALE_POD = STALE_SLICE._replace(cause="stale-pod-status")
MANUAL_SLICE = STALE_SLICE._replace(cause="manual-slice")
MANUAL_ENDPOINTS = STALE_SLICE._replace(cause="manual-endpoints")
WRONG_ENDPOINT = frozenset(
    each.cause for each in (RULES_BEHIND, STALE_SLICE, STALE_POD, MANUAL_SLICE, MANUAL_ENDPOINTS)
)
"""The causes for which a Service leads to an unused IP address although kube-proxy works."""
DENIED = Reason("deny", "{why}", "denied")
NOT_LISTENING = Reason("refuse", "nothing is listening on port {port}{instead}", "not-listening")
STARTING = Reason("refuse", "the application is not listening on port {port} yet", "starting")
LOOPBACK_ONLY = Reason("refuse", "the application listens on port {port} only on localhost", "loopback-only")
ALONE = Reason(
    "refuse", "nothing is listening on port {port} of {host}, which is {whom} itself{instead}", "own-localhost"
)
NO_NAME = Reason("unknown", "{host} does not resolve: {why}", "no-name")
NO_SERVER = Reason("unknown", "the DNS lookup of {host} fails: {why}", "no-dns-server")
NO_CLUSTER_NAMES = Reason("unknown", "{host} does not resolve: {why}", "no-cluster-names")
NOT_THERE = Reason(
    "lost", "{address} is not in this cluster, and no internet host responds at that address", "unknown-address"
)
CLUSTER_IP = Reason(
    "lost",
    "{address} is a cluster IP, which is reachable only inside the cluster, and this client is outside",
    "cluster-ip",
)
POD_IP = Reason(
    "lost",
    "{address} is a Pod IP, which is reachable only inside the cluster, and this client is outside",
    "cluster-ip",
)
CLUSTER_NAME = Reason(
    "unknown",
    "{host} is a name in the cluster's DNS, which resolves only inside the cluster, and this client is outside",
    "cluster-ip",
)
NO_HOST = Reason(
    "unknown",
    "{host} does not resolve: it is in no Ingress, HTTPRoute or /etc/hosts, and the internet is not simulated here",
    "no-host",
)
NO_ADDRESS = Reason("unknown", "{host} is a host of {name}, which has no address", "no-address")
INTERNET = Reason(
    "lost", "{host} is not in this cluster, and the internet is not simulated in this browser", "unknown-address"
)
OTHER_EXTERNAL_PORT = Reason("lost", "the Service at {address} has no port {port}", "other-port")
NO_NODE_PORT = Reason("refuse", "{here} has no node port {port}, and nothing else listens on that port", "no-node-port")
NOT_FORWARDED = Reason(
    "refuse", "{host} is your own computer, where kubectl port-forward is not listening on port {port}", "not-forwarded"
)
NOT_PUBLISHED = Reason(
    "refuse", "nothing is listening on port {port} of {host}: it is no node port or load balancer", "not-published"
)
NOT_ON_LOCALHOST = Reason(
    "refuse", "nothing is listening on port {port} of {host}, but the {name} is at {url}", "not-on-localhost"
)
OTHER_LOCAL_PORT = NOT_ON_LOCALHOST._replace(cause="other-local-port")
NOT_EXPOSED = Reason(
    "refuse",
    "nothing is listening on port {port} of {host}, and the {name} is reachable only inside the cluster",
    "not-exposed",
)
PENDING = Reason(
    "refuse", "nothing is listening on port {port} of {host}: the load balancer of the {name} is pending", "pending"
)
NO_CONTROLLER = Reason(
    "refuse",
    "nothing is listening on port {port} of {host}: the {name} needs an Ingress controller, and none is installed",
    "no-ingress-controller",
)
FORWARD_LOST = Reason("refuse", "port {port} was forwarded to Pod {name}, which is no longer running", "forward-lost")
API_PROXY = Reason(
    "refuse", "port {port} belongs to kubectl proxy, which is not simulated in this browser", "api-proxy"
)
NO_RULE = Reason(
    "refuse", "a Service has the node port {port}, but kube-proxy on {here} has no rule for it yet", "unknown-service"
)
