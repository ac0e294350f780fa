# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
# `base` is a right solution. A second cell replaces a part of it.
retry-after-the-timeout:
  thought: One more reconcile just after the timeout is enough.
  cells:
    controller:
    - &base |
      from datetime import timedelta

      from k8slab.objects import controller_of, is_controlled_by, selector_text

      TIMEOUT = timedelta(minutes=5)
      RETRY = "30s"


      def new_pod(rs):
          template = rs.spec.template
          metadata = {"generateName": f"{rs.metadata.name}-", "labels": dict(template.metadata.labels)}
          return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template.spec}


      def is_ready(pod):
          return any(one.type == "Ready" and one.status == "True" for one in pod.status.conditions or ())


      def shows_deletion(type, obj):
          return type == "DELETED" or obj.metadata.deletionTimestamp


      def create(client, rs):
          return client.create(client.controlled(new_pod(rs), rs))


      def delete(client, pod):
          client.delete("pods", pod.metadata.name, pod.metadata.namespace)


      @lab.controller(name="my-replicaset", watch="replicasets", owns=["pods"])
      class ReplicaSetController:
          def __init__(self):
              self.creations, self.deletions = {}, {}

          def on_watch_event(self, type, obj):
              self.creations.pop(obj.metadata.uid, None)
              if shows_deletion(type, obj):
                  self.deletions.pop(obj.metadata.uid, None)

          def reconcile(self, client, cache, request, now):
              rs = cache.find("replicasets", request.name, request.namespace)
              if rs is None or rs.metadata.deletionTimestamp:
                  return None
              pods = []
              for pod in cache.list("pods", request.namespace, selector=selector_text(rs.spec.selector)):
                  if not pod.metadata.deletionTimestamp and controller_of(pod) is None:
                      pod = client.update(client.controlled(pod, rs))
                  if not pod.metadata.deletionTimestamp and is_controlled_by(pod, rs):
                      pods.append(pod)
              if not self.waits(rs, now):
                  for _ in range(rs.spec.replicas - len(pods)):
                      created = create(client, rs)
                      self.creations[created.metadata.uid] = rs.metadata.uid, now
                  for pod in pods[rs.spec.replicas :]:
                      delete(client, pod)
                      self.deletions[pod.metadata.uid] = rs.metadata.uid, now
              ready = sum(map(is_ready, pods))
              generation = rs.metadata.generation
              client.set_status(rs, replicas=len(pods), readyReplicas=ready, availableReplicas=ready, observedGeneration=generation)
              return RETRY if self.waits(rs, now) else None

          def waits(self, rs, now):
              expected = [*self.creations.values(), *self.deletions.values()]
              return any(owner == rs.metadata.uid and now - since < TIMEOUT for owner, since in expected)
    - |
      RETRY = "301s"

ignores-not-found:
  thought: A Pod that is gone already needs no deletion.
  cells:
    controller:
    - *base
    - |
      from k8slab import NotFound

      def delete(client, pod):
          try:
              client.delete("pods", pod.metadata.name, pod.metadata.namespace, uid=pod.metadata.uid)
          except NotFound:
              pass

compares-with-the-cache:
  thought: I need no event handler if I look for my writes in the cache.
  cells:
    controller:
    - |
      @lab.controller(name="my-replicaset", watch="replicasets", owns=["pods"])
      class Controller(ReplicaSetController):
          def __init__(self):
              self.expected, self.writes = {}, {}

          def reconcile(self, client, cache, request, now):
              rs = cache.find("replicasets", request.name, request.namespace)
              if rs is None or rs.metadata.deletionTimestamp:
                  return None
              pods = self.claim_pods(client, cache, rs)
              seen = {pod.metadata.uid for pod in pods}
              writes = self.writes[rs.metadata.uid] = [
                  (uid, exists, since)
                  for uid, exists, since in self.writes.get(rs.metadata.uid, [])
                  if (uid in seen) != exists and (now - since).total_seconds() < 300
              ]
              if not writes:
                  for _ in range(rs.spec.replicas - len(pods)):
                      writes.append((client.create(client.controlled(new_pod(rs), rs)).metadata.uid, True, now))
                  for pod in pods[rs.spec.replicas :]:
                      client.delete("pods", pod.metadata.name, request.namespace)
                      writes.append((pod.metadata.uid, False, now))
              self.report(client, rs, pods)
              return "10s" if writes else None

retry-every-minute:
  thought: The task allows another minute.
  cells:
    controller:
      replace:
      - RETRY = "30s"
      - RETRY = "60s"
