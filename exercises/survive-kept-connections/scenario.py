"""A price service whose client stays with one Pod, because of long-lived connections and session affinity."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

PRICES = """
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prices
spec:
  replicas: 2
  selector:
    matchLabels:
      app: prices
  template:
    metadata:
      labels:
        app: prices
    spec:
      containers:
      - name: prices
        image: prices:1.0
        env:
        - name: MAX_REQUESTS
          value: "1000"
---
apiVersion: v1
kind: Service
metadata:
  name: prices
spec:
  selector:
    app: prices
  sessionAffinity: ClientIP
  ports:
  - port: 80
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["prices:1.0"] = Program(
        cpu_per_request="10ms", capacity=50, ports=(80,), max_requests_env="MAX_REQUESTS"
    )
    lab.apply(PRICES, echo=False)
    lab.run("30s")
    return lab
