# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
label-all-nodes:
  thought: Every node runs Linux, so I label them all.
  cells:
    repair: kubectl label nodes --all kubernetes.io/os=linux --overwrite

remove-the-selector:
  thought: All nodes run Linux, so the DaemonSets do not need a node selector.
  cells:
    repair: |
      kubectl -n kube-system patch daemonset kube-proxy -p '{"spec": {"template": {"spec": {"nodeSelector": null}}}}'

patch-and-restart:
  thought: With seed 2 the label is missing on worker-3. I patch the node and restart the clients, to be sure.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("old-rules")
      lab = exercise.lab(seed=2)
    repair: |
      kubectl patch node worker-3 -p '{"metadata": {"labels": {"kubernetes.io/os": "linux"}}}'
      kubectl rollout restart daemonset till
      kubectl scale deployment prices --replicas=3
