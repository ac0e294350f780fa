# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` is a right solution. A second cell replaces a part of it.
deletes-instead:
  thought: A Pod that does not match is of no use.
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
      def release(client, pod):
          client.delete("pods", pod.metadata.name, pod.metadata.namespace)
  points: 2
  told: must keep running

only-failed:
  thought: A Pod that succeeded has done nothing wrong.
  cells:
    controller:
    - *base
    - |
      def is_active(pod):
          return not pod.metadata.deletionTimestamp and pod.status.phase != "Failed"
  points: 4
  told: phase `Succeeded`

sorted-the-wrong-way:
  thought: Sorting by readiness puts the ready Pods first.
  cells:
    controller:
    - *base
    - |
      def surplus(pods, replicas):
          return sorted(pods, key=is_ready)[replicas:]
  points: 4
  told: Sort the Pods

releases-every-pod:
  thought: Every Pod that does not match must be released.
  cells:
    controller:
      replace: ['client.owned(rs, "pods")', 'client.list("pods", request.namespace)']
  points: 0
  told: the Pod `default/database`

always-has-conditions:
  thought: Every Pod has conditions.
  cells:
    controller:
      replace: ['conditions or ()', 'conditions']
  points: 3
  told: TypeError

releases-only-once:
  thought: I note each Pod before I release it, so that I never send the patch twice.
  cells:
    controller:
    - *base
    - |
      released = set()

      def release(client, pod):
          if (pod.metadata.uid, str(pod.metadata.labels)) not in released:
              released.add((pod.metadata.uid, str(pod.metadata.labels)))
              client.patch("pods", pod.metadata.name, {"metadata": {"ownerReferences": None}}, pod.metadata.namespace)
  points: 3
  told: conflict

releases-only-in-default:
  thought: My Pods are all in the namespace default.
  cells:
    controller:
      replace:
      - None}}, pod.metadata.namespace)
      - None}}, "default")
  points: 2
  told: another namespace
