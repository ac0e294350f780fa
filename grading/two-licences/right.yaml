# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
loops:
  thought: I count the licensed nodes with plain loops.
  cells:
    plugin: |
      @lab.plugin(point="filter")
      def licences(pod, node, handle):
          if not pod.metadata.labels or pod.metadata.labels.get("app") != "render":
              return True
          licensed = []
          for other in handle.nodes:
              for running in other.pods:
                  if running.metadata.labels and running.metadata.labels.get("app") == "render":
                      licensed.append(other.name)
                      break
          if node.name in licensed or len(licensed) < 2:
              return True
          return "no licence left"

count-after-placing:
  thought: I add the candidate node to the set and compare its size. The function has another name.
  cells:
    plugin: |
      @lab.plugin(point="filter")
      def at_most_two(pod, node, handle):
          app = lambda p: (p.metadata.labels or {}).get("app")
          nodes = {n.name for n in handle.nodes for p in n.pods if app(p) == "render"} | {node.name}
          return True if app(pod) != "render" or len(nodes) <= 2 else "this would be a third node"

with-a-score:
  thought: A second plugin packs the Pods onto a licensed node, so the second licence is used only when needed.
  cells:
    plugin: |
      def is_render(pod):
          return (pod.metadata.labels or {}).get("app") == "render"

      @lab.plugin(point="filter")
      def licences(pod, node, handle):
          if not is_render(pod) or any(map(is_render, node.pods)):
              return True
          return sum(any(map(is_render, other.pods)) for other in handle.nodes) < 2 or "both licences are in use"

      @lab.plugin(point="score", weight=100)
      def pack(pod, node):
          return 100 if is_render(pod) and any(map(is_render, node.pods)) else 0
