# Wrong solutions, with the points and a part of the feedback that each must get.
standalone-pods:
  thought: Three Pods are three replicas.
  cells:
    manifest: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-1
        labels:
          app: web
      spec:
        containers:
        - name: web-1
          image: nginx:1.29
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-2
        labels:
          app: web
      spec:
        containers:
        - name: web-2
          image: nginx:1.29
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-3
        labels:
          app: web
      spec:
        containers:
        - name: web-3
          image: nginx:1.29
    eviction: |
      eviction_seconds = 350
  points: 4
  told: there is no Deployment named web

other-label:
  thought: The label is my choice.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: nginx
        template:
          metadata:
            labels:
              app: nginx
          spec:
            containers:
            - name: web
              image: nginx:1.29
    eviction: |
      eviction_seconds = 350
  points: 4
  told: 'with the label `app: web`, but found 0'

tolerates-forever:
  thought: A Pod that tolerates everything is the most robust.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            tolerations:
            - operator: Exists
            containers:
            - name: web
              image: nginx:1.29
    eviction: |
      eviction_seconds = 350
  points: 8
  told: replicas are ready on other nodes

toleration-alone:
  thought: Pods tolerate a failed node for 300 seconds, so that is the delay.
  cells:
    eviction: |
      eviction_seconds = 300
  points: 9
  told: Measure from the power cut

other-taint:
  thought: A failed node is not ready, so that is the taint to tolerate.
  cells:
    fast: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            tolerations:
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 20
            containers:
            - name: web
              image: nginx:1.29
    eviction: |
      eviction_seconds = 350
  points: 8
  told: node.kubernetes.io/unreachable

pinned:
  thought: The Pods should stay on the fastest node.
  cells:
    fast: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 20
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 20
            nodeSelector:
              kubernetes.io/hostname: worker-1
            containers:
            - name: web
              image: nginx:1.29
    eviction: |
      eviction_seconds = 350
  points: 8
  told: does not become ready on another node

not-scaled:
  thought: The manifest says 3, and that is enough.
  cells:
    scale: ''
    eviction: |
      eviction_seconds = 350
  points: 9
  told: not 5

tolerates-50-seconds:
  thought: The node is NotReady after 50 seconds, which leaves 50.
  cells:
    fast:
      replace:
      - |-
        unreachable
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 20
      - |-
        unreachable
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 50
    eviction: eviction_seconds = 350
  points: 8
  told: just after a heartbeat
