# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
one-at-a-time:
  thought: I repair one member, wait for the quorum, and then repair the other from Python.
  cells:
    repair: |
      for name in ("control-plane-3", "control-plane-1"):
          lab.node(name).sh("mv /etc/kubernetes/old/etcd.yaml /root/; cp /root/etcd.yaml /etc/kubernetes/manifests/")
          lab.run("1m")

fix-the-typo:
  thought: With seed 3, the path of etcd's certificate has a typo. I do not wait after the repair.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("no-majority")
      lab = exercise.lab(seed=3)
    repair: |
      ssh control-plane-1 sed -i s/sever/server/ /etc/kubernetes/manifests/etcd.yaml
      ssh control-plane-3 sed -i s/sever/server/ /etc/kubernetes/manifests/etcd.yaml
    look2: ""

fix-the-image:
  thought: With seed 2 the image tag is wrong. I fix it and restart the kubelets.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("no-majority")
      lab = exercise.lab(seed=2)
    repair: |
      for node in control-plane-1 control-plane-3; do
        ssh $node "sed -i s/etcd:33/etcd:3/ /etc/kubernetes/manifests/etcd.yaml; systemctl restart kubelet"
      done
