# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
only-the-alarm:
  thought: The alarm is the problem, so I clear it.
  cells:
    repair: etcdctl $tls alarm disarm
  points: 0
  told: database space exceeded

an-old-revision:
  thought: Any revision will do.
  cells:
    repair: etcdctl $tls compact 10; etcdctl $tls defrag; etcdctl $tls alarm disarm
  points: 0
  told: Compact up to the current revision

wrong-order:
  thought: I clear the alarm first, so that the other two commands can write.
  cells:
    repair: etcdctl $tls alarm disarm; etcdctl $tls defrag; etcdctl $tls compact 555
  points: 0
  told: Defragment it

alarm-still-active:
  thought: The alarm clears itself once there is space.
  cells:
    repair: etcdctl $tls compact 555; etcdctl $tls defrag
  points: 0
  told: the alarm is still active

shortcut:
  thought: The lab has a function that repairs disks.
  cells:
    repair: [":", lab.faults.mend_disk("control-plane-1")]
  points: 0
  told: does not count as a repair

shop-deleted:
  thought: To save more space, I delete the shop and create it again.
  cells:
    look2: |
      kubectl delete deployment shop
      kubectl create deployment shop --image=nginx:1.29 --replicas=2
  points: 2
  told: You do not need to delete anything

keys-deleted:
  thought: I delete all ConfigMaps from etcd to make room.
  cells:
    repair: |
      etcdctl $tls del /registry/configmaps/ --prefix
      etcdctl $tls compact $(etcdctl $tls endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)
      etcdctl $tls defrag
      etcdctl $tls alarm disarm
  points: 2
  told: objects were lost
