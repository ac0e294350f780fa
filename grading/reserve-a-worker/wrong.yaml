# Wrong solutions, with the points and a part of the feedback that each must get.
web-stays:
  thought: A taint keeps Pods away, whatever its effect.
  cells:
    clear: |
      kubectl taint node worker-2 gpu=yes:NoSchedule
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
              kubernetes.io/hostname: worker-2
            containers:
            - name: render
              image: nginx:1.29
  points: 4
  told: only keeps new Pods away

web-deleted:
  thought: Without web, no Pod of web runs on the node.
  cells:
    clear: |
      kubectl taint node worker-2 gpu=yes:NoSchedule
      kubectl delete deployment web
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
              kubernetes.io/hostname: worker-2
            containers:
            - name: render
              image: nginx:1.29
  points: 4
  told: needs 6 ready replicas, but has 0

no-taint:
  thought: drain empties the node, and uncordon opens it for render.
  cells:
    clear: |
      kubectl drain worker-2 --ignore-daemonsets
      kubectl uncordon worker-2
  points: 4
  told: a new Pod without a toleration was scheduled

prefer-no-schedule:
  thought: PreferNoSchedule is the polite form of NoSchedule.
  cells:
    clear: |
      kubectl taint node worker-2 gpu=yes:PreferNoSchedule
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
              kubernetes.io/hostname: worker-2
            containers:
            - name: render
              image: nginx:1.29
  points: 4
  told: '`PreferNoSchedule` is not enough'

left-cordoned:
  thought: drain keeps all Pods away.
  cells:
    clear: |
      kubectl drain worker-2 --ignore-daemonsets
  points: 2
  told: worker-2 is cordoned

toleration-only:
  thought: A Pod that tolerates a taint goes to that node.
  cells:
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
            - key: dedicated
              operator: Equal
              value: render
              effect: NoExecute
            containers:
            - name: render
              image: nginx:1.29
  points: 4
  told: on a node other than worker-2

preferred-affinity:
  thought: The highest weight is as good as a rule.
  cells:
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
            - operator: Exists
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  preference:
                    matchExpressions:
                    - {key: kubernetes.io/hostname, operator: In, values: [worker-2]}
            containers:
            - name: render
              image: nginx:1.29
  points: 4
  told: on a node other than worker-2

tainted-afterwards:
  thought: Pods that are already there need no toleration.
  cells:
    clear: |
      kubectl drain worker-2 --ignore-daemonsets
      kubectl uncordon worker-2
    render:
    - |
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
            nodeSelector:
              kubernetes.io/hostname: worker-2
            containers:
            - name: render
              image: nginx:1.29
    - |
      lab.run("10s")
      kubectl taint node worker-2 gpu=yes:NoSchedule
  points: 4
  told: cannot start on worker-2

one-replica:
  thought: One replica shows that it works.
  cells:
    render: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: render
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: render
        template:
          metadata:
            labels:
              app: render
          spec:
            tolerations:
            - key: dedicated
              operator: Equal
              value: render
              effect: NoExecute
            nodeSelector:
              kubernetes.io/hostname: worker-2
            containers:
            - name: render
              image: nginx:1.29
  points: 4
  told: needs 2 ready replicas, but has 1

other-image:
  thought: The image is only a placeholder.
  cells:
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
            - key: dedicated
              operator: Equal
              value: render
              effect: NoExecute
            nodeSelector:
              kubernetes.io/hostname: worker-2
            containers:
            - name: render
              image: httpd:2.4
  points: 4
  told: does not use the image

cordon-instead-of-taint:
  thought: The node stays cordoned, and render tolerates that.
  cells:
    clear: kubectl drain worker-2 --ignore-daemonsets
    render: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: render}
      spec:
        replicas: 2
        selector: {matchLabels: {app: render}}
        template:
          metadata: {labels: {app: render}}
          spec:
            tolerations: [{operator: Exists}]
            nodeSelector: {kubernetes.io/hostname: worker-2}
            containers: [{name: render, image: "nginx:1.29"}]
  points: 4
  told: worker-2 is cordoned

other-workers-cordoned:
  thought: With the other workers cordoned, render needs no node selector.
  cells:
    clear:
      replace:
      - '### END SOLUTION'
      - |-
        lab.run("30s")
        kubectl cordon worker-1 worker-3
        ### END SOLUTION
    render:
      replace:
      - |2
              nodeSelector:
                kubernetes.io/hostname: worker-2
      - ''
  points: 4
  told: a node other than worker-2
