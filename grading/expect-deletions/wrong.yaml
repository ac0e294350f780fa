# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` is a right solution. A second cell replaces a part of it.
any-event:
  thought: Any event about a Pod shows that the cache has caught up.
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
      def shows_deletion(type, obj):
          return True
  points: 2
  told: not at any event

waits-until-gone:
  thought: A Pod is deleted when its DELETED event arrives.
  cells:
    controller:
    - *base
    - |
      def shows_deletion(type, obj):
          return type == "DELETED"
  points: 4
  told: still terminating

no-retry:
  thought: Some event will start the next reconcile.
  cells:
    controller:
    - *base
    - |
      RETRY = None
  points: 3
  told: No event starts the next reconcile

ignores-the-event-type:
  thought: A deleted Pod always has a deletionTimestamp.
  cells:
    controller:
      replace: ['type == "DELETED" or ', '']
  points: 4
  told: after the watch is back

repeats-a-create:
  thought: If a request fails, I send it again.
  cells:
    controller:
    - *base
    - |
      from k8slab import ApiError

      def create(client, rs):
          try:
              return client.create(client.controlled(new_pod(rs), rs))
          except ApiError:
              return client.create(client.controlled(new_pod(rs), rs))
  points: 3
  told: at one point

retry-every-two-minutes:
  thought: The third retry comes after exactly 6 minutes.
  cells:
    controller:
      replace:
      - RETRY = "30s"
      - RETRY = "120s"
  points: 3
  told: begins between two retries
