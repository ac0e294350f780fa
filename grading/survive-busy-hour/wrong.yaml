# Wrong solutions, with the points and a part of the feedback that each must get.
liveness-only:
  thought: Only the liveness probe causes trouble.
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
                httpGet: {path: /, port: 80}
                periodSeconds: 2
                failureThreshold: 2
              livenessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 25
                periodSeconds: 3
                failureThreshold: 3
                timeoutSeconds: 10
    try: ''
  points: 2
  told: requests were lost

tcp-liveness:
  thought: A TCP probe never times out.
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
                httpGet: {path: /, port: 80}
                periodSeconds: 2
                failureThreshold: 2
                timeoutSeconds: 10
              livenessProbe:
                tcpSocket: {port: 80}
                initialDelaySeconds: 25
    try: ''
  points: 4
  told: had not been restarted

two-replicas:
  thought: Large replicas respond faster.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 2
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
                limits: {cpu: '1'}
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
  points: 4
  told: requests were lost

more-replicas:
  thought: Twice the replicas can serve any burst.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        replicas: 8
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
                httpGet: {path: /, port: 80}
                periodSeconds: 2
                failureThreshold: 2
              livenessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 25
                periodSeconds: 3
                failureThreshold: 1
    try: ''
  points: 0
  told: the budget is 2000m

no-limit:
  thought: Without a limit, the Pods are never busy.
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
              readinessProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 2
                failureThreshold: 2
              livenessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 25
                periodSeconds: 3
                failureThreshold: 1
    try: ''
  points: 0
  told: no CPU limit
late-liveness:
  thought: A container does not hang soon after its start.
  cells:
    manifest:
      replace:
      - "initialDelaySeconds: 25"
      - "initialDelaySeconds: 100"
    try: ""
  points: 4
  told: had not been restarted
rare-liveness:
  thought: A rare probe misses the burst.
  cells:
    manifest:
      replace:
      - "periodSeconds: 3\n          failureThreshold: 3"
      - |-
        periodSeconds: 90
                  failureThreshold: 1
    try: ""
  points: 4
  told: had not been restarted
unlimited-sidecar:
  thought: A sidecar needs no limit.
  cells:
    manifest:
      replace:
      - "containers:"
      - |-
        initContainers:
              - name: logs
                image: busybox:1.37
                command: [sleep, infinity]
                restartPolicy: Always
              containers:
    try: ""
  points: 0
  told: no CPU limit

twice-34-seconds:
  thought: Two rare probes take about a minute.
  cells:
    manifest:
      replace:
      - |-
        periodSeconds: 3
                  failureThreshold: 3
      - |-
        periodSeconds: 34
                  failureThreshold: 2
    try: ''
  points: 4
  told: had not been restarted
