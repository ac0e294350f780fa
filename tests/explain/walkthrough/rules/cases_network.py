"""The rules of the controllers of endpoints, of kube-proxy and of the network plugin."""

import json
from functools import cache

from k8slab import Lab
from k8slab.engine.controllers import servicecidr
from k8slab.engine.controllers.endpointslice import endpoints, endpointslice, mirroring
from k8slab.engine.network import decisions as network
from k8slab.programs.plugins.addons import metallb
from k8slab.programs.plugins.addons.ingress import status as ingress_status
from tests.explain.walkthrough.rules.harness import ACTION, Case
from tests.programs.plugins.addons.test_metallb import MANIFEST, POOLS

WEB, OTHER = {"app": "web"}, {"app": "other"}
NETWORKING = "networking.k8s.io/v1"


def manifest(kind, name="web", version="v1", **body):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}} | body


def after(lab, *steps):
    """Carry out commands, manifests, waits in seconds and functions of the lab. Then wait a moment."""
    for step in steps:
        if isinstance(step, str):
            output = lab.kubectl(step, echo=False)
            assert not output.exit_code, output.stderr
        elif isinstance(step, dict):
            lab.apply(step, echo=False)
        elif callable(step):
            step(lab)
        else:
            lab.run(step)
    lab.run("1s")
    return lab


def pod(**container):
    container = {"name": "web", "image": "nginx", "ports": [{"name": "http", "containerPort": 80}]} | container
    spec = {"containers": [container], "restartPolicy": "Never"}
    return manifest("Pod", metadata={"name": "web", "labels": WEB}, spec=spec)


def probed(port):
    return pod(readinessProbe={"httpGet": {"port": port}, "periodSeconds": 1, "failureThreshold": 1})


def service(selector=WEB, target=80, **spec):
    return manifest("Service", spec={"selector": selector, "ports": [{"port": 80, "targetPort": target}]} | spec)


@cache
def _running(port, plugin):
    return after(Lab(workers=1, network=plugin), probed(port), 9)


def running(*steps, port=80, plugin="routes"):
    """Return a lab with the Pod web, which is ready unless its probe has another port, after further steps."""
    return after(_running(port, plugin).fork(), *steps)


def exposed(*steps):
    return running(service(), 1, *steps)


def second_pod(connections):
    """Return a lab in which a Service gets a second Pod, while a load keeps this many connections open."""
    second = pod() | {"metadata": {"name": "second", "labels": WEB}}
    return exposed(lambda lab: lab.traffic("svc/web", rps=10, connections=connections), 2, second, 3)


def selecting(selector):
    return running(service(selector))


def labelled(labels):
    return exposed(f"patch service web -p '{json.dumps({'metadata': {'labels': labels, 'annotations': WEB}})}'")


def probe_result(status):
    return exposed(lambda lab: lab.faults.fail_probe("web") if status == "False" else None, 3)


def pod_deleted(timestamp):
    return exposed("delete pod web --wait=false" if timestamp else 1)


def pod_ends(phase):
    program = pod(image="busybox:1.37", command=["sleep", "1" if phase == "Succeeded" else "99"])
    return after(Lab(workers=1), service(publishNotReadyAddresses=True), program, 9)


def pod_removed(is_removed):
    return exposed(
        lambda lab: lab.faults.pause("endpointslice-controller"),
        "delete pod web --force" if is_removed else 1,
        1,
        lambda lab: lab.faults.resume("endpointslice-controller"),
    )


def mirrored(*steps, selector=None):
    subsets = [{"addresses": [{"ip": "192.0.2.1"}], "ports": [{"port": 80}]}]
    return running(manifest("Endpoints", subsets=subsets), service(selector), 1, *steps)


def skipped(labels):
    return mirrored(f"label endpoints web {'='.join(*labels.items())}")


def without_proxy(is_removed):
    return running("delete daemonset kube-proxy -n kube-system" if is_removed else 1, 5, service())


def policy(labels=WEB, types=("Ingress",)):
    spec = {"podSelector": {"matchLabels": labels}, "policyTypes": list(types)}
    return manifest("NetworkPolicy", "deny", NETWORKING, spec=spec)


def isolating(types):
    return running(policy(types=types))


def enforced_by(plugin):
    return running(policy(), plugin={"flannel": "vxlan", "kindnet": "routes"}[plugin])


def ingress(wanted, *classes):
    known = [manifest("IngressClass", name, NETWORKING, spec={"controller": "example.com/web"}) for name in classes]
    return running(*known, f"create ingress web --class={wanted} --rule=/=web:80")


@cache
def _with_controller():
    return running(lambda lab: lab.node("control-plane-1").sh("minikube addons enable ingress", echo=False), 30)


def with_controller(wanted):
    return after(_with_controller().fork(), f"create ingress web --class={wanted} --rule=/=web:80", 60)


def install_metallb(lab):
    for text in (MANIFEST, POOLS):
        lab.apply(text, echo=False)
        lab.run("10s")


def range_deleted(cidrs, wait=0):
    extra = manifest("ServiceCIDR", "extra", NETWORKING, spec={"cidrs": cidrs})
    users = manifest("ServiceCIDR", "users", NETWORKING, spec={"cidrs": USED})
    first = (extra,) if cidrs == USED else (extra, users)
    return running(*first, 1, service(clusterIP="10.200.0.5"), 1, "delete servicecidr extra --wait=false", wait)


USED, FREE = ["10.200.0.0/24"], ["10.201.0.0/24"]
ADDRESS, SKIP = "10.96.0.50", {"endpointslice.kubernetes.io/skip-mirror": "true"}
TARGET = "spec.ports[0].targetPort"
# fmt: off
CASES = [
    Case(endpointslice.SYNC, labelled, "metadata.labels", OTHER, None, "changes EndpointSlice.*labels app=other"),
    Case(endpoints.SYNC, labelled, "metadata.labels", OTHER, None, "changes Endpoints web.*labels app=other"),
    Case(endpointslice.READY, selecting, "spec.selector", WEB, OTHER, "adds Pod web .*ready.*selector app=web"),
    Case(endpointslice.PUBLISHED, lambda on: running(service(publishNotReadyAddresses=on), port=81),
         "spec.publishNotReadyAddresses", True, False, "adds Pod web .*even if it is not ready"),
    Case(endpointslice.NOT_READY, probe_result, "status.conditions[2].status", "False", "True",
         "removes Pod web .*Ready condition is False", ACTION),
    Case(endpointslice.TERMINATING, pod_deleted, "metadata.deletionTimestamp", "2026-01-01T00:00:41Z", None,
         "removes Pod web .*being deleted", ACTION),
    Case(endpointslice.FINISHED, pod_ends, "status.phase", "Succeeded", "Running", "removes Pod web .*Succeeded",
         ("pod/web", "spec.containers[0].command", ["sleep", "99"])),
    Case(endpointslice.GONE, pod_removed, "", True, False, "removes Pod web .*no longer exists"),
    Case(endpointslice.UNSELECTED, lambda selector: exposed(service(selector, 81)), "spec.selector", OTHER, WEB,
         "removes Pod web from the endpoints .*selector app=other does not match the labels app=web"),
    Case(endpointslice.PORT_LOST, lambda name: exposed(service(target=name)), TARGET, "https", "http",
         "removes Pod web .*name https"),
    Case(endpointslice.NO_POD, selecting, "spec.selector", OTHER, WEB, "no Pod for Service web.*app=other"),
    Case(endpointslice.NONE_READY, lambda selector: running(service(selector), port=81), "spec.selector", WEB, OTHER,
         "no ready endpoint for Service web.*until a matching Pod is ready"),
    Case(endpointslice.NO_PORT, lambda name: running(service(target=name)), TARGET, "https", "http",
         "no endpoint for port 80 of Service web.*name https"),
    Case(mirroring.MIRROR, lambda selector: mirrored(selector=selector), "spec.selector", None, WEB,
         "copies the addresses of Endpoints web.*Service web has no selector"),
    Case(mirroring.SOURCE_GONE, mirrored, "", "delete service web", "label service web a=b",
         "deletes EndpointSlice.*Service web, which is gone"),
    Case(mirroring.HAS_SELECTOR, lambda selector: mirrored(service(selector, 81)), "spec.selector", WEB, None,
         "deletes EndpointSlice.*selector app=web"),
    Case(mirroring.SKIPPED, skipped, "metadata.labels", SKIP, WEB, "deletes EndpointSlice.*skip-mirror"),
    Case(network.SERVICE_RULES, lambda address: running(service(clusterIP=address)), "spec.clusterIP", ADDRESS, "None",
         "writes the rules for Service web on 2 nodes.*10.96.0.50.*reject requests as long as.*no endpoint"),
    Case(network.ENDPOINT_RULES, lambda address: running(service(clusterIP=address)), "spec.clusterIP", ADDRESS, "None",
         "updates the rules for Service web on 2 nodes"),
    Case(network.OPEN_CONNECTIONS, second_pod, "", 5, 0,
         r"updates the rules for Service web.*only for a new connection.*\(5\) stay with 1 Pod"),
    Case(network.NO_RULES, lambda address: running(service(clusterIP=address), 1, "delete service web"),
         "spec.clusterIP", ADDRESS, "None", "removes the rules for Service web.*10.96.0.50"),
    Case(network.NO_PROXY, without_proxy, "", True, False, "rules for Service web stay"),
    Case(network.ISOLATED["Ingress"], isolating, "spec.policyTypes", ["Ingress"], ["Egress"],
         "isolates Pod web for incoming.*app=web of NetworkPolicy deny.*: 0"),
    Case(network.ISOLATED["Egress"], isolating, "spec.policyTypes", ["Egress"], ["Ingress"],
         "isolates Pod web for outgoing.*DNS"),
    Case(network.POLICY_DELETED, lambda selector: running(policy(selector["matchLabels"]), 1, "delete netpol deny"),
         "spec.podSelector", {"matchLabels": WEB}, {"matchLabels": OTHER},
         "no longer applies NetworkPolicy deny to Pod web"),
    Case(network.UNSELECTED, lambda labels: running(policy(), 1, f"label pod web app={labels['app']} --overwrite"),
         "metadata.labels", OTHER, WEB, "no longer applies.*app=web does not match the labels app=other"),
    Case(network.NO_POD, lambda selector: running(policy(selector["matchLabels"])), "spec.podSelector",
         {"matchLabels": OTHER}, {"matchLabels": WEB}, "no Pod to apply NetworkPolicy deny.*app=other"),
    Case(network.NOT_ENFORCED, enforced_by, "name", "flannel", "kindnet", "Nothing enforces NetworkPolicy deny"),
    Case(network.NO_BALANCER, lambda kind: running(service(type=kind)), "spec.type", "LoadBalancer", "NodePort",
         "Service web stays pending.*cloud provider"),
    Case(metallb.ASSIGNED, lambda kind: running(install_metallb, service(type=kind), 2), "spec.type", "LoadBalancer",
         "NodePort", "Service web the address 172.18.255.200.*pools"),
    Case(network.NO_CONTROLLER, lambda classes: ingress("nginx", *classes), "", (), ("nginx",),
         "No Ingress controller takes Ingress web.*is installed"),
    Case(network.UNKNOWN_CLASS, lambda name: ingress(name, "nginx"), "spec.ingressClassName", "ngnix", "nginx",
         "ingressClassName is ngnix"),
    Case(ingress_status.IGNORED, with_controller, "spec.ingressClassName", "other", "nginx", "ignores Ingress web"),
    Case(ingress_status.SERVED, with_controller, "spec.ingressClassName", "nginx", "other", "Ingress web the address"),
    Case(servicecidr.IN_USE, range_deleted, "spec.cidrs", USED, FREE, "delays the deletion.*address in 10.200.0.0/24"),
    Case(servicecidr.IN_GRACE, range_deleted, "spec.cidrs", FREE, USED, "delays the deletion.*10s have passed", ACTION),
    Case(servicecidr.UNUSED, lambda cidrs: range_deleted(cidrs, 11), "spec.cidrs", FREE, USED,
         "completes the deletion of ServiceCIDR extra", ACTION),
]
# fmt: on
