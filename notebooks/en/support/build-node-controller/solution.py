import math
from datetime import datetime

from k8slab import Client
from k8slab.objects import to_dict

GRACE_PERIOD = 50
UNREACHABLE = "node.kubernetes.io/unreachable"


def age(timestamp, now):
    return (now - datetime.fromisoformat(timestamp)).total_seconds()


def set_ready(client: Client, obj, status, now):
    body = to_dict(obj)
    for condition in body["status"].get("conditions", ()):
        if condition["type"] == "Ready" and condition["status"] != status:
            condition.update(status=status, reason="NodeStatusUnknown", lastTransitionTime=now.isoformat())
            return client.update_status(body)
    return obj


def set_taints(client: Client, node, taints):
    patch = {"metadata": {"resourceVersion": node.metadata.resourceVersion}, "spec": {"taints": taints}}
    return client.patch("nodes", node.metadata.name, patch)


def unreachable_taint(node):
    return next((one for one in node.spec.taints or () if (one.key, one.effect) == (UNREACHABLE, "NoExecute")), None)


def tolerated_seconds(pod):
    for one in pod.spec.tolerations or ():
        if one.key in (UNREACHABLE, None, "") and one.effect in ("NoExecute", None, ""):
            return math.inf if one.tolerationSeconds is None else one.tolerationSeconds
    return 0


@lab.controller(name="my-node-controller", watch="nodes")
class NodeController:
    def reconcile(self, client: Client, request, now):
        node = client.find("nodes", request.name)
        if node is None:
            return None
        lease = client.get("leases", request.name, "kube-node-lease")
        if age(lease.spec.renewTime, now) <= GRACE_PERIOD:
            self.untaint(client, node)
        else:
            node = set_ready(client, node, "Unknown", now)
            node = self.taint(client, node, now)
            pods = client.list("pods", fields=f"spec.nodeName={request.name}")
            for pod in pods:
                set_ready(client, pod, "False", now)
            self.evict(client, node, pods, now)
        return "5s"

    def taint(self, client: Client, node, now):
        if unreachable_taint(node):
            return node
        no_schedule = {"key": UNREACHABLE, "effect": "NoSchedule"}
        no_execute = {"key": UNREACHABLE, "effect": "NoExecute", "timeAdded": now.isoformat()}
        return set_taints(client, node, [*(node.spec.taints or ()), no_schedule, no_execute])

    def evict(self, client: Client, node, pods, now):
        waited = age(unreachable_taint(node).timeAdded, now)
        for pod in pods:
            if waited >= tolerated_seconds(pod) and not pod.metadata.deletionTimestamp:
                client.delete("pods", pod.metadata.name, pod.metadata.namespace)

    def untaint(self, client: Client, node):
        if unreachable_taint(node):
            set_taints(client, node, [taint for taint in node.spec.taints if taint.key != UNREACHABLE])
