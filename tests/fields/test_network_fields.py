"""The effects of the fields of Services and Ingresses, as the API reference describes them."""

from tests.fields.manifests import apply, inside, kubectl, manifest, pod, started

ECHO = {"image": "traefik/whoami", "command": None}


def service(name="web", ports=({"name": "http", "port": 80},), **spec):
    return manifest("Service", name, spec={"selector": {"app": name}, "ports": list(ports), **spec})


def server(name, app="web", **spec):
    return pod(name, ECHO, {"app": app}, **spec)


def answering(lab, url, times=1, pause=0, options=""):
    """Return the names of the Pods that answer some requests from the Pod `client`."""
    script = f"for i in $(seq {times}); do wget -T 1 -qO- {options} {url} | grep Hostname; sleep {pause}; done; true"
    return set(inside(lab, script, "client").split()[1::2])


def test_a_client_keeps_its_pod_until_the_affinity_times_out():
    affinity = {"sessionAffinity": "ClientIP", "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 2}}}
    lab = started(service(**affinity), server("a"), server("b"), pod("client"))
    assert (len(answering(lab, "web", 10)), len(answering(lab, "web", 10, pause=3))) == (1, 2)


def test_local_traffic_stays_on_the_node_of_its_client():
    pods = server("near", nodeName="worker-1"), server("far", nodeName="worker-2"), pod("client", nodeName="worker-1")
    assert answering(started(service(internalTrafficPolicy="Local"), *pods, workers=2), "web", 10) == {"near"}


def test_an_external_ip_reaches_the_service():
    lab = started(service(externalIPs=["198.51.100.7"]), server("a"), pod("client"))
    assert answering(lab, "198.51.100.7") == {"a"}


def test_an_endpoint_slice_has_the_application_protocol():
    lab = started(service(ports=[{"port": 80, "appProtocol": "kubernetes.io/h2c"}]), server("a"))
    (found,) = lab.list("endpointslices", selector="kubernetes.io/service-name=web")
    assert found.ports[0].appProtocol == "kubernetes.io/h2c"


def test_the_cloud_gives_the_requested_address_and_leaves_other_classes_alone():
    lab = started(
        service(type="LoadBalancer", loadBalancerIP="203.0.113.77"),
        service("other", type="LoadBalancer", loadBalancerClass="example.com/own"),
        cloud=True,
        wait="2m",
    )
    addresses = kubectl(lab, "get service web other -o jsonpath={.items[*].status.loadBalancer.ingress[*].ip}")
    assert addresses == "203.0.113.77"


def test_an_ingress_has_exact_paths_named_ports_and_a_default_backend():
    lab = started(service(), service("rest"), server("a"), server("b", "rest"), pod("client"), wait="0s")
    lab.install("traefik", echo=False)
    web, rest = ({"service": {"name": name, "port": {"name": "http"}}} for name in ("web", "rest"))
    rule = {"host": "shop.test", "http": {"paths": [{"path": "/cart", "pathType": "Exact", "backend": web}]}}
    spec = {"ingressClassName": "traefik", "defaultBackend": rest, "rules": [rule]}
    apply(lab, manifest("Ingress", "shop", "networking.k8s.io/v1", spec=spec))
    url, host = "traefik.traefik", "--header 'Host: shop.test'"
    assert [answering(lab, url + path, options=host) for path in ("/cart", "/cart/1")] == [{"a"}, {"b"}]
