# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` is a right solution. A second cell replaces a part of it.
running-is-ready:
  thought: A running Pod is ready.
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
          return pod.status.phase == "Running" and not pod.metadata.deletionTimestamp
  points: 4
  told: not its phase

names-are-unique:
  thought: A name identifies a Pod.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-counter", watch="pods")
      class ReadyCounter:
          def __init__(self):
              self.namespace_of = {}

          def on_watch_event(self, type, obj):
              namespace = obj.metadata.namespace
              before = list(self.namespace_of.values()).count(namespace)
              self.namespace_of[obj.metadata.name] = namespace if type != "DELETED" and is_ready(obj) else None
              if (count := list(self.namespace_of.values()).count(namespace)) != before:
                  print(namespace, count)
  points: 2
  told: Count each namespace separately

prints-every-time:
  thought: One more line does no harm.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-counter", watch="pods")
      class ReadyCounter:
          def on_watch_event(self, obj, cache):
              print(obj.metadata.namespace, sum(map(is_ready, cache.list("pods", obj.metadata.namespace))))
  points: 4
  told: has not changed

ready-containers:
  thought: A Pod is ready when its containers are.
  cells:
    controller:
      replace: ['any(one.type == "Ready" and one.status == "True" for one in conditions)', 'pod.status.containerStatuses and all(one.ready for one in pod.status.containerStatuses)']
  points: 4
  told: or its containers

ignores-the-event-type:
  thought: A deleted Pod always has a deletionTimestamp.
  cells:
    controller:
      replace: ['type != "DELETED" and ', '']
  points: 3
  told: still looks ready

deleted-only-once:
  thought: A Pod is deleted only once, so it is still in my dict.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-counter", watch="pods")
      class Strict(ReadyCounter):
          def __init__(self):
              super().__init__()
              self.pods = {}

          def on_watch_event(self, type, obj):
              if type == "DELETED":
                  del self.pods[obj.metadata.uid]
              else:
                  self.pods[obj.metadata.uid] = obj
              super().on_watch_event(type, obj)
  points: 3
  told: KeyError
