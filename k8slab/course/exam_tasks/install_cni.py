"""Choose and install the CNI plugin that enforces NetworkPolicies."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import CONTROL_PLANE, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.engine.network.plugins import plugin_manifest
from k8slab.notebook.lab import Lab

TITLE = "A cluster without a Pod network"
DOMAINS = {"cka": "architecture"}
LESSONS = ("pod-network", "kubeadm")
TASK = """
The nodes of this cluster are NotReady, because it has no CNI plugin. `/root/cni/` has the manifests of two plugins,
Flannel and kindnet.

- Install one of them, so that the Deployment `{app}` in the namespace `{ns}` becomes available.
- The plugin must enforce NetworkPolicies.
"""
SOLUTION = """
kubectl apply -f /root/cni/kindnet.yaml
kubectl wait --for=condition=Ready nodes --all --timeout=2m
"""
EXPLANATION = """
A node stays NotReady until a CNI plugin writes its configuration to `/etc/cni/net.d`. The API server accepts
NetworkPolicies with any plugin, but only the plugin can enforce them. kindnet does, and Flannel by itself does not.
"""
POLICY = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: k8slab-deny}\nspec: {podSelector: {}}"


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.write("/root/cni/flannel.yaml", plugin_manifest("vxlan"))
    setup.write("/root/cni/kindnet.yaml", plugin_manifest("routes"))
    setup.sh("kubectl delete --ignore-not-found -f /root/cni/kindnet.yaml")
    setup.lab.run("5s")
    for node in (CONTROL_PLANE, "worker-1"):
        setup.sh("rm /etc/cni/net.d/*", node)
    setup.lab.run("15s")
    setup.deployment(replicas=own["replicas"])
    return setup.done("5s")


@check("The nodes are Ready, and the Deployment is available", points=2, answers=("journal",))
def network(case: Case) -> None:
    state = State(case)
    state.node_ready(CONTROL_PLANE)
    state.available()


@check("NetworkPolicies are enforced", points=2, answers=("journal",))
def enforces(case: Case) -> None:
    state = State(case)
    address = state.available()[0].status.podIP
    # The candidate may have tested the plugin with a policy.
    state.kubectl("delete networkpolicies --all")
    state.lab.run("5s")
    state.expect(state.curl(f"http://{address}"), "the Pods of `{app}` do not answer")
    state.kubectl("create -f -", POLICY)
    state.lab.run("5s")
    state.expect(not state.curl(f"http://{address}"), "a Pod still answers although a NetworkPolicy denies all ingress")
