# Right solutions that differ from the reference. Each must get all points.
two-large:
  thought: Two replicas spend the least on metrics.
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
                limits: {cpu: 900m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 100m}
    try: ''

four:
  thought: Four replicas leave each request more than enough quota.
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
                limits: {cpu: 450m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 50m}
    try: ''

five:
  thought: The metrics container gives up its share.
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
                limits: {cpu: 350m}
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 50m}
    try: ''

native-sidecar:
  thought: The metrics container is a sidecar, so it goes under initContainers.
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
                limits: {cpu: 610m}
            initContainers:
            - name: metrics
              image: metrics:1.0
              resources:
                requests: {cpu: 20m}
                limits: {cpu: 50m}
              restartPolicy: Always
    try: ''
