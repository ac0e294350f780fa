# Wrong solutions, with the points and a part of the feedback that each must get.
probe-only:
  thought: The probe is the only delay.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets}
      spec:
        selector:
          matchLabels: {app: tickets}
        template:
          metadata:
            labels: {app: tickets}
          spec:
            containers:
            - name: tickets
              image: tickets:1.0
              resources:
                requests: {cpu: 500m}
              readinessProbe:
                tcpSocket: {port: 80}
                periodSeconds: 2
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: tickets}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tickets}
        minReplicas: 3
        maxReplicas: 8
        metrics:
        - type: Resource
          resource:
            name: cpu
            target: {type: Utilization, averageUtilization: 90}
    try: ''
  points: 0
  told: requests were lost

target-only:
  thought: The target is the only delay.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets}
      spec:
        selector:
          matchLabels: {app: tickets}
        template:
          metadata:
            labels: {app: tickets}
          spec:
            containers:
            - name: tickets
              image: tickets:1.0
              resources:
                requests: {cpu: 500m}
              readinessProbe:
                tcpSocket: {port: 80}
                initialDelaySeconds: 90
                periodSeconds: 2
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: tickets}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tickets}
        minReplicas: 3
        maxReplicas: 8
        metrics:
        - type: Resource
          resource:
            name: cpu
            target: {type: Utilization, averageUtilization: 30}
    try: ''
  points: 0
  told: requests were lost

high-minimum:
  thought: Six replicas are always ready for the sale.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets}
      spec:
        selector:
          matchLabels: {app: tickets}
        template:
          metadata:
            labels: {app: tickets}
          spec:
            containers:
            - name: tickets
              image: tickets:1.0
              resources:
                requests: {cpu: 500m}
              readinessProbe:
                tcpSocket: {port: 80}
                initialDelaySeconds: 90
                periodSeconds: 2
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: tickets}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tickets}
        minReplicas: 6
        maxReplicas: 8
        metrics:
        - type: Resource
          resource:
            name: cpu
            target: {type: Utilization, averageUtilization: 90}
    try: ''
  points: 0
  told: 6 replicas run

high-maximum:
  thought: A higher maximum makes it scale faster.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets}
      spec:
        selector:
          matchLabels: {app: tickets}
        template:
          metadata:
            labels: {app: tickets}
          spec:
            containers:
            - name: tickets
              image: tickets:1.0
              resources:
                requests: {cpu: 500m}
              readinessProbe:
                tcpSocket: {port: 80}
                periodSeconds: 2
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: tickets}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tickets}
        minReplicas: 3
        maxReplicas: 20
        metrics:
        - type: Resource
          resource:
            name: cpu
            target: {type: Utilization, averageUtilization: 30}
    try: ''
  points: 4
  told: must not be more than 8
low-minimum:
  thought: One replica serves the normal traffic.
  cells:
    manifest:
      replace:
      - "minReplicas: 3"
      - "minReplicas: 1"
    try: ""
  points: 1
  told: after a quiet period
starts-with-twelve:
  thought: The autoscaler corrects the number anyway.
  cells:
    manifest:
      replace:
      - "selector:"
      - |-
        replicas: 12
          selector:
    try: ""
  points: 4
  told: starts with 12 replicas
slow-scale-down:
  thought: The replicas can stay for the next sale.
  cells:
    manifest:
      replace:
      - "maxReplicas: 8"
      - |-
        maxReplicas: 8
          behavior: {scaleDown: {stabilizationWindowSeconds: 3600}}
    try: ""
  points: 4
  told: replicas still run
