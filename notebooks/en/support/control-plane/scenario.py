"""A scheduler whose file names an image that does not exist."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.node("control-plane-1").sh(f"sed -i s/{KUBERNETES}/v1.63.2/ /etc/kubernetes/manifests/kube-scheduler.yaml")
    lab.run("1m")
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=3", echo=False)
    lab.run("30s")
    return lab
