"""Remedies for a packet that does not reach its destination."""

from __future__ import annotations

from k8slab.base.advice import Cause

# i18n: engine
_REMEDIES = {
    "no-endpoint": "check that the selector matches Pods and that they are ready: kubectl -n {namespace}"
    " describe service {name}",
    "no-local-endpoint": "connect to a node that runs one of its Pods, or set the Service's traffic policy to Cluster",
    "other-port": "use one of the Service's ports: kubectl get services -A",
    "unknown-service": "check that the Service exists and that kube-proxy is running on {here}: kubectl -n "
    "kube-system get pods -o wide",
    "source-range": "add its range to spec.loadBalancerSourceRanges of the Service",
    "source-range-annotation": "add its range to that annotation of the Service",
    "no-backend": "check that its Pods are ready and kube-proxy is running: kubectl -n {namespace} "
    "describe service {name}",
    "no-plugin": "restart the plugin's Pod on {here}, which sets up the network again",
    "no-route": "compare `ip route` on {here} with that of another node, and restore the route",
    "old-routes": "check that the plugin's Pod is running on {here} and can reach the API server: "
    "kubectl -n kube-system get pods -o wide",
    "no-return-route": "compare `ip route` on {there} with that of another node, and restore the route",
    "no-link": "restore the link; until then, Pods on the two nodes cannot reach each other",
    "no-power": "wait until its Pods are removed from the Service (about 50 seconds), or power the node on",
    "firewall": "open the port on {there}",
    "no-tunnel": "open UDP port {port} on {there}: the overlay network needs it on every node",
    "no-pod": "use a Service instead, because a Pod's IP address disappears with the Pod",
    "old-rules": "check that kube-proxy is running on {ruler}: kubectl -n kube-system get pods -o wide",
    "rules-behind": "let a second of lab time pass",
    "stale-slice": "check that kube-controller-manager, which updates EndpointSlices, is running: kubectl -n "
    "kube-system get pods",
    "stale-pod-status": "check the kubelet on {there}, which has not yet reported that Pod {pod} lost this address",
    "manual-slice": "correct the address, because Kubernetes does not update this EndpointSlice: kubectl -n "
    "{namespace} edit endpointslice {name}",
    "manual-endpoints": "correct the address in the Endpoints that it mirrors: kubectl -n {namespace} edit endpoints "
    "{service}",
    "denied": "check what the policy allows: kubectl -n {namespace} describe networkpolicy {name}",
    "not-listening": "set the Service's targetPort, or the port in your request, to a port that the "
    "application listens on",
    "starting": "wait until it has started; a readiness probe keeps Service traffic away until then",
    "loopback-only": "make it listen on 0.0.0.0, so that other Pods can reach it",
    "own-localhost": "reach other Pods by their Service name, because each Pod has its own localhost",
    "no-name": "find the Service with kubectl get services -A; from another namespace, use NAME.NAMESPACE",
    "no-dns-server": "check CoreDNS: kubectl -n kube-system get pods -l k8s-app=kube-dns",
    "no-cluster-names": "{server} cannot resolve cluster names: send the request from a Pod with dnsPolicy "
    "ClusterFirst, or ClusterFirstWithHostNet if it uses hostNetwork",
    "unknown-address": "check the address: kubectl get pods,services -A -o wide",
    "cluster-ip": "use a Service of type NodePort or LoadBalancer, an Ingress, or kubectl port-forward",
    "no-host": "check the host name: kubectl get ingresses -A",
    "no-address": "check that a controller for its class is running; if the controller's Service has no"
    " external IP, add its node port to the URL",
    "no-node-port": "use the second number in the PORT(S) column: kubectl get services -A",
    "not-forwarded": "forward the port: kubectl port-forward service/NAME {port}:PORT",
    "not-published": "look up the port in the PORT(S) column: kubectl get services -A",
    "not-on-localhost": "open {url}, because only a desktop cluster publishes its Services on localhost",
    "other-local-port": "open {url}",
    "not-exposed": "forward the port: kubectl -n {namespace} port-forward service/{service} {port}:{own}",
    "pending": "let some lab time pass; if it stays pending, read its Events: kubectl -n {namespace} describe service "
    "{service}",
    "no-ingress-controller": "install one, for example in the terminal with minikube addons enable ingress",
    "forward-lost": "run kubectl port-forward again, because it stays with one Pod even for a Service",
    "api-proxy": "use curl in the terminal, or kubectl port-forward",
}


def remedy(cause: Cause) -> str:
    """Return what to do. It is translated only when it is shown."""
    return _REMEDIES[cause.name].format_map(dict(cause.facts))
