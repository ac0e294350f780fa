# Wrong solutions, with the points and a part of the feedback that each must get.
four-replicas:
  thought: There are four nodes, and the scheduler spreads the replicas.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: log-agent}
      spec:
        replicas: 4
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            tolerations: [{operator: Exists, effect: NoSchedule}]
            containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
            volumes: [{name: logs, hostPath: {path: /var/log}}]
  points: 2
  told: A DaemonSet runs one Pod on each node

no-toleration:
  thought: A DaemonSet runs on every node by itself.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: log-agent}
      spec:
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
            volumes: [{name: logs, hostPath: {path: /var/log}}]
  points: 4
  told: "`control-plane-1` needs 1 ready agent Pod"

known-taints:
  thought: I tolerate the two taints that I can see.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: log-agent}
      spec:
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            tolerations: [{key: gpu, operator: Exists}, {key: node-role.kubernetes.io/control-plane, operator: Exists}]
            containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
            volumes: [{name: logs, hostPath: {path: /var/log}}]
  points: 4
  told: no `key` matches every taint

empty-dir:
  thought: An emptyDir is on the node too.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: log-agent}
      spec:
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            tolerations: [{operator: Exists, effect: NoSchedule}]
            containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
            volumes: [{name: logs, emptyDir: {}}]
  points: 4
  told: does not appear in the agent's `/logs`

writable:
  thought: The agent never writes anyway.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: log-agent}
      spec:
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            tolerations: [{operator: Exists, effect: NoSchedule}]
            containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{name: logs, mountPath: /logs}]
            volumes: [{name: logs, hostPath: {path: /var/log}}]
  points: 4
  told: can write to `/logs`

second-writable-mount:
  thought: The agent keeps its position in a file next to the logs.
  cells:
    manifest:
      replace:
      - 'readOnly: true'
      - |-
        readOnly: true
                - name: logs
                  mountPath: /state
  points: 4
  told: '`/state`'

not-root:
  thought: A user other than root cannot write to the logs.
  cells:
    manifest:
      replace:
      - '  readOnly: true'
      - 'securityContext: {runAsUser: 1000}'
  points: 4
  told: can write to `/logs`

spare-replicas:
  thought: With anti-affinity, ten replicas give each node one Pod.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: log-agent}
      spec:
        replicas: 10
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            tolerations: [{operator: Exists}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: log-agent}}}
            containers:
            - name: agent
              image: busybox:1.37
              command: [sleep, infinity]
              volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
            volumes: [{name: logs, hostPath: {path: /var/log}}]
  points: 4
  told: fixed number
