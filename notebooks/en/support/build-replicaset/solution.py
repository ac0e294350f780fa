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
    def reconcile(self, client: Client, request):
        rs = client.find("replicasets", request.name, request.namespace)
        if rs is None or rs.metadata.deletionTimestamp:
            return
        pods = self.claim_pods(client, rs)
        self.scale(client, rs, pods)
        self.report(client, rs, pods)

    def claim_pods(self, client: Client, rs):
        claimed = []
        for pod in client.list("pods", rs.metadata.namespace, selector=selector_text(rs.spec.selector)):
            if pod.metadata.deletionTimestamp:
                continue
            if controller_of(pod) is None:
                pod = client.update(client.controlled(pod, rs))
            if is_controlled_by(pod, rs):
                claimed.append(pod)
        return claimed

    def scale(self, client: Client, rs, pods):
        for _ in range(rs.spec.replicas - len(pods)):
            client.create(client.controlled(new_pod(rs), rs))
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
