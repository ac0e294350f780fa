# Right solutions that differ from the reference. Each must get all points.
just-above:
  thought: One more than the report is enough.
  cells:
    manifest: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: production}
      value: 101
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 4
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            priorityClassName: production
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: '3'}}}]

just-below:
  thought: The shop is almost as important as payments.
  cells:
    manifest: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: storefront}
      value: 9999
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 4
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            priorityClassName: storefront
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: '3'}}}]

with-a-budget:
  thought: A PodDisruptionBudget makes the drain gentler.
  cells:
    manifest: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: production}
      value: 1000
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 4
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            priorityClassName: production
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: '3'}}}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: shop}}}
with-kubectl-and-experiments:
  thought: I patch the shop, and try the report and payments on my own cluster.
  cells:
    manifest: |
      kubectl create priorityclass production --value=500
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"priorityClassName": "production"}}}}'
      kubectl run client --image=busybox:1.37 -- sleep 1h
      kubectl create job tonight --from=cronjob/report
      kubectl scale deployment payments --replicas=3
