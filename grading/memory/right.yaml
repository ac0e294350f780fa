# Right solutions that differ from the reference. Each must get all points.
smallest:
  thought: 100 MB is enough, and a request is not a limit.
  cells:
    repair: |
      kubectl set env deployment/cache CACHE=100M
      kubectl set resources deployment cache --requests=memory=120Mi
    look: ''

declarative:
  thought: The size can be written in the command.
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
                value: 250M
              command: [sh, -c, 'sleep 60; exec stress --vm 1 --vm-bytes 180M --vm-hang 1']
              resources:
                limits:
                  memory: 200Mi

from-a-configmap:
  thought: The size comes from a ConfigMap, for two replicas.
  cells:
    repair: |
      kubectl create configmap size --from-literal=CACHE=160m
      kubectl set env deployment/cache --from=configmap/size
      kubectl scale deployment cache --replicas=2

limit-restored:
  thought: A higher limit was only an experiment.
  cells:
    repair: |
      kubectl set resources deployment cache --limits=memory=400Mi
      lab.run("2m")
      kubectl set env deployment/cache CACHE=120M
      kubectl set resources deployment cache --limits=memory=200Mi
