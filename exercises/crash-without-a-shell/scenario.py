"""A distroless application whose new release has renamed a variable and moved to another port."""

from k8slab import Image, Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

LEDGER = Program(
    ports=(7420,),
    needs_env=("LEDGER_CURRENCY",),
    needs_env_log="FATAL the environment variable LEDGER_CURRENCY is not set",
    logs=[(0, "{time} INFO  ledger 3.0 is ready")],
    pages={"/": "balance: 0 {$LEDGER_CURRENCY}\n"},
    files={"/etc/ledger/defaults.yaml": "listen: 0.0.0.0:7420\n"},
)
MANIFEST = """
apiVersion: v1
kind: ConfigMap
metadata: {name: ledger}
data: {CURRENCY: EUR}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec: {containers: [{name: ledger, image: "ledger:3.0", envFrom: [{configMapRef: {name: ledger}}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec: {selector: {app: ledger}, ports: [{port: 80, targetPort: 8080}]}
"""


def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.images["ledger:3.0"] = Image(LEDGER, shell=False, entrypoint=("/app/ledger",), binaries=("ledger",))
    lab.apply(MANIFEST, echo=False)
    lab.run("1m")
    return lab
