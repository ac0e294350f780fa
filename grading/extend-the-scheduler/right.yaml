# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
# `base` is a right solution. A second cell replaces a part of it.
library-tolerations:
  thought: k8slab has a function that matches tolerations.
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
      from k8slab.objects import tolerated

      def tolerates(pod, taint):
          return tolerated(pod.spec.tolerations or (), taint)

catches-errors-and-retries:
  thought: I handle a failed binding myself, and look at the Pod again a second later.
  cells:
    controller:
    - *base
    - |
      from k8slab import ApiError

      @lab.controller(name="my-scheduler", watch="pods")
      class Careful(Scheduler):
          def reconcile(self, client, request):
              try:
                  return super().reconcile(client, request)
              except ApiError:
                  return "1s"

subset-of-labels:
  thought: The selector must be a subset of the labels.
  cells:
    controller:
    - *base
    - |
      def is_selected(pod, node):
          return set(dict(pod.spec.nodeSelector or {}).items()) <= set(node.metadata.labels.items())
