# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
patch-and-min-available:
  thought: A TCP probe with the default period, a longer preStop sleep, and two replicas that must stay.
  cells:
    repair: |
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "shop", "readinessProbe": {"tcpSocket": {"port": 80}}, "lifecycle": {"preStop": {"sleep": {"seconds": 15}}}}]}}}}'
    budget: kubectl create pdb shop --selector=app=shop --min-available=2

careful-rollout:
  thought: I probe late, surge by one Pod at a time, and write the budget as a percentage.
  cells:
    repair: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 4
        minReadySeconds: 10
        strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            terminationGracePeriodSeconds: 60
            containers:
            - name: shop
              image: shop:1.0
              readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 20, periodSeconds: 5}
              lifecycle: {preStop: {sleep: {seconds: 10}}}
    budget: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: keep-the-shop}
      spec: {minAvailable: 75%, selector: {matchLabels: {app: shop}}}

rehearsed-on-the-lab:
  thought: I use a startup probe, and then try an update and a drain on the lab itself.
  cells:
    repair: |
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "shop", "startupProbe": {"httpGet": {"port": 80}, "periodSeconds": 5, "failureThreshold": 10}, "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}]}}}}'
    budget: |
      kubectl create pdb shop --selector=app=shop --max-unavailable=50%
      kubectl set image deployment/shop shop=shop:1.1
      lab.run("2m")
      kubectl drain worker-1 --ignore-daemonsets
      kubectl uncordon worker-1
