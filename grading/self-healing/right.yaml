# Right solutions that differ from the reference. Each must get all points.
from-the-defaults:
  thought: 50 s until NotReady plus 300 s. A power cut only causes the unreachable taint.
  cells:
    eviction: |
      eviction_seconds = 50 + 300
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
              tolerationSeconds: 0
            containers:
            - name: web
              image: nginx:1.29
    scale: |
      kubectl patch deployment web -p '{"spec": {"replicas": 5}}'
    look: ''

python-strings:
  thought: The manifests are strings, with a Service and a readiness probe.
  cells:
    manifest: |
      manifest = """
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
            containers:
            - name: web
              image: nginx:1.29
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 5
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
        - port: 80
      """
      lab.apply(manifest)
    fast: |
      fast_manifest = """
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
              tolerationSeconds: 40
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 40
            containers:
            - name: web
              image: nginx:1.29
      """

node-stays-down:
  thought: The failed node is never repaired, and one toleration covers all taints.
  cells:
    eviction: |
      lab.run("30s")
      lab.fail_node("worker-1")
      lab.run("7m")
      eviction_seconds = 345.5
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
            - operator: Exists
              effect: NoExecute
              tolerationSeconds: 30
            containers:
            - name: web
              image: nginx:1.29

near-the-limit:
  thought: The node gets its taint after at most a minute.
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
                tolerationSeconds: 40
    eviction: eviction_seconds = 350
