"""The rules of the cloud's controllers, of a desktop cluster's load balancer, and of the cluster autoscaler."""

import json
from functools import cache

from k8slab import Lab
from k8slab.engine.cluster.autoscaler import rules as autoscaler
from k8slab.engine.controllers import desktop
from k8slab.engine.controllers.cloud import lifecycle, node, route
from k8slab.engine.controllers.cloud import service as balancer
from k8slab.engine.network import decisions as network
from tests.explain.walkthrough.rules.cases_network import WEB, after, manifest, service
from tests.explain.walkthrough.rules.harness import ACTION, Case

NOT_SAFE = {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"}
SCRATCH = [{"name": "scratch", "emptyDir": {}}]


@cache
def _cloud():
    return Lab(workers=1, cloud=True)


def cloud(*steps):
    return after(_cloud().fork(), *steps)


def fault(*arguments):
    return lambda lab: lab.faults.apply(*arguments)


def balanced(kind):
    return cloud(service(type=kind), 60)


def unbalanced(kind):
    return cloud(service(type=kind), 60, "delete service web --wait=false", 60)


def finalized(finalizers):
    return unbalanced("LoadBalancer" if finalizers else "NodePort")


def retyped(kind):
    return cloud(service(type="LoadBalancer"), 60, service(target=81, type=kind))


def failing(api):
    return cloud(fault("fail_cloud", api, "no capacity"), 1, service(type="LoadBalancer"))


def stopped(verb):
    return cloud(fault(verb, "worker-1"), 60)


def restarted(verb):
    return cloud(fault("stop_machine", "worker-1"), 60, fault(verb, "worker-1"), 30)


def on_desktop(kind="LoadBalancer", port=80):
    return after(Lab(desktop=True), manifest("Service", spec={"type": kind, "ports": [{"port": port}]}))


def deployment(replicas=1, cpu="100m", annotations=None, namespace="default", **spec):
    spec["containers"] = [{"name": "web", "image": "nginx", "resources": {"requests": {"cpu": cpu}}}]
    template = {"metadata": {"labels": WEB, "annotations": annotations}, "spec": spec}
    spec = {"replicas": replicas, "selector": {"matchLabels": WEB}, "template": template}
    return manifest("Deployment", version="apps/v1", metadata={"name": "web", "namespace": namespace}, spec=spec)


@cache
def _autoscaled(most, unneeded, threshold):
    lab = Lab(
        workers=1, worker={"cpu": "1"}, node_groups={"pool": {"min": 0, "max": most, "cpu": "2", "boot_time": 10}}
    )
    lab.install("cluster-autoscaler", echo=False)
    flags = [f"--scale-down-unneeded-time={unneeded}", f"--scale-down-utilization-threshold={threshold}"]
    flags += ["--scale-down-delay-after-add=0s", "--unremovable-node-recheck-timeout=5s"]
    patch = json.dumps([{"op": "add", "path": "/spec/template/spec/containers/0/args", "value": flags}])
    return after(lab, f"patch deployment cluster-autoscaler -n kube-system --type=json -p '{patch}'", 15)


def autoscaled(*steps, most=1, unneeded="15s", threshold=0.5):
    """Return a lab with a worker of one CPU and an empty group of nodes with two, after further steps."""
    return after(_autoscaled(most, unneeded, threshold).fork(), *steps)


def growing(cpu, *first):
    return autoscaled(*first, 1, deployment(cpu=cpu), 20)


def two_large_pods(limits):
    return autoscaled(deployment(2, "1500m"), 25, most=int(limits.split(":")[1]))


def third_large_pod(limits):
    return after(two_large_pods(limits), deployment(3, "1500m"), 15)


def route_quota(routes):
    return growing("1500m", fault("limit_cloud", "routes", str(routes)))


def shrinking(*steps, **flags):
    """Return a lab whose group got a node for a Pod that was then replaced by a small one, and that may remove it."""
    large = deployment(cpu="1500m") | {"metadata": {"name": "large"}}
    large["spec"]["selector"]["matchLabels"] = large["spec"]["template"]["metadata"]["labels"] = {"app": "large"}
    lab = autoscaled(large, 45, "cordon worker-1", *steps, 5, "uncordon worker-1", 1, **flags)
    return after(lab, "delete deployment large", 50)


def small_pod(threshold):
    return shrinking(deployment(), threshold=threshold)


def budgeted(least):
    return shrinking(deployment(), f"create pdb web --selector=app=web --min-available={least}")


def bare_pod(owners):
    return shrinking(deployment() if owners else "run web --image=nginx")


def needed_again(cpu):
    return after(shrinking(unneeded="10m0s"), deployment(cpu=cpu), 15)


THRESHOLD, MAXIMUM = "--scale-down-utilization-threshold", "--nodes"
CIDRS = ["10.244.2.0/24"]
KEEPS = "keeps Node pool-.*"
# fmt: off
CASES = [
    Case(balancer.PROVISIONING, balanced, "spec.type", "LoadBalancer", "NodePort", "set up the load balancer of"),
    Case(balancer.PROVISIONED, balanced, "spec.type", "LoadBalancer", "NodePort", "gives Service web the address"),
    Case(balancer.DELETING, unbalanced, "spec.type", "LoadBalancer", "NodePort", "Service is being deleted"),
    Case(balancer.RETYPED, retyped, "spec.type", "NodePort", "LoadBalancer", "delete the load balancer of Service"),
    Case(balancer.DELETED, finalized, "metadata.finalizers", ["service.kubernetes.io/load-balancer-cleanup"], None,
         "deletion of Service web.*load-balancer-clean", ("service/web", "spec.type", "NodePort")),
    Case(balancer.CLOUD_FAILS, failing, "", "loadbalancers", "routes", "keeps retrying.*answers with an error"),
    Case(network.OTHER_BALANCER, lambda name: cloud(service(type="LoadBalancer", loadBalancerClass=name)),
         "spec.loadBalancerClass", "example.com/own", None, "stays pending.*example.com/own"),
    Case(lifecycle.NO_INSTANCE, stopped, "", "delete_machine", "stop_machine", "deletes Node worker-1.*no longer"),
    Case(lifecycle.POWERED_OFF, stopped, "", "stop_machine", "delete_machine", "taints Node worker-1 .*shutdown"),
    Case(lifecycle.READY_AGAIN, restarted, "", "start_machine", "delete_machine", "removes the taint .*shutdown"),
    Case(node.INITIALIZED, growing, "", "1500m", "100m", "removes the taint .*uninitialized.*zone"),
    Case(route.ROUTED, lambda cidrs: route_quota(3 if cidrs else 2), "spec.podCIDRs", CIDRS, None,
         "network of Node pool-1 as available.*10.244.2.0/24", ACTION),
    Case(route.NOT_ROUTED, lambda cidrs: route_quota(2 if cidrs else 3), "spec.podCIDRs", CIDRS, None,
         "marks Node pool-1 as NetworkUnavailable", ACTION),
    Case(desktop.PUBLISHED, on_desktop, "spec.type", "LoadBalancer", "NodePort", "the address localhost"),
    Case(desktop.PORT_TAKEN, lambda port: on_desktop(port=port), "spec.ports[0].port", 6443, 80,
         "does not publish Service web.*port 6443"),
    Case(autoscaler.SCALE_UP, third_large_pod, MAXIMUM, "0:3:pool", "0:2:pool",
         "grows the node group pool from 2 to 3 for Pod web-"),
    Case(autoscaler.AT_MAXIMUM, two_large_pods, MAXIMUM, "0:1:pool", "0:2:pool",
         "adds no node for Pod web-.*maximum of 1 node"),
    Case(autoscaler.BACKOFF, lambda api: growing("1500m", fault("fail_cloud", api, "no capacity")), "", "instances",
         "loadbalancers", "adds no node.*cloud refused"),
    Case(autoscaler.NO_GROUP, growing, "", "3", "1500m", "adds no node.*Insufficient cpu"),
    Case(autoscaler.UNNEEDED, small_pod, THRESHOLD, 0.5, 0.01, "taints Node pool-.*DeletionCandidate.*50%"),
    Case(autoscaler.NEEDED, needed_again, "", "1500m", "100m", "removes the taint DeletionCandidate"),
    Case(autoscaler.WAITING, small_pod, THRESHOLD, 0.5, 0.01, "does not remove Node pool-.*unneeded for 15s"),
    Case(autoscaler.SCALE_DOWN, small_pod, THRESHOLD, 0.5, 0.01, "cordons Node pool-.*unneeded for 20s"),
    Case(autoscaler.EVICT, small_pod, "", 0.5, 0.01, "evicts Pod web-.*Node pool-"),
    Case(autoscaler.DELETE, small_pod, "", 0.5, 0.01, "deletes the cloud instance of Node pool-"),
    Case(autoscaler.DELETE_FAILED, lambda api: shrinking(fault("fail_cloud", api, "try later")), "", "instances",
         "loadbalancers", "uncordons Node pool-.*failed"),
    Case(autoscaler.NOT_SAFE, lambda annotations: shrinking(deployment(annotations=annotations)),
         "metadata.annotations", NOT_SAFE, None, KEEPS + "safe-to-evict=false"),
    Case(autoscaler.NOT_REPLICATED, bare_pod, "metadata.ownerReferences", None, "ReplicaSet", KEEPS + "Pod web had no",
         ACTION),
    Case(autoscaler.SYSTEM_POD, lambda namespace: shrinking(deployment(namespace=namespace)), "metadata.namespace",
         "kube-system", "default", KEEPS + "no PodDisruptionBudget", ACTION),
    Case(autoscaler.LOCAL_STORAGE, lambda volume: shrinking(deployment(volumes=[volume] if volume else None)),
         "spec.volumes[0]", SCRATCH[0], None, KEEPS + "local volume scratch"),
    Case(autoscaler.BUDGET, budgeted, "spec.minAvailable", 1, 0, KEEPS + "PodDisruptionBudget web had no disruption"),
    Case(autoscaler.NO_ROOM, lambda cpu: shrinking(deployment(cpu=cpu), threshold=0.9), "", "1200m", "100m",
         KEEPS + "fit none"),
]
# fmt: on
