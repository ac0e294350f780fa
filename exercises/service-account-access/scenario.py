"""Two applications that share a default ServiceAccount with the role cluster-admin."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

COMMANDS = (
    "create namespace shop",
    "-n shop create configmap prices --from-literal=tea=3",
    "-n shop create secret generic bank --from-literal=password=tomato",
    "-n shop create deployment reporter --image=alpine/k8s:1.34.1 -- sleep infinity",
    "-n shop create deployment web --image=nginx:1.29",
    "create clusterrolebinding quick-fix --clusterrole=cluster-admin --serviceaccount=shop:default",
)


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for command in COMMANDS:
        lab.kubectl(command, echo=False)
    lab.run("40s")
    return lab
