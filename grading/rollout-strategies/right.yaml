# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
# `base` extends the class in the answer cell to a right solution. A second cell replaces a part of it.
pods-by-label:
  thought: I find the old Pods by the labels of their ReplicaSet.
  cells:
    controller:
    - &base |
      import math


      def limit(deployment, field, rounded):
          value = getattr(deployment.spec.strategy.rollingUpdate, field)
          return rounded(int(value[:-1]) * deployment.spec.replicas / 100) if isinstance(value, str) else value


      def has_pods(client, rs):
          return rs.spec.replicas > 0 or bool(client.owned(rs, "pods"))


      @lab.controller(name="my-deployment", watch="deployments", owns=["replicasets"])
      class StrategyController(DeploymentController):
          def reconcile(self, client, request):
              self.retry = None
              super().reconcile(client, request)
              return self.retry

          def scale_new(self, client, deployment, new, old):
              replicas = deployment.spec.replicas
              if deployment.spec.strategy.type == "RollingUpdate":
                  room = replicas + limit(deployment, "maxSurge", math.ceil) - sum(rs.spec.replicas for rs in old)
                  resize(client, new, min(replicas, max(new.spec.replicas, room)))
              elif any(has_pods(client, rs) for rs in old):
                  self.retry = "2s"
              else:
                  resize(client, new, replicas)

          def scale_old(self, client, deployment, new, old):
              needed = 0
              if deployment.spec.strategy.type == "RollingUpdate":
                  needed = max(0, deployment.spec.replicas - limit(deployment, "maxUnavailable", math.floor) - available(new))
              for rs in old:
                  keep = min(available(rs), needed)
                  resize(client, rs, keep)
                  needed -= keep
    - |
      def has_pods(client, rs):
          selector = ",".join(f"{key}={value}" for key, value in rs.spec.selector.matchLabels.items())
          return len(client.list("pods", rs.metadata.namespace, selector=selector)) > 0

watches-pods:
  thought: I watch the Pods instead of asking for another call.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-deployment", watch="deployments", owns=["replicasets"], also=["pods"])
      class Watching(StrategyController):
          def reconcile(self, client, request):
              super().reconcile(client, request)

          def requests_for(self, obj, cache):
              return [(one.metadata.namespace, one.metadata.name) for one in cache.list("deployments", obj.metadata.namespace)]

slow-polling:
  thought: Looking for old Pods every nine seconds is often enough.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-deployment", watch="deployments", owns=["replicasets"])
      class Slow(StrategyController):
          def reconcile(self, client, request):
              return "9s" if super().reconcile(client, request) else None

polls-every-10-seconds:
  thought: The task allows 10 seconds.
  cells:
    controller:
      replace:
      - self.retry = "2s"
      - self.retry = "10s"
