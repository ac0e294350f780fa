# Right solutions that differ from the reference. Each must get all points.
max-unavailable:
  thought: One Pod may be unavailable.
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
      spec: {selector: {matchLabels: {app: shop}}, maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow}

percentage:
  thought: 80% of six replicas rounds up to five.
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
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 80%, unhealthyPodEvictionPolicy: AlwaysAllow}

also-over-nodes:
  thought: Within a zone, the replicas should prefer different nodes.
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
            - topologyKey: kubernetes.io/hostname
              maxSkew: 1
              whenUnsatisfiable: ScheduleAnyway
              labelSelector: {matchLabels: {app: shop}}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, minAvailable: 5, unhealthyPodEvictionPolicy: AlwaysAllow}
no-toleration-period:
  thought: Pods leave a failed node at once.
  cells:
    manifest:
      replace:
      - "containers:"
      - |-
        tolerations:
              - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 0}
              containers:
