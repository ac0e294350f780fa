"""A deleted namespace, and a snapshot of etcd from an hour before the deletion."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

PKI = "/etc/kubernetes/pki/etcd"
SAVE = f"etcdctl --cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key snapshot save /opt/backup.db"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create namespace shop", echo=False)
    lab.kubectl("-n shop create deployment web --image=nginx:1.29 --replicas=3", echo=False)
    lab.kubectl("-n shop create configmap prices --from-literal=apple=3", echo=False)
    lab.run("30s")
    _ = lab.node("control-plane-1").sh(SAVE, echo=False)
    lab.run("1h")
    lab.kubectl("delete namespace shop", echo=False)
    lab.run("2m")
    return lab
