# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
fixed-nodes:
  thought: Two particular nodes get the licences.
  cells:
    plugin: |
      @lab.plugin(point="filter")
      def licences(pod, node):
          return (pod.metadata.labels or {}).get("app") != "render" or node.name in ("worker-1", "worker-2")
  points: 3
  told: Do not store node names

every-pod-needs-a-licence:
  thought: The filter is about `render`, so it is called only for `render`.
  cells:
    plugin: |
      @lab.plugin(point="filter")
      def licences(pod, node, handle):
          used = {n.name for n in handle.nodes for p in n.pods if (p.metadata.labels or {}).get("app") == "render"}
          return node.name in used or len(used) < 2
  points: 4
  told: The filter is called for every Pod

labels-are-always-set:
  thought: Every Pod has labels.
  cells:
    plugin: |
      @lab.plugin(point="filter")
      def licences(pod, node, handle):
          used = {n.name for n in handle.nodes for p in n.pods if p.metadata.labels.get("app") == "render"}
          return pod.metadata.labels.get("app") != "render" or node.name in used or len(used) < 2
  points: 4
  told: whose labels are `None`

by-name:
  thought: The names of the Pods start with "render".
  cells:
    plugin: |
      @lab.plugin(point="filter")
      def licences(pod, node, handle):
          used = {n.name for n in handle.nodes for p in n.pods if p.metadata.name.startswith("render")}
          return not pod.metadata.name.startswith("render") or node.name in used or len(used) < 2
  points: 2
  told: Identify the Pods by their label

only-a-score:
  thought: Licensed nodes get a high score, so the Pods go there.
  cells:
    plugin: |
      @lab.plugin(point="score", weight=100)
      def licences(pod, node):
          return 100 if any((one.metadata.labels or {}).get("app") == "render" for one in node.pods) else 0
  points: 1
  told: A `score` is only a preference

one-namespace:
  thought: The Pods of render are always in the namespace default.
  cells:
    plugin: |
      def is_render(pod):
          return pod.metadata.namespace == "default" and (pod.metadata.labels or {}).get("app") == "render"

      @lab.plugin(point="filter")
      def licences(pod, node, handle):
          used = {one.name for one in handle.nodes if any(map(is_render, one.pods))}
          return not is_render(pod) or node.name in used or len(used) < 2
  points: 0
  told: in any namespace

any-label-with-the-value:
  thought: The key of the label does not matter.
  cells:
    plugin:
      replace:
      - (pod.metadata.labels or {}).get("app") == "render"
      - '"render" in (pod.metadata.labels or {}).values()'
  points: 4
  told: stay Pending

terminating-pods-ignored:
  thought: A terminating Pod needs no license.
  cells:
    plugin:
      replace:
      - is_render(each) for
      - is_render(each) and not each.metadata.deletionTimestamp for
  points: 3
  told: 3 nodes
