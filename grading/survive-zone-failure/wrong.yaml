# Wrong solutions, with the points and a part of the feedback that each must get.
no-constraint:
  thought: The budget was the only problem.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 6
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec: {containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 5, unhealthyPodEvictionPolicy: AlwaysAllow}
  points: 2
  told: the shop lost

default-policy:
  thought: With the replicas spread, the budget is no problem.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 6
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]
              nodeTaintsPolicy: Honor
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 5}
  points: 4
  told: could not evict

counts-failed-zones:
  thought: The optional fields are not needed.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 6
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 5, unhealthyPodEvictionPolicy: AlwaysAllow}
  points: 2
  told: does not have six ready replicas

loose-budget:
  thought: A budget of four is met after a zone failure.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 6
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]
              nodeTaintsPolicy: Honor
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 4}
  points: 4
  told: evicted 2 ready Pods at once

nine-replicas:
  thought: More replicas survive more.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 9
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]
              nodeTaintsPolicy: Honor
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 5, unhealthyPodEvictionPolicy: AlwaysAllow}
  points: 0
  told: your budget is six
preference:
  thought: A preference spreads the replicas too.
  cells:
    manifest:
      replace:
      - "DoNotSchedule"
      - "ScheduleAnyway"
  points: 4
  told: the shop lost
counts-old-pods:
  thought: The constraint can count the Pods of all revisions.
  cells:
    manifest:
      replace:
      - "matchLabelKeys: [pod-template-hash]"
      - ""
  points: 4
  told: the shop lost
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
          minReplicas: 6
          maxReplicas: 12
        ---
        apiVersion: apps/v1
  points: 0
  told: can have 12 replicas
