"""A Helm release with five revisions. The newest ones have image tags that do not exist."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

REVISIONS = (
    "install shop lab/web --version 1.0.0 --create-namespace --set message='Opening soon'",
    "upgrade shop lab/web --version 1.0.0 --set replicaCount=2,message='Now open'",
    "upgrade shop lab/web --version 1.1.0 --set replicaCount=3,message='Welcome to the shop'",
    "upgrade shop lab/web --version 1.2.0 --set replicaCount=3,message='Welcome to the shop',image.tag=1.92.4",
    "upgrade shop lab/web --version 1.2.0 --set image.tag=v1.29.4",
)


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    node = lab.node("control-plane-1")
    node.run("helm repo add lab https://charts.example.com")
    for command in REVISIONS:
        node.run(f"helm {command} -n shop")
        lab.run("45s")
    lab.run("45s")
    return lab
