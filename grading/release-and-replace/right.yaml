# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
# `base` is a right solution. A second cell replaces a part of it.
release-by-update:
  thought: I update the whole Pod, so that a concurrent change causes a conflict.
  cells:
    controller:
    - &base |
      from k8slab.objects import controller_of, is_controlled_by, selector_text


      def new_pod(rs):
          template = rs.spec.template
          metadata = {"generateName": f"{rs.metadata.name}-", "labels": dict(template.metadata.labels)}
          return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template.spec}


      def is_ready(pod):
          return any(one.type == "Ready" and one.status == "True" for one in pod.status.conditions or ())


      def is_active(pod):
          return not pod.metadata.deletionTimestamp and pod.status.phase not in ("Succeeded", "Failed")


      def surplus(pods, replicas):
          return sorted(pods, key=is_ready, reverse=True)[replicas:]


      def release(client, pod):
          client.patch("pods", pod.metadata.name, {"metadata": {"ownerReferences": None}}, pod.metadata.namespace)


      @lab.controller(name="my-replicaset", watch="replicasets", owns=["pods"])
      class ReplicaSetController:
          def reconcile(self, client, request):
              rs = client.find("replicasets", request.name, request.namespace)
              if rs is None or rs.metadata.deletionTimestamp:
                  return
              matching = client.list("pods", request.namespace, selector=selector_text(rs.spec.selector))
              names = {pod.metadata.name for pod in matching}
              for pod in client.owned(rs, "pods"):
                  if pod.metadata.name not in names:
                      release(client, pod)
              pods = []
              for pod in filter(is_active, matching):
                  if controller_of(pod) is None:
                      pod = client.update(client.controlled(pod, rs))
                  if is_controlled_by(pod, rs):
                      pods.append(pod)
              for _ in range(rs.spec.replicas - len(pods)):
                  client.create(client.controlled(new_pod(rs), rs))
              for pod in surplus(pods, rs.spec.replicas):
                  client.delete("pods", pod.metadata.name, request.namespace)
              ready = sum(map(is_ready, pods))
              generation = rs.metadata.generation
              client.set_status(rs, replicas=len(pods), readyReplicas=ready, availableReplicas=ready, observedGeneration=generation)
    - |
      from k8slab.objects import to_dict

      def release(client, pod):
          data = to_dict(pod)
          data["metadata"]["ownerReferences"] = []
          client.update(data)

unready-then-newest:
  thought: Among equally ready Pods, I delete the newest.
  cells:
    controller:
    - *base
    - |
      def surplus(pods, replicas):
          return sorted(pods, key=lambda pod: (not is_ready(pod), pod.metadata.creationTimestamp))[replicas:]

pending-or-running:
  thought: Only pending and running Pods count.
  cells:
    controller:
    - *base
    - |
      def is_active(pod):
          return pod.metadata.deletionTimestamp is None and pod.status.phase in ("Pending", "Running")
