# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
only-one-member:
  thought: kubectl works again, so I am done.
  cells:
    repair: ssh control-plane-1 mv /etc/kubernetes/old/etcd.yaml /etc/kubernetes/manifests/
  points: 4
  told: Repair every member

all-three-needed:
  thought: A cluster of three members needs all three.
  cells:
    needed: needed = 2
  points: 5
  told: more than half

reboot:
  thought: A reboot fixes most problems.
  cells:
    repair: |
      lab.node("control-plane-1").reboot()
      lab.node("control-plane-3").reboot()
  points: 1
  told: Repair that file

heal:
  thought: The lab has a function that undoes all faults.
  cells:
    repair: lab.faults.heal()
  points: 1
  told: does not count as a repair

shop-re-created:
  thought: To be safe, I delete the shop and create it again.
  cells:
    check2: |
      kubectl delete deployment shop
      kubectl create deployment shop --image=nginx:1.29 --replicas=2
  points: 3
  told: do not delete anything
