import hashlib
import json

from k8slab import Client
from k8slab.objects import to_dict


def new_replica_set(deployment):
    spec = to_dict(deployment.spec)
    template, selector = spec["template"], spec["selector"]
    digest = hashlib.sha256(json.dumps(template, sort_keys=True).encode()).hexdigest()[:8]
    template["metadata"]["labels"]["pod-template-hash"] = digest
    selector.setdefault("matchLabels", {})["pod-template-hash"] = digest
    return {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "metadata": {"name": f"{deployment.metadata.name}-{digest}", "labels": template["metadata"]["labels"]},
        "spec": {"replicas": 0, "selector": selector, "template": template},
    }


def resize(client: Client, rs, replicas):
    if replicas != rs.spec.replicas:
        client.patch("replicasets", rs.metadata.name, {"spec": {"replicas": replicas}}, rs.metadata.namespace)


def available(rs):
    return min(rs.status.availableReplicas or 0, rs.spec.replicas)


@lab.controller(name="my-deployment", watch="deployments", owns=["replicasets"])
class DeploymentController:
    def reconcile(self, client: Client, request):
        deployment = client.find("deployments", request.name, request.namespace)
        if deployment is None or deployment.metadata.deletionTimestamp:
            return
        manifest = new_replica_set(deployment)
        name = manifest["metadata"]["name"]
        new = client.find("replicasets", name, request.namespace)
        if new is None:
            client.create(client.controlled(manifest, deployment))
            return
        old = [rs for rs in client.owned(deployment, "replicasets") if rs.metadata.name != name]
        self.scale_new(client, deployment, new, old)
        if all(rs.status.observedGeneration == rs.metadata.generation for rs in [new, *old]):
            self.scale_old(client, deployment, new, old)
        self.report(client, deployment, new, old)

    def scale_new(self, client: Client, deployment, new, old):
        room = deployment.spec.replicas + 1 - sum(rs.spec.replicas for rs in old)
        resize(client, new, min(deployment.spec.replicas, max(new.spec.replicas, room)))

    def scale_old(self, client: Client, deployment, new, old):
        needed = max(0, deployment.spec.replicas - available(new))
        for rs in old:
            keep = min(available(rs), needed)
            resize(client, rs, keep)
            needed -= keep

    def report(self, client: Client, deployment, new, old):
        ready = sum(available(rs) for rs in [new, *old])
        client.set_status(
            deployment,
            replicas=sum(rs.status.replicas or 0 for rs in [new, *old]),
            updatedReplicas=new.status.replicas or 0,
            readyReplicas=ready,
            availableReplicas=ready,
            observedGeneration=deployment.metadata.generation,
        )
