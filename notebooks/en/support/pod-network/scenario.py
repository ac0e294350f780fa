"""A cluster just after `kubeadm join`: it has three applications and a NetworkPolicy, but no network plugin."""

from k8slab import Lab, plugin_manifest

KUBERNETES = "v1.37.2"

POLICY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: only-checkout
spec:
  podSelector:
    matchLabels:
      app: payments
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: checkout
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed, network="none")
    for name in ("payments", "checkout", "blog"):
        lab.kubectl(f"create deployment {name} --image=nginx:1.29", echo=False)
    lab.kubectl("expose deployment payments --port=80", echo=False)
    lab.apply(POLICY, echo=False)
    for plugin, network in (("flannel", "vxlan"), ("kindnet", "routes")):
        lab.faults.write_file("control-plane-1", f"/root/cni/{plugin}.yaml", plugin_manifest(network))
    lab.run("1m")
    return lab
