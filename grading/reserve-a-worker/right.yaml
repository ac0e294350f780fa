# Right solutions that differ from the reference. Each must get all points.
drain-and-label:
  thought: NoSchedule moves no Pods, so drain does. The node gets a label of its own.
  cells:
    clear: |
      kubectl taint node worker-2 gpu=yes:NoSchedule
      kubectl label node worker-2 gpu=yes
      kubectl drain worker-2 --ignore-daemonsets
      kubectl uncordon worker-2
    render: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: render
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: render
        template:
          metadata:
            labels:
              app: render
          spec:
            tolerations:
            - key: gpu
              operator: Exists
            nodeSelector:
              gpu: "yes"
            containers:
            - name: render
              image: nginx:1.29

restart-and-affinity:
  thought: A restart moves the Pods, and required affinity works like a nodeSelector.
  cells:
    clear: |
      kubectl taint node worker-2 gpu:NoSchedule
      kubectl label node worker-2 gpu=a100
      kubectl rollout restart deployment web
    render: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: render
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: gpu-render
        template:
          metadata:
            labels:
              app: gpu-render
          spec:
            tolerations:
            - key: gpu
              operator: Exists
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - {key: gpu, operator: Exists}
            containers:
            - name: render
              image: nginx:1.29

node-name:
  thought: nodeName bypasses the scheduler, and with it a NoSchedule taint.
  cells:
    clear: |
      kubectl taint node worker-2 gpu=yes:NoSchedule
      kubectl delete pods -l app=web
    render: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: render
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: render
        template:
          metadata:
            labels:
              app: render
          spec:
            nodeName: worker-2
            containers:
            - name: render
              image: nginx:1.29
    look: ''
