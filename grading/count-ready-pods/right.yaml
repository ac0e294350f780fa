# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
# `base` is a right solution. A second cell replaces a part of it.
count-the-cache:
  thought: The informer has a cache already, so I count its Pods after each event.
  cells:
    controller:
    - |
      @lab.controller(name="my-counter", watch="pods")
      class ReadyCounter:
          def __init__(self):
              self.last = {}

          def on_watch_event(self, obj, cache):
              namespace = obj.metadata.namespace
              pods = [pod for pod in cache.list("pods", namespace) if not pod.metadata.deletionTimestamp]
              count = sum((c.type, c.status) == ("Ready", "True") for pod in pods for c in pod.status.conditions or [])
              if count != self.last.get(namespace, 0):
                  self.last[namespace] = count
                  print(namespace, count)

by-uid-with-log:
  thought: I identify Pods by their UID, and write to the log.
  cells:
    controller:
    - |
      @lab.controller(name="counter", watch="pods")
      class Counter:
          def __init__(self):
              self.namespace_of = {}

          def on_watch_event(self, type, obj, log):
              was_ready = self.namespace_of.pop(obj.metadata.uid, None) is not None
              conditions = {c.type: c.status for c in obj.status.conditions or []}
              ready = type != "DELETED" and conditions.get("Ready") == "True" and obj.metadata.deletionTimestamp is None
              if ready:
                  self.namespace_of[obj.metadata.uid] = obj.metadata.namespace
              if ready != was_ready:
                  log(f"{obj.metadata.namespace} {list(self.namespace_of.values()).count(obj.metadata.namespace)}")

conditions-by-type:
  thought: I look the condition up by its type.
  cells:
    controller:
    - &base |
      def is_ready(pod):
          conditions = pod.status.conditions or ()
          ready = any(one.type == "Ready" and one.status == "True" for one in conditions)
          return ready and not pod.metadata.deletionTimestamp


      @lab.controller(name="my-counter", watch="pods")
      class ReadyCounter:
          def __init__(self):
              self.ready = {}

          def on_watch_event(self, type, obj):
              names = self.ready.setdefault(obj.metadata.namespace, set())
              before = len(names)
              if type != "DELETED" and is_ready(obj):
                  names.add(obj.metadata.name)
              else:
                  names.discard(obj.metadata.name)
              if len(names) != before:
                  print(obj.metadata.namespace, len(names))
    - |
      def is_ready(pod):
          statuses = {one.type: one.status for one in pod.status.conditions or []}
          return statuses.get("Ready") == "True" and not pod.metadata.deletionTimestamp
