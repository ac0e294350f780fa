"""Three control plane nodes. On two of them, the static Pod manifest of etcd is broken or missing."""

from k8slab import Lab

#: Submissions name the images of this version.
KUBERNETES = "v1.36.2"

DIAGNOSIS_IS_HINT = True

FILE = "/etc/kubernetes/manifests/etcd.yaml"
FAULTS = (
    f"sed -i s#etcd/server.crt#etcd/sever.crt# {FILE}",
    f"mkdir /etc/kubernetes/old; mv {FILE} /etc/kubernetes/old/",
    f"sed -i s/etcd:3/etcd:33/ {FILE}",
)


def scenario(seed):
    lab = Lab(workers=2, control_planes=3, seed=seed)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("20s")
    for number in (1, 3):
        _ = lab.node(f"control-plane-{number}").sh(FAULTS[seed % len(FAULTS)])
    lab.run("5m")
    return lab
