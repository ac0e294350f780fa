from k8slab import Client
from k8slab.objects import selector_text


def is_ready(pod):
    return any(one.type == "Ready" and one.status == "True" for one in pod.status.conditions or ())


def new_slice(service, name, ports, endpoints):
    labels = {
        "kubernetes.io/service-name": service.metadata.name,
        "endpointslice.kubernetes.io/managed-by": "my-endpointslice",
    }
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"name": name, "labels": labels},
        "addressType": "IPv4",
        "ports": ports,
        "endpoints": endpoints,
    }


@lab.controller(name="my-endpointslice", watch="services", owns=["endpointslices"], also=["pods"])
class EndpointSliceController:
    def reconcile(self, client: Client, request):
        service = client.find("services", request.name, request.namespace)
        if service is None or service.metadata.deletionTimestamp or not service.spec.selector:
            return
        pods = client.list("pods", request.namespace, selector=selector_text(service.spec.selector))
        self.publish(client, service, [pod for pod in pods if pod.status.podIP])

    def publish(self, client: Client, service, pods):
        ports = [self.port(one) for one in service.spec.ports or ()]
        endpoints = [self.endpoint(pod) for pod in pods]
        client.apply(new_slice(service, service.metadata.name, ports, endpoints), owner=service)

    def port(self, port):
        return {"name": port.name or "", "protocol": port.protocol, "port": port.targetPort}

    def endpoint(self, pod):
        return {
            "addresses": [pod.status.podIP],
            "conditions": {"ready": is_ready(pod) and not pod.metadata.deletionTimestamp},
            "nodeName": pod.spec.nodeName,
            "targetRef": {"kind": "Pod", "namespace": pod.metadata.namespace, "name": pod.metadata.name},
        }

    def requests_for(self, obj, cache: Client):
        namespace = obj.metadata.namespace
        return [(namespace, service.metadata.name) for service in cache.list("services", namespace)]
