"""A view over a list of objects finds what a component of the network asks for."""

from k8slab.engine.network.view import Snapshot
from k8slab.kube.api import codec


def made(kind, name, namespace="", version="v1", **rest):
    metadata = {"name": name, **({"namespace": namespace} if namespace else {}), **rest.pop("metadata", {})}
    return codec.from_dict({"apiVersion": version, "kind": kind, "metadata": metadata, **rest})


def test_slices_belong_to_the_service_that_their_label_names():
    def part(name, namespace, owner):
        return made(
            "EndpointSlice", name, namespace, "discovery.k8s.io/v1", addressType="IPv4", endpoints=[],
            metadata={"labels": {"kubernetes.io/service-name": owner}},
        )  # fmt: skip

    view = Snapshot([part("web-b", "shop", "web"), part("web-a", "shop", "web"), part("web-c", "other", "web")])
    assert [each.metadata.name for each in view.slices("shop", "web")] == ["web-a", "web-b"]
    assert view.slices("shop", "db") == ()


def test_a_pod_is_found_at_its_own_address_only():
    def pod(name, phase="Running", **spec):
        return made(
            "Pod", name, "shop", spec={"containers": [{"name": "c", "image": "nginx"}], **spec},
            status={"phase": phase, "podIP": address, "podIPs": [{"ip": address}]},
        )  # fmt: skip

    address = "10.244.1.5"
    running, ended = pod("web"), pod("job", phase="Succeeded")
    address = "192.168.0.11"
    view = Snapshot([running, ended, pod("proxy", hostNetwork=True)])
    assert view.pod_at("10.244.1.5") is running
    assert view.pod_at("192.168.0.11") is None
    assert view.pod_at("10.244.9.9") is None


def test_what_does_not_exist_is_none():
    view = Snapshot([made("Namespace", "shop")], revision=7)
    assert view.namespace("shop").metadata.name == "shop"
    assert (view.service("shop", "web"), view.node("worker-1"), view.configmap("shop", "c")) == (None, None, None)
    assert view.policies("shop") == view.ingresses() == view.objects("IngressClass") == ()
    assert view.revision == 7
