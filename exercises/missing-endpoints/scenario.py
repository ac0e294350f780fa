"""A Service that was created after two controllers were turned off, one of them by mistake."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

FILE = "/etc/kubernetes/manifests/kube-controller-manager.yaml"
FLAG = "--controllers=*,-endpointslice-controller,bootstrapsigner,-ttl-after-finished-controller,tokencleaner"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.node("control-plane-1").sh(f"sed -i 's/--controllers=.*/{FLAG}/' {FILE}", echo=False)
    lab.run("1m")
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=2", echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    lab.run("30s")
    return lab
