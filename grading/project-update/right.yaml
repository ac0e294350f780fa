# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
tcp-and-sleep:
  thought: A TCP probe and the built-in sleep action.
  cells:
    web:
      replace:
      - |2-
                  httpGet:
                    path: /healthz
                    port: 8080
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
      - |2-
                  tcpSocket:
                    port: 8080
                  periodSeconds: 2
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 10
    api:
      replace:
      - |2-
                  httpGet:
                    path: /healthz
                    port: 8080
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
      - |2-
                  tcpSocket:
                    port: 8080
                  periodSeconds: 2
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 10

no-surge:
  thought: Three replicas are replaced one by one, with no extra Pod.
  cells:
    web:
      replace:
      - '  replicas: 2'
      - |2-
          strategy:
            rollingUpdate:
              maxSurge: 0
              maxUnavailable: 1
          replicas: 3

startup-probe:
  thought: A startup probe also delays readiness, and the database is a StatefulSet.
  cells:
    web:
      replace:
      - |2-
                readinessProbe:
                  httpGet:
                    path: /healthz
                    port: 8080
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
      - |2-
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
                startupProbe:
                  httpGet:
                    path: /healthz
                    port: 8080
                  periodSeconds: 2
                  failureThreshold: 15
    api:
      replace:
      - |2-
                readinessProbe:
                  httpGet:
                    path: /healthz
                    port: 8080
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
      - |2-
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
                startupProbe:
                  httpGet:
                    path: /healthz
                    port: 8080
                  periodSeconds: 2
                  failureThreshold: 15
    files:
    - |
      %%solution db.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 1
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
            - name: db
              image: redis:8.2-alpine
              args: [--requirepass, $(DB_PASSWORD), --appendonly, 'yes', --appendfsync, always]
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
              volumeMounts: [{name: data, mountPath: /data}]
        serviceName: db
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {app: db}, ports: [{port: 6379}]}
