"""An application whose requests, local volume and disruption budget each prevent a scale-down."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

GALLERY = """
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gallery
spec:
  replicas: 3
  selector:
    matchLabels:
      app: gallery
  template:
    metadata:
      labels:
        app: gallery
    spec:
      containers:
      - name: gallery
        image: nginx:1.29
        resources:
          requests:
            cpu: 1200m
        volumeMounts:
        - name: cache
          mountPath: /cache
      volumes:
      - name: cache
        emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gallery
spec:
  minAvailable: 3
  selector:
    matchLabels:
      app: gallery
"""


def scenario(seed):
    lab = Lab(node_groups={"pool": {"min": 2, "size": 3, "max": 4, "cpu": "2"}}, seed=seed)
    lab.apply(GALLERY, echo=False)
    lab.install("cluster-autoscaler", echo=False)
    lab.run("20s")
    return lab
