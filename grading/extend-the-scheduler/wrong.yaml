# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` is a right solution. A second cell replaces a part of it.
any-label:
  thought: One matching label is enough.
  cells:
    controller:
    - &base |
      from k8slab.objects import milli


      def requested(pod, resource):
          requests = [container.resources.requests or {} for container in pod.spec.containers]
          return sum(milli(one.get(resource, 0)) for one in requests)


      def has_room(pod, node, pods):
          active = [other for other in pods if other.status.phase not in ("Succeeded", "Failed")]
          return all(
              sum(requested(one, resource) for one in (pod, *active)) <= milli(node.status.allocatable[resource])
              for resource in ("cpu", "memory")
          )


      def is_selected(pod, node):
          return all(node.metadata.labels.get(key) == value for key, value in (pod.spec.nodeSelector or {}).items())


      def tolerates(pod, taint):
          return any(
              one.key == taint.key and one.effect in (None, taint.effect) and (one.operator == "Exists" or one.value == taint.value)
              for one in pod.spec.tolerations or ()
          )


      def bind(client, pod, node):
          client.bind(pod, node)


      @lab.controller(name="my-scheduler", watch="pods")
      class Scheduler:
          def reconcile(self, client, request):
              pod = client.find("pods", request.name, request.namespace)
              if pod is None or pod.spec.nodeName:
                  return None
              scores = {}
              for node in client.list("nodes"):
                  pods = client.list("pods", fields=f"spec.nodeName={node.metadata.name}")
                  if self.fits(pod, node, pods):
                      scores[node.metadata.name] = -len(pods)
              if not scores:
                  return "5s"
              bind(client, pod, max(scores, key=scores.get))

          def fits(self, pod, node, pods):
              taints = [taint for taint in node.spec.taints or () if taint.effect != "PreferNoSchedule"]
              allowed = not node.spec.unschedulable and all(tolerates(pod, taint) for taint in taints)
              return allowed and is_selected(pod, node) and has_room(pod, node, pods)
    - |
      def is_selected(pod, node):
          wanted = pod.spec.nodeSelector
          return not wanted or any(node.metadata.labels.get(key) == value for key, value in wanted.items())
  points: 4
  told: both labels

key-only:
  thought: A toleration matches if it has the key of the taint.
  cells:
    controller:
    - *base
    - |
      def tolerates(pod, taint):
          return any(one.key == taint.key for one in pod.spec.tolerations or ())
  points: 4
  told: another `value`

finished-pods-count:
  thought: Every Pod on a node uses its resources.
  cells:
    controller:
    - *base
    - |
      def has_room(pod, node, pods):
          return all(sum(requested(one, name) for one in (pod, *pods)) <= milli(node.status.allocatable[name]) for name in ("cpu", "memory"))
  points: 4
  told: has finished

own-namespace-only:
  thought: Only the Pods of the same namespace use a node's resources.
  cells:
    controller:
      replace: ['"pods", fields', '"pods", request.namespace, fields']
  points: 2
  told: any namespace

swallows-conflicts:
  thought: A conflict means that the Pod is bound already.
  cells:
    controller:
    - *base
    - |
      from k8slab import Conflict

      def bind(client, pod, node):
          try:
              client.bind(pod, node)
          except Conflict:
              pass
  points: 3
  told: stays `Pending`
