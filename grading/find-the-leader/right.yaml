# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
computed:
  thought: I read all three answers from the lab with Python.
  cells:
    etcd: etcd = lab.etcd.leader
    scheduler: scheduler = lab.get("lease/kube-scheduler", namespace="kube-system").spec.holderIdentity.partition("_")[0]
    may_die: may_die = 4 - (5 // 2 + 1)

pasted:
  thought: I paste the name of the etcd Pod and the whole holder of the Lease, and put the number in quotes.
  cells:
    etcd: etcd = "etcd-control-plane-3 "
    scheduler: scheduler = lab.get("lease/kube-scheduler", namespace="kube-system").spec.holderIdentity
    may_die: may_die = "1"

tried-on-the-lab:
  thought: I answer the first two questions, and then find the third answer by failing nodes on the lab itself.
  cells:
    may_die: |
      lab.fail_node("control-plane-3")
      lab.run("1m")
      kubectl create configmap still-works
      lab.fail_node("control-plane-5")
      lab.run("1m")
      may_die = 1
