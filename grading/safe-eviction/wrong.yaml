# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` extends the class in the answer cell to a right solution. A second cell replaces a part of it.
half-is-enough:
  thought: Half of the nodes is a large outage.
  cells:
    controller:
    - &base |
      def is_large_outage(client):
          nodes = client.list("nodes")
          return sum(bool(unreachable_taint(node)) for node in nodes) > len(nodes) / 2


      def force_delete(client, node, pods):
          for pod in pods:
              client.delete("pods", pod.metadata.name, pod.metadata.namespace, grace_period_seconds=0)


      @lab.controller(name="my-node-controller", watch="nodes")
      class SafeNodeController(NodeController):
          def evict(self, client, node, pods, now):
              if any(taint.key == "node.kubernetes.io/out-of-service" for taint in node.spec.taints):
                  force_delete(client, node, pods)
              elif not is_large_outage(client):
                  super().evict(client, node, pods, now)
    - |
      def is_large_outage(client):
          nodes = client.list("nodes")
          return sum(bool(unreachable_taint(node)) for node in nodes) >= len(nodes) / 2
  points: 2
  told: Exactly half

skips-terminating-pods:
  thought: A terminating Pod has already been deleted.
  cells:
    controller:
    - *base
    - |
      def force_delete(client, node, pods):
          for pod in pods:
              if not pod.metadata.deletionTimestamp:
                  client.delete("pods", pod.metadata.name, pod.metadata.namespace, grace_period_seconds=0)
  points: 4
  told: Force-delete terminating

only-workers-fail:
  thought: A control plane node is never unreachable.
  cells:
    controller:
      replace: ['for node in nodes)', 'for node in nodes if "worker" in node.metadata.name)']
  points: 4
  told: 3 of 5 nodes

marks-the-node-first:
  thought: I label the node as done, so that I delete its Pods only once.
  cells:
    controller:
    - *base
    - |
      delete_all = force_delete

      def force_delete(client, node, pods):
          if "cleaned" not in node.metadata.labels:
              client.patch("nodes", node.metadata.name, {"metadata": {"labels": {"cleaned": "true"}}})
              delete_all(client, node, pods)
  points: 4
  told: After a crash

spares-system-pods:
  thought: The Pods in kube-system must stay.
  cells:
    controller:
      replace:
      - 'for pod in pods:'
      - 'for pod in [one for one in pods if one.metadata.namespace != "kube-system"]:'
  points: 4
  told: still exists

spares-daemon-pods:
  thought: A drain leaves the Pods of DaemonSets, so I do too.
  cells:
    controller:
      replace:
      - 'for pod in pods:'
      - |-
        for pod in pods:
                if any(one.kind == "DaemonSet" for one in pod.metadata.ownerReferences or ()):
                    continue
  points: 4
  told: still exists
