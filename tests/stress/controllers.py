"""Correct controllers with their scenarios, and a variant with each bug of `typical_bugs.yaml`."""

from k8slab import Lab
from k8slab.errors import AlreadyExists, ApiError, Conflict, NotFound, Timeout
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.quantity import milli

REPLICA_SET = """
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.29"}]}
"""


def lab_with(controller, seed=7):
    lab = Lab(workers=2, network="builtin", seed=seed)
    lab.faults.pause("replicaset")
    if issubclass(controller, Scheduler):
        lab.faults.stop("kube-scheduler")
    lab.controller(controller, name="mine")
    return lab


def stress(controller, seed=7, **options):
    return lab_with(controller, seed).stress(controller.scenario, getattr(controller, "check", None), **options)


class ReplicaSets:
    watch, owns = "replicasets", ["pods"]

    @staticmethod
    def scenario(lab):
        lab.apply(REPLICA_SET)
        lab.run("20s")
        lab.kubectl("scale rs/web --replicas=2")

    def reconcile(self, client, request):
        rs = client.find("replicasets", request.name, request.namespace)
        if rs is not None:
            self.sync(client, rs)

    def sync(self, client, rs):
        pods = self.pods(client, rs)
        self.scale(client, rs, pods, len(pods))
        self.report(client, rs, pods)

    def pods(self, reader, rs):
        return [pod for pod in reader.owned(rs, "pods") if not pod.metadata.deletionTimestamp]

    def scale(self, client, rs, pods, count):
        for _ in range(rs.spec.replicas - count):
            self.create(client, rs)
        for pod in pods[rs.spec.replicas :]:
            self.delete(client, pod)

    def create(self, client, rs):
        return client.create(client.controlled(self.template(rs), rs))

    def template(self, rs):
        metadata = {"generateName": f"{rs.metadata.name}-", "labels": dict(rs.spec.template.metadata.labels)}
        return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": rs.spec.template.spec}

    def delete(self, client, pod):
        client.delete("pods", pod.metadata.name, pod.metadata.namespace)

    def report(self, client, rs, pods):
        client.set_status(rs, replicas=len(pods), observedGeneration=rs.metadata.generation)


class CachedReplicaSets(ReplicaSets):
    """Reads the cache, and waits until the cache shows its own writes."""

    def __init__(self):
        self.creations, self.deletions = 0, set()

    def on_watch_event(self, type, obj):
        if obj.kind == "Pod" and controller_of(obj):
            if type == "ADDED":
                self.creations = max(0, self.creations - 1)
            if type == "DELETED" or obj.metadata.deletionTimestamp:
                self.deletions.discard(obj.metadata.name)

    def reconcile(self, client, cache, request):
        rs = cache.find("replicasets", request.name, request.namespace)
        if rs is not None:
            pods = self.pods(cache, rs)
            if not self.creations and not self.deletions:
                self.scale(client, rs, pods, len(pods))
            self.report(client, rs, pods)

    def create(self, client, rs):
        super().create(client, rs)
        self.creations += 1

    def delete(self, client, pod):
        super().delete(client, pod)
        self.deletions.add(pod.metadata.name)


class ProgressAfter(ReplicaSets):
    def sync(self, client, rs):
        self.scale(client, rs, self.pods(client, rs), rs.status.replicas or 0)
        client.set_status(rs, replicas=rs.spec.replicas)


class ProgressBefore(ReplicaSets):
    def sync(self, client, rs):
        if rs.status.observedGeneration != rs.metadata.generation:
            client.set_status(rs, observedGeneration=rs.metadata.generation)
            pods = self.pods(client, rs)
            self.scale(client, rs, pods, len(pods))


class StateInMemory(ReplicaSets):
    def __init__(self):
        self.created = []

    def pods(self, client, rs):
        return list(self.created)

    def create(self, client, rs):
        self.created.append(super().create(client, rs))

    def delete(self, client, pod):
        super().delete(client, pod)
        self.created.remove(pod)


class OwnerLater(ReplicaSets):
    def create(self, client, rs):
        pod = client.create(self.template(rs) | {"metadata": {"generateName": "web-"}}, rs.metadata.namespace)
        metadata = client.controlled({"metadata": {"labels": {"app": "web"}}}, rs)
        client.patch("pods", pod.metadata.name, metadata, pod.metadata.namespace)


class StaleCount(ReplicaSets):
    def reconcile(self, client, cache, request):
        rs = cache.find("replicasets", request.name, request.namespace)
        if rs is not None:
            pods = self.pods(cache, rs)
            self.scale(client, rs, pods, len(pods))
            self.report(client, rs, pods)


class NeverLowered(CachedReplicaSets):
    def create(self, client, rs):
        self.creations += 1
        ReplicaSets.create(self, client, rs)


class CountsEvents(ReplicaSets):
    def __init__(self):
        self.count = 0

    def on_watch_event(self, type, obj):
        if obj.kind == "Pod" and obj.metadata.namespace == "default":
            self.count += {"ADDED": 1, "DELETED": -1}.get(type, 0)

    def report(self, client, rs, pods):
        client.set_status(rs, replicas=max(0, self.count))


class BlindRetry(ReplicaSets):
    def create(self, client, rs):
        try:
            super().create(client, rs)
        except Timeout:
            super().create(client, rs)


class AlwaysWrites(ReplicaSets):
    def report(self, client, rs, pods):
        client.set_status(rs, observedGeneration=(rs.status.observedGeneration or 0) + 1)


class Mirrors:
    """Keeps two Secrets for the ConfigMap `site`, and deletes them before the ConfigMap goes."""

    watch = "configmaps"
    names = ("site-a", "site-b")

    @staticmethod
    def scenario(lab):
        lab.kubectl("create configmap site")
        lab.run("10s")

    def reconcile(self, client, request):
        if request.name == "site":
            self.sync(client, client.find("configmaps", "site", "default"))

    def sync(self, client, site):
        if site is None:
            return
        if site.metadata.deletionTimestamp:
            self.finalize(client)
        else:
            self.set_finalizers(client, ["example.com/secrets"])
            self.create(client)

    def finalize(self, client):
        self.clean_up(client)
        self.set_finalizers(client, None)

    def set_finalizers(self, client, finalizers):
        client.patch("configmaps", "site", {"metadata": {"finalizers": finalizers}}, "default")

    def create(self, client):
        for name in self.names:
            try:
                client.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}}, "default")
            except AlreadyExists:
                continue

    def clean_up(self, client):
        for name in self.names:
            try:
                client.delete("secrets", name, "default")
            except NotFound:
                continue


class DeletedMirrors(Mirrors):
    @staticmethod
    def scenario(lab):
        Mirrors.scenario(lab)
        lab.kubectl("delete configmap site --wait=false")


class FirstChild(Mirrors):
    def create(self, client):
        if client.find("secrets", self.names[0], "default") is None:
            super().create(client)


class FinalizerFirst(DeletedMirrors):
    def finalize(self, client):
        self.set_finalizers(client, None)
        self.clean_up(client)


class NoFinalizer(DeletedMirrors):
    def sync(self, client, site):
        return self.clean_up(client) if site is None else self.create(client)


class SwallowsConflict(DeletedMirrors):
    def set_finalizers(self, client, finalizers):
        try:
            super().set_finalizers(client, finalizers)
        except Conflict:
            return


class NeedsTerminating:
    """Deletes a Pod's Secret when it sees the Pod terminating, but not when the Pod is gone."""

    watch = "pods"

    @staticmethod
    def scenario(lab):
        lab.kubectl("create secret generic web")
        lab.kubectl("run web --image=nginx:1.29")
        lab.run("20s")
        lab.kubectl("delete pod web --wait=false")

    def reconcile(self, client, request):
        pod = client.find("pods", "web", "default")
        if pod is not None and pod.metadata.deletionTimestamp and client.find("secrets", "web", "default"):
            client.delete("secrets", "web", "default")


class Scheduler:
    """Binds each Pod to the first worker with enough free CPU. The scenario's Pods need one worker each."""

    watch = "pods"

    @staticmethod
    def scenario(lab):
        for name in ("a", "b"):
            container = {"name": "app", "image": "nginx:1.29", "resources": {"requests": {"cpu": "5"}}}
            lab.apply(
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [container]}}
            )
            lab.run("2s")

    def reconcile(self, client, request):
        self.schedule(client, client, request)

    def schedule(self, client, reader, request):
        pod = reader.find("pods", request.name, request.namespace)
        if pod is not None and not pod.spec.nodeName:
            for node in ("worker-1", "worker-2"):
                if self.used(reader, node) + cpu(pod) <= 8000:
                    return self.bind(client, pod, node)
        return None

    def used(self, reader, node):
        return sum(map(cpu, reader.list("pods", fields=f"spec.nodeName={node}")))

    def bind(self, client, pod, node):
        client.bind(pod, node)


def cpu(pod):
    return milli(pod.spec.containers[0].resources.requests["cpu"])


class ForgetsBindings(Scheduler):
    def reconcile(self, client, cache, request):
        try:
            self.schedule(client, cache, request)
        except ApiError:
            return "1s"


class LeaksReservation(Scheduler):
    def __init__(self):
        self.reserved = {}

    def used(self, reader, node):
        return super().used(reader, node) + self.reserved.get(node, 0)

    def bind(self, client, pod, node):
        self.reserved[node] = self.reserved.get(node, 0) + cpu(pod)
        client.bind(pod, node)
        self.reserved[node] -= cpu(pod)


CORRECT = (ReplicaSets, CachedReplicaSets, Mirrors, DeletedMirrors, Scheduler)
#: Each bug, with the kind of disturbance that must reveal it.
BUGS = {
    "records-progress-after-the-work": (ProgressAfter, "crash"),
    "records-progress-before-the-work": (ProgressBefore, "crash"),
    "state-in-memory": (StateInMemory, "crash"),
    "first-child-proves-all": (FirstChild, "crash"),
    "owner-in-a-second-write": (OwnerLater, "crash"),
    "finalizer-removed-first": (FinalizerFirst, "crash"),
    "cleanup-without-finalizer": (NoFinalizer, "crash"),
    "counts-a-stale-cache": (StaleCount, "lag"),
    "expectation-never-lowered": (NeverLowered, "conflict"),
    "needs-an-intermediate-state": (NeedsTerminating, "missed"),
    "counts-events": (CountsEvents, "repeat"),
    "swallows-a-conflict": (SwallowsConflict, "conflict"),
    "retries-a-create-blindly": (BlindRetry, "timeout"),
    "writes-on-every-reconcile": (AlwaysWrites, "undisturbed"),
    "scheduler-forgets-its-bindings": (ForgetsBindings, "lag"),
    "scheduler-leaks-a-reservation": (LeaksReservation, "conflict"),
}
