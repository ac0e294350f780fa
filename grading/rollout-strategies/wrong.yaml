# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` extends the class in the answer cell to a right solution. A second cell replaces a part of it.
rounds-to-nearest:
  thought: A percentage is rounded to the nearest number.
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
      def limit(deployment, field, rounded):
          value = getattr(deployment.spec.strategy.rollingUpdate, field)
          return round(int(value[:-1]) * deployment.spec.replicas / 100) if isinstance(value, str) else value
  points: 4
  told: Round `maxSurge` up

trusts-the-status:
  thought: The old Pods are gone when their ReplicaSet reports 0 replicas.
  cells:
    controller:
    - *base
    - |
      def has_pods(client, rs):
          return bool(rs.spec.replicas or rs.status.replicas)
  points: 2
  told: leaves out terminating Pods

each-keeps-enough:
  thought: Each old ReplicaSet may keep all the Pods that are needed.
  cells:
    controller:
      replace: ['needed -= keep', 'pass']
  points: 4
  told: step 4 of stage 5

resizes-only-once:
  thought: I note each change before I send it, so that I never send it twice.
  cells:
    controller:
    - *base
    - |
      send, sent = resize, set()

      def resize(client, rs, replicas):
          if (change := (rs.metadata.uid, rs.metadata.generation, replicas)) not in sent:
              sent.add(change)
              send(client, rs, replicas)
  points: 4
  told: conflict

polls-every-14-seconds:
  thought: On average, the wait is well below 10 seconds.
  cells:
    controller:
      replace:
      - self.retry = "2s"
      - self.retry = "14s"
  points: 4
  told: has not been scaled up

waits-only-in-default:
  thought: My Pods are all in the namespace default.
  cells:
    controller:
      replace:
      - client.owned(rs, "pods")
      - client.list("pods", "default", selector="pod-template-hash=" + rs.metadata.labels["pod-template-hash"])
  points: 4
  told: another namespace
