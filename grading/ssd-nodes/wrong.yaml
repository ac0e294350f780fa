# Wrong solutions, with the points and a part of the feedback that each must get.
not-hdd:
  thought: Every disk that is not a hard disk is fast.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        strategy: {rollingUpdate: {maxUnavailable: 1}}
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: NotIn, values: [hdd]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
  points: 4
  told: which has no fast disk

only-ssd:
  thought: The title says SSD.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        strategy: {rollingUpdate: {maxUnavailable: 1}}
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: In, values: [ssd]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
  points: 2
  told: which has `disk=nvme`

no-anti-affinity:
  thought: The scheduler spreads replicas by itself.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        strategy: {rollingUpdate: {maxUnavailable: 1}}
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: In, values: [ssd, nvme]}]
  points: 4
  told: some Pods share a node

default-strategy:
  thought: The default strategy always works.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: In, values: [ssd, nvme]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
  points: 4
  told: had not finished after two minutes

recreate:
  thought: If all old Pods leave first, there is room for the new ones.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        strategy: {type: Recreate}
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: In, values: [ssd, nvme]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
  points: 4
  told: ready replicas fell to 0

labeled-and-not-hdd:
  thought: A node that has the label, and no hard disk, must be fast.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        strategy: {rollingUpdate: {maxUnavailable: 1}}
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: Exists}, {key: disk, operator: NotIn, values: [hdd]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
  points: 4
  told: which has no fast disk

apart-within-a-revision:
  thought: With matchLabelKeys, the old Pods do not block the new ones.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 3
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec:
            containers: [{name: search, image: "nginx:1.29"}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: disk, operator: In, values: [ssd, nvme]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector: {matchLabels: {app: search}}
                  matchLabelKeys: [pod-template-hash]
  points: 4
  told: during the update, two Pods shared a node

avoids-every-pod:
  thought: An empty selector matches my Pods, whatever their labels are.
  cells:
    manifest:
      replace: ["labelSelector:\n              matchLabels:\n                app: search", "labelSelector: {}"]
  points: 4
  told: while another application runs there

avoids-every-application:
  thought: My Pods have the label `app`, so I select that key.
  cells:
    manifest:
      replace: ["matchLabels:\n                app: search", "matchExpressions: [{key: app, operator: Exists}]"]
  points: 4
  told: must match only the Pods of `search`

known-slow-disks:
  thought: I exclude every slow disk that I have seen.
  cells:
    manifest:
      replace:
      - |-
        operator: In
                        values: ["ssd", "nvme"]
      - |-
        operator: NotIn
                        values: [hdd, network]
                      - {key: disk, operator: Exists}
  points: 4
  told: is not a fast disk

third-kind-of-disk:
  thought: Flash storage is fast too.
  cells:
    manifest:
      replace:
      - '"nvme"]'
      - '"nvme", "flash"]'
  points: 4
  told: is not a fast disk
