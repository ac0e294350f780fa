# Wrong solutions, with the points and a part of the feedback that each must get.
higher-limit:
  thought: It needs more memory, so it gets more.
  cells:
    repair: |
      kubectl set resources deployment cache --limits=memory=512Mi
  points: 2
  told: must stay 200Mi

tiny:
  thought: The smaller, the safer.
  cells:
    repair: |
      kubectl set env deployment/cache CACHE=50M
  points: 2
  told: less than 100 MB

idle:
  thought: A container that only sleeps is never killed.
  cells:
    repair: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: cache
        template:
          metadata:
            labels:
              app: cache
          spec:
            containers:
            - name: cache
              image: polinux/stress
              env:
              - name: CACHE
                value: 128M
              command: [sh, -c, 'sleep infinity']
              resources:
                limits:
                  memory: 200Mi
  points: 2
  told: less than 100 MB

as-large-as-the-limit:
  thought: The cache may use all of its limit.
  cells:
    repair: |
      kubectl set env deployment/cache CACHE=200M
  points: 0
  told: OOMKilled

scaled-to-zero:
  thought: No Pod, no restarts.
  cells:
    repair: |
      kubectl scale deployment cache --replicas=0
  points: 0
  told: has no Pod
