"""A cache that is configured to use more memory than its container's limit."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

CACHE = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers:
      - name: cache
        image: polinux/stress
        env: [{name: CACHE, value: 250M}]
        command: [sh, -c, 'sleep 60; exec stress --vm 1 --vm-bytes $CACHE --vm-hang 1']
        resources: {limits: {memory: 200Mi}}
"""


def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.apply(CACHE, echo=False)
    lab.run("4m")
    return lab
