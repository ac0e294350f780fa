# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
many-replicas:
  thought: More replicas survive more.
  cells:
    web:
      replace:
      - '  replicas: 2'
      - '  replicas: 4'
  points: 17
  told: but the budget is

no-disruption-budget:
  thought: Two replicas survive any drain.
  cells:
    api:
      replace:
      - |2-
            targetPort: 8080
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata:
          name: api
        spec:
          maxUnavailable: 1
          selector:
            matchLabels:
              app: api
      - '    targetPort: 8080'
  points: 15
  told: PodDisruptionBudget

spread-over-nodes:
  thought: Different nodes are enough.
  cells:
    web:
      replace:
      - '        topologyKey: topology.kubernetes.io/zone'
      - '        topologyKey: kubernetes.io/hostname'
  points: 16
  told: stay in that zone

renamed-service:
  thought: The name of a Service does not matter.
  cells:
    web:
      replace:
      - |-
        kind: Service
        metadata:
          name: web
      - |-
        kind: Service
        metadata:
          name: front
  points: 0
  told: has no Service `web`

database-stays-on-a-failed-node:
  thought: A database should never be evicted.
  cells:
    db:
      replace:
      - '      automountServiceAccountToken: false'
      - |2-
              automountServiceAccountToken: false
              tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists}]
  points: 13
  told: as long as the node was off

autoscaler-with-a-minimum-of-one:
  thought: The autoscaler adds replicas when they are needed.
  cells:
    web:
      replace:
      - 'apiVersion: policy/v1'
      - |-
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec: {minReplicas: 1, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
        ---
        apiVersion: policy/v1
  points: 7
  told: one replica

sidecar-without-a-limit:
  thought: A sidecar is an init container, so it needs no limit.
  cells:
    web:
      replace:
      - '      containers:'
      - |2-
              initContainers:
              - name: helper
                image: busybox:1.37
                command: [sleep, infinity]
                restartPolicy: Always
                securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              containers:
  points: 17
  told: without a memory limit
