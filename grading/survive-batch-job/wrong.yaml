# Wrong solutions, with the points and a part of the feedback that each must get.
only-a-budget:
  thought: A PodDisruptionBudget forbids evictions.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 4
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec: {containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: '3'}}}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {minAvailable: 4, selector: {matchLabels: {app: shop}}}
  points: 0
  told: the shop lost

equal-priority:
  thought: With the report's priority, the shop cannot be preempted.
  cells:
    manifest: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: production}
      value: 100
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
  points: 4
  told: does not have four ready replicas

critical:
  thought: The shop is critical too.
  cells:
    manifest: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: production}
      value: 10000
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
  points: 4
  told: did not get three ready replicas

six-replicas:
  thought: If the shop fills the cluster, the report cannot start.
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
        replicas: 6
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            priorityClassName: production
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: '3'}}}]
  points: 0
  told: your budget is 12

small-requests:
  thought: Small Pods fit beside the report.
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
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]
  points: 0
  told: CPU request has changed
autoscaler:
  thought: The budget counts only the replicas that run now.
  cells:
    manifest:
      replace:
      - "apiVersion: apps/v1"
      - |-
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: shop}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
          minReplicas: 4
          maxReplicas: 6
        ---
        apiVersion: apps/v1
  points: 0
  told: can request 18 CPUs
sidecar-request:
  thought: A sidecar is outside the budget.
  cells:
    manifest:
      replace:
      - "containers:"
      - |-
        initContainers:
              - name: logs
                image: busybox:1.37
                command: [sleep, infinity]
                restartPolicy: Always
                resources: {requests: {cpu: 500m}}
              containers:
  points: 0
  told: CPU request has changed
