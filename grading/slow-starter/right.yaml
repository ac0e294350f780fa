# Right solutions that differ from the reference. Each must get all points.
initial-delay:
  thought: The liveness probe waits, and a readiness probe holds back requests.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: stock:1.0
              livenessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
                initialDelaySeconds: 130
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5

all-three-probes:
  thought: The startup probe tests the port, and the others use the default period.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: stock:1.0
              startupProbe:
                tcpSocket:
                  port: 80
                failureThreshold: 30
              livenessProbe:
                httpGet:
                  path: /
                  port: 80
              readinessProbe:
                httpGet:
                  path: /
                  port: 80

two-replicas-and-a-service:
  thought: More replicas and a Service do no harm.
  cells:
    manifest: |
      apiVersion: v1
      kind: Service
      metadata:
        name: stock
      spec:
        selector:
          app: stock
        ports:
        - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: stock:1.0
              ports:
              - name: http
                containerPort: 80
              livenessProbe:
                httpGet:
                  path: /
                  port: http
                periodSeconds: 5
              startupProbe:
                httpGet:
                  path: /
                  port: http
                periodSeconds: 5
                failureThreshold: 60

three-times-20-seconds:
  thought: Three failed probes take at most a minute.
  cells:
    manifest:
      replace:
      - |-
        periodSeconds: 5
                startupProbe:
      - |-
        periodSeconds: 20
                startupProbe:
