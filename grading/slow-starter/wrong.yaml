# Wrong solutions, with the points and a part of the feedback that each must get.
no-probe:
  thought: The probe kills it, so I remove the probe.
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
  points: 2
  told: had not been restarted

slow-liveness:
  thought: The liveness probe can be as patient as the startup probe.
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
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
                failureThreshold: 36
              livenessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
                failureThreshold: 36
  points: 3
  told: had not been restarted

delay-only:
  thought: The liveness probe only has to start later.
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
  points: 4
  told: ready while the application is still starting

too-short:
  thought: It usually needs a minute, so 115 seconds is plenty.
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
              startupProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
                failureThreshold: 23
  points: 3
  told: it is restarted

other-image:
  thought: nginx starts at once.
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
              image: nginx:1.29
              livenessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
              startupProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
                failureThreshold: 36
  points: 0
  told: does not run the image stock:1.0

three-times-24-seconds:
  thought: A hang is usually noticed after two and a half periods.
  cells:
    manifest:
      replace:
      - |-
        periodSeconds: 5
                startupProbe:
      - |-
        periodSeconds: 24
                startupProbe:
  points: 3
  told: had not been restarted

one-rare-probe:
  thought: One failed probe is enough, so it can be rare.
  cells:
    manifest:
      replace:
      - |-
        periodSeconds: 5
                startupProbe:
      - |-
        periodSeconds: 70
                  failureThreshold: 1
                startupProbe:
  points: 3
  told: had not been restarted

long-initial-delay:
  thought: The liveness probe can wait for more than three minutes, to be safe.
  cells:
    manifest:
      replace:
      - |-
        periodSeconds: 5
                startupProbe:
      - |-
        periodSeconds: 5
                  initialDelaySeconds: 200
                startupProbe:
  points: 3
  told: hung 120 seconds after its start
