# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
anti-affinity:
  thought: Replicas may not share a zone.
  cells:
    web:
      replace:
      - |2-
              topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
                labelSelector:
                  matchLabels:
                    app: web
                matchLabelKeys: [pod-template-hash]
      - |2-
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                  - topologyKey: topology.kubernetes.io/zone
                    labelSelector:
                      matchLabels:
                        app: web
    api:
      replace:
      - |2-
              topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
                labelSelector:
                  matchLabels:
                    app: api
                matchLabelKeys: [pod-template-hash]
      - |2-
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                  - topologyKey: topology.kubernetes.io/zone
                    labelSelector:
                      matchLabels:
                        app: api

limit-range:
  thought: A LimitRange sets the resources, and the budget allows a third front end.
  cells:
    web: |
      %%solution web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: python:3.13-alpine
              command: [python, /app/web.py]
              env:
              - {name: SHOP_NAME, valueFrom: {configMapKeyRef: {name: settings, key: name}}}
              - {name: VERSION, value: '2'}
              volumeMounts: [{name: code, mountPath: /app}]
              readinessProbe: {httpGet: {path: /healthz, port: 8080}}
              lifecycle: {preStop: {exec: {command: [sleep, '5']}}}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
            volumes: [{name: code, configMap: {name: shop-code}}]
            automountServiceAccountToken: false
            securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: web}}
              matchLabelKeys: [pod-template-hash]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    api:
      replace:
      - |2-
                    drop: [ALL]
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
      - '            drop: [ALL]'
    db:
      replace:
      - |2-
                    drop: [ALL]
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
      - '            drop: [ALL]'
    files:
    - |
      %%solution 00-limits.yaml
      apiVersion: v1
      kind: LimitRange
      metadata: {name: shop}
      spec:
        limits:
        - type: Container
          default: {memory: 100Mi}
          defaultRequest: {cpu: 100m, memory: 64Mi}

stateful-set:
  thought: The database waits for its node, and the budgets are percentages.
  cells:
    web:
      replace:
      - '  maxUnavailable: 1'
      - '  minAvailable: 50%'
    api:
      replace:
      - '  maxUnavailable: 1'
      - '  minAvailable: 50%'
    db: |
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
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
            automountServiceAccountToken: false
            securityContext:
              runAsNonRoot: true
              runAsUser: 999
              fsGroup: 999
              seccompProfile: {type: RuntimeDefault}
        serviceName: db
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {app: db}, ports: [{port: 6379}]}
