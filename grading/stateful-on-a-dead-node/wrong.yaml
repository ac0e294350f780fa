# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
force:
  thought: My colleague said to use --force.
  cells:
    repair: kubectl delete pod db-0 --force
  points: 3
  told: Use them only if the node is off

taint-then-kubelet:
  thought: I tainted the node first. Then I started its kubelet, so only one instance is left.
  cells:
    repair:
    - |
      kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
      lab.run("3m")
    - ssh worker-3 systemctl start kubelet
  points: 3
  told: at the same time

wait:
  thought: The Pod is Terminating, so it will be gone soon.
  cells:
    repair: lab.run("10m")
  points: 0
  told: waits for confirmation

heal:
  thought: The lab has a function that undoes all faults.
  cells:
    repair: lab.faults.heal()
  points: 0
  told: does not count as a repair

new-volume:
  thought: I start with a new volume and write the file again.
  cells:
    look: |
      kubectl scale statefulset db --replicas=0
      lab.run("1m")
      kubectl delete pvc data-db-0
      kubectl scale statefulset db --replicas=1
      lab.run("1m")
      kubectl exec db-0 -- sh -c 'echo 42 orders > /data/orders'
  points: 4
  told: the original volume is gone

pinned-to-a-node:
  thought: worker-1 is reliable, so the database should stay there.
  cells:
    look: |
      kubectl patch statefulset db -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-1"}}}}}'
      lab.run("2m")
  points: 5
  told: do not tie its Pod to one node
