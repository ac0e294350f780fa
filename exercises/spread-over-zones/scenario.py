"""Workers in three zones. The workers of the two small zones are busy with other Pods."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

ZONES = ("north", "north", "north", "south", "harbour")
BUSY = """
apiVersion: v1
kind: Pod
metadata: {{name: busy-{number}}}
spec:
  nodeName: worker-{number}
  containers: [{{name: busy, image: "nginx:1.29", resources: {{requests: {{cpu: 6, memory: 12Gi}}}}}}]
"""


def scenario(seed):
    lab = Lab(workers=[{"zone": zone} for zone in ZONES], seed=seed)
    for number in (4, 5):
        lab.apply(BUSY.format(number=number), echo=False)
    lab.run("10s")
    return lab
