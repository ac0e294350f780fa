"""A shop with four problems that need four different tools, and an init container that fails in another namespace."""

from k8slab import Image, Lab, Program

KUBERNETES = "v1.37.2"

STARTED = [(0, "{time} INFO  checkout is starting"), ("1s", "{time} INFO  connected to the database")]
LEAKED = [
    ("9m", "{time} WARN  95 of 100 database connections are in use"),
    ("10m", "{time} FATAL no database connection is left"),
]
SEARCH = Program(ports=(9200,), body="3 results\n", files={"/etc/search/config.yaml": "port: 9200\n"})
SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: mailer}
spec:
  selector: {matchLabels: {app: mailer}}
  template:
    metadata: {labels: {app: mailer}}
    spec: {containers: [{name: mailer, image: "mailer:1.0", envFrom: [{secretRef: {name: smtp}}]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec: {containers: [{name: web, image: "nginx:1.29"}, {name: indexer, image: "indexer:1.0"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports, namespace: office}
spec:
  selector: {matchLabels: {app: reports}}
  template:
    metadata: {labels: {app: reports}}
    spec:
      initContainers: [{name: fetch, image: "busybox:1.37", command: [wget, -T, "3", -qO-, "http://templates"]}]
      containers: [{name: reports, image: "nginx:1.29"}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["mailer:1.0"] = Program()
    lab.images["checkout:1.9"] = Program(logs=STARTED)
    lab.images["checkout:2.0"] = Program(logs=STARTED + LEAKED, runs_for="10m", exit_code=1)
    lab.images["indexer:1.0"] = Program(ports=(), cpu=900, memory="300Mi")
    lab.images["search:1.0"] = Image(SEARCH, shell=False, entrypoint=("/app/search",), binaries=("search",))
    for command in (
        "create namespace office",
        "create deployment templates -n office --image=nginx:1.29",
        "create deployment checkout --image=checkout:2.0",
        "run search --image=search:1.0",
        "expose pod search --port=80 --target-port=8080",
    ):
        lab.kubectl(command, echo=False)
    lab.apply(SHOP, echo=False)
    lab.run("11m")
    return lab
