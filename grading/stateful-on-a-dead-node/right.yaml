# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
reboot:
  thought: The node is alive. A reboot ends the old container and starts the kubelet.
  cells:
    repair: lab.node("worker-3").reboot()

fence-then-taint:
  thought: I power the node off, so that it really is dead, and then mark it out of service.
  cells:
    repair: |
      lab.fail_node("worker-3")
      kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute

dead-node-force-delete:
  thought: With seed 2 the node is off, so a forced deletion is safe. The volume is detached after six minutes.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("stateful-on-a-dead-node")
      lab = exercise.lab(seed=2)
    repair: |
      kubectl delete pod db-0 --force --grace-period=0
      lab.run("7m")

dead-node-power-on:
  thought: With seed 2 the node is off, so I switch it on.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("stateful-on-a-dead-node")
      lab = exercise.lab(seed=2)
    repair: lab.recover_node("worker-3")
