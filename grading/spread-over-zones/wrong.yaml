# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
by-node:
  thought: Spreading over nodes also spreads over zones.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 8
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: "nginx:1.29"}]
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              nodeTaintsPolicy: Honor
  points: 0
  told: must be the node label for zones

schedule-anyway:
  thought: A Pod should never stay Pending because of this.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 8
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: "nginx:1.29"}]
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: ScheduleAnyway
              labelSelector: {matchLabels: {app: shop}}
  points: 2
  told: is only a preference

skew-of-two:
  thought: Eight is not divisible by three, so I allow for the remainder.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 8
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: "nginx:1.29"}]
            topologySpreadConstraints:
            - maxSkew: 2
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
  points: 0
  told: largest allowed difference

anti-affinity:
  thought: Replicas should avoid each other's zone.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 8
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: "nginx:1.29"}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: topology.kubernetes.io/zone
                  labelSelector: {matchLabels: {app: shop}}
  points: 0
  told: 3 of 8 replicas are running

no-selector:
  thought: The label selector is optional.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 8
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers: [{name: shop, image: "nginx:1.29"}]
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
  points: 0
  told: selects the Pods that are counted

counts-every-application:
  thought: Any Pod with an app label is one of mine.
  cells:
    manifest:
      replace:
      - |2-
                  matchLabels:
                    app: shop
      - '          matchExpressions: [{key: app, operator: Exists}]'
  points: 2
  told: the replicas are uneven
