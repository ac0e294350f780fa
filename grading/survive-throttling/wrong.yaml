# Wrong solutions, with the points and a part of the feedback that each must get.
many-small:
  thought: The metrics container gives up its share, and more replicas serve more requests.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quotes}
      spec:
        replicas: 10
        selector:
          matchLabels: {app: quotes}
        template:
          metadata:
            labels: {app: quotes}
          spec:
            containers:
            - name: quotes
              image: quotes:1.0
              resources:
                requests: {cpu: 100m}
                limits: {cpu: 150m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 50m}
    try: ''
  points: 0
  told: median response time

large-metrics:
  thought: Only the size of one replica matters.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quotes}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: quotes}
        template:
          metadata:
            labels: {app: quotes}
          spec:
            containers:
            - name: quotes
              image: quotes:1.0
              resources:
                requests: {cpu: 100m}
                limits: {cpu: 600m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 400m}
    try: ''
  points: 2
  told: requests were lost

one-replica:
  thought: One replica is never throttled.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quotes}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: quotes}
        template:
          metadata:
            labels: {app: quotes}
          spec:
            containers:
            - name: quotes
              image: quotes:1.0
              resources:
                requests: {cpu: 100m}
                limits: {cpu: 1950m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 50m}
    try: ''
  points: 2
  told: only one replica

over-budget:
  thought: The limit is too low, so I raise it.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quotes}
      spec:
        replicas: 5
        selector:
          matchLabels: {app: quotes}
        template:
          metadata:
            labels: {app: quotes}
          spec:
            containers:
            - name: quotes
              image: quotes:1.0
              resources:
                requests: {cpu: 100m}
                limits: {cpu: 500m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 200m}
    try: ''
  points: 0
  told: the budget is 2000m

no-limit:
  thought: Without a limit, there is no throttling.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quotes}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: quotes}
        template:
          metadata:
            labels: {app: quotes}
          spec:
            containers:
            - name: quotes
              image: quotes:1.0
              resources:
                requests: {cpu: 100m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 200m}
    try: ''
  points: 0
  told: no CPU limit

no-metrics:
  thought: The metrics container serves no requests.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quotes}
      spec:
        replicas: 4
        selector:
          matchLabels: {app: quotes}
        template:
          metadata:
            labels: {app: quotes}
          spec:
            containers:
            - name: quotes
              image: quotes:1.0
              resources:
                requests: {cpu: 100m}
                limits: {cpu: 500m}
    try: ''
  points: 0
  told: each Pod must run
autoscaler:
  thought: An autoscaler adds replicas when they are needed.
  cells:
    manifest:
      replace:
      - "apiVersion: apps/v1"
      - |-
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: quotes}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: quotes}
          minReplicas: 1
          maxReplicas: 3
        ---
        apiVersion: apps/v1
    try: ""
  points: 2
  told: requests were lost
unused-budget:
  thought: Three replicas of 500m are enough.
  cells:
    manifest:
      replace:
      - "cpu: 600m"
      - "cpu: 500m"
    try: ""
  points: 2
  told: requests were lost
