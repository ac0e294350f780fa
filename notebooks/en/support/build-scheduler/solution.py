from k8slab import Client
from k8slab.objects import milli


def cpu_of(pod):
    requests = [container.resources.requests or {} for container in pod.spec.containers]
    return sum(milli(one.get("cpu", 0)) for one in requests)


@lab.controller(name="my-scheduler", watch="pods")
class Scheduler:
    def reconcile(self, client: Client, request, log):
        pod = client.find("pods", request.name, request.namespace)
        if pod is None or pod.spec.nodeName:
            return None
        scores = {}
        for node in client.list("nodes"):
            pods = client.list("pods", fields=f"spec.nodeName={node.metadata.name}")
            if self.fits(pod, node, pods):
                scores[node.metadata.name] = self.score(node, pods)
        if not scores:
            log(f"no node fits {request.name}")
            return "5s"
        best = max(scores, key=scores.get)
        log(f"{best} has the highest score for {request.name}")
        client.bind(pod, best)
        return None

    def fits(self, pod, node, pods):
        if node.spec.unschedulable:
            return False
        if any(taint.effect in ("NoSchedule", "NoExecute") for taint in node.spec.taints or ()):
            return False
        return cpu_of(pod) + sum(cpu_of(other) for other in pods) <= milli(node.status.allocatable["cpu"])

    def score(self, node, pods):
        return -len(pods)
