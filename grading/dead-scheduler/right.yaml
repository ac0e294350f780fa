# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
short-name-and-copy:
  thought: The component is called "scheduler". I edit a copy of the manifest and move it back.
  cells:
    program: program = "Scheduler"
    repair: |
      cp /etc/kubernetes/manifests/kube-scheduler.yaml /root/scheduler.yaml
      sed -i s/schedular/scheduler/g /root/scheduler.yaml
      mv /root/scheduler.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
      systemctl restart kubelet

provide-the-file:
  thought: The scheduler needs a kubeconfig at that path, so I put one there. I name the component by its Pod.
  cells:
    program: program = "kube-scheduler-control-plane-1"
    repair: cp /etc/kubernetes/scheduler.conf /etc/kubernetes/schedular.conf

missing-manifest:
  thought: With seed 2 the manifest was moved away. After the repair I experiment, and undo my own fault with heal().
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("dead-scheduler")
      lab = exercise.lab(seed=2)
    repair:
    - mv /etc/kubernetes/backup/kube-scheduler.yaml /etc/kubernetes/manifests/
    - |
      lab.run("1m")
      kubectl run test --image=nginx:1.29
      lab.fail_node("worker-1")
      lab.run("10s")
      lab.faults.heal()
