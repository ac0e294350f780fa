from k8slab import Client
from k8slab.objects import controller_of, is_controlled_by, selector_text


def new_pod(rs):
    template = rs.spec.template
    metadata = {"generateName": f"{rs.metadata.name}-", "labels": dict(template.metadata.labels)}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template.spec}


def is_ready(pod):
    return any(one.type == "Ready" and one.status == "True" for one in pod.status.conditions or ())


@lab.controller(name="my-replicaset", watch="replicasets", owns=["pods"])
class ReplicaSetController:
    def __init__(self):
        self.expected = {}  # The UID of each Pod that is not in the cache yet, with the UID of its ReplicaSet.

    def on_watch_event(self, obj):
        self.expected.pop(obj.metadata.uid, None)

    def reconcile(self, client: Client, cache: Client, request):
        rs = cache.find("replicasets", request.name, request.namespace)
        if rs is None or rs.metadata.deletionTimestamp:
            return
        pods = self.claim_pods(client, cache, rs)
        if rs.metadata.uid not in self.expected.values():
            self.scale(client, rs, pods)
        self.report(client, rs, pods)

    def claim_pods(self, client: Client, cache: Client, rs):
        claimed = []
        for pod in cache.list("pods", rs.metadata.namespace, selector=selector_text(rs.spec.selector)):
            if pod.metadata.deletionTimestamp:
                continue
            if controller_of(pod) is None:
                pod = client.update(client.controlled(pod, rs))
            if is_controlled_by(pod, rs):
                claimed.append(pod)
        return claimed

    def scale(self, client: Client, rs, pods):
        for _ in range(rs.spec.replicas - len(pods)):
            created = client.create(client.controlled(new_pod(rs), rs))
            self.expected[created.metadata.uid] = rs.metadata.uid
        for pod in pods[rs.spec.replicas :]:
            client.delete("pods", pod.metadata.name, pod.metadata.namespace)

    def report(self, client: Client, rs, pods):
        ready = sum(is_ready(pod) for pod in pods)
        client.set_status(
            rs,
            replicas=len(pods),
            readyReplicas=ready,
            availableReplicas=ready,
            observedGeneration=rs.metadata.generation,
        )
