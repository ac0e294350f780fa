# Right solutions that differ from the reference. Each must get all points.
tcp-readiness:
  thought: A busy server still accepts connections, so it stays ready.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 4
        selector:
          matchLabels: {app: search}
        template:
          metadata:
            labels: {app: search}
          spec:
            containers:
            - name: search
              image: search:1.0
              resources:
                requests: {cpu: 250m}
                limits: {cpu: 500m}
              readinessProbe:
                tcpSocket: {port: 80}
                periodSeconds: 2
              livenessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 25
                periodSeconds: 3
                failureThreshold: 3
                timeoutSeconds: 10
    try: ''

startup-probe:
  thought: A startup probe replaces the readiness probe and the initial delay.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 4
        selector:
          matchLabels: {app: search}
        template:
          metadata:
            labels: {app: search}
          spec:
            containers:
            - name: search
              image: search:1.0
              resources:
                requests: {cpu: 250m}
                limits: {cpu: 500m}
              livenessProbe:
                httpGet: {path: /, port: 80}
                timeoutSeconds: 8
              startupProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 2
                failureThreshold: 30
    try: ''

five-small-replicas:
  thought: With five replicas, one deleted Pod matters less.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 5
        selector:
          matchLabels: {app: search}
        template:
          metadata:
            labels: {app: search}
          spec:
            containers:
            - name: search
              image: search:1.0
              resources:
                requests: {cpu: 250m}
                limits: {cpu: 400m}
              readinessProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 2
                failureThreshold: 2
                timeoutSeconds: 10
              livenessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 25
                periodSeconds: 3
                failureThreshold: 3
                timeoutSeconds: 10
    try: ''

twice-30-seconds:
  thought: Two failed probes take at most a minute.
  cells:
    manifest:
      replace:
      - |-
        periodSeconds: 3
                  failureThreshold: 3
      - |-
        periodSeconds: 30
                  failureThreshold: 2
    try: ''
