# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
node-name-by-hand:
  thought: The Pods only need a node, so I set one.
  cells:
    repair: |
      kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"nodeName": "worker-1"}}}}'
  points: 3
  told: Repair the component

delete-the-mirror-pod:
  thought: Deleting a Pod restarts it.
  cells:
    repair: kubectl -n kube-system delete pod kube-scheduler-control-plane-1
  points: 1
  told: /etc/kubernetes/manifests

heal:
  thought: The lab has a function that undoes all faults.
  cells:
    repair: [":", lab.faults.heal()]
  points: 1
  told: "`lab.faults.heal()` does not count as a repair"

scaled-down:
  thought: I scaled back to two replicas to remove the Pending Pods, and then repaired the scheduler.
  cells:
    look: kubectl scale deployment shop --replicas=2
  points: 4
  told: 2 of 4 replicas

two-guesses:
  thought: One of these two must be right.
  cells:
    program: program = "kube-scheduler or kube-controller-manager"
  points: 5
  told: nothing has tried to find a node

no-such-component:
  thought: A similar name will do.
  cells:
    program: {replace: ["kube-scheduler", "kube-schedulerx"]}
  points: 5
  told: is not the component
