"""An application that exits because its database password is not set."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

BILLING = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: billing}
spec:
  selector: {matchLabels: {app: billing}}
  template:
    metadata: {labels: {app: billing}}
    spec: {containers: [{name: billing, image: "billing:1.4"}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["billing:1.4"] = Program(needs_env=("DB_PASSWORD",), needs_env_log="fatal: DB_PASSWORD is not set")
    lab.apply(BILLING, echo=False)
    lab.run("1m")
    return lab
