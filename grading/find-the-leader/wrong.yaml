# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
first-node:
  thought: The first control plane node is the leader.
  cells:
    etcd: etcd = "control-plane-1"
  points: 2
  told: is the node that is down

one-leader-for-everything:
  thought: The node of the etcd leader also runs the active scheduler.
  cells:
    scheduler: scheduler = etcd
  points: 2
  told: their own election

two-of-five:
  thought: Five members tolerate two failures.
  cells:
    may_die: may_die = 2
  points: 2
  told: already down

no-such-etcd-node:
  thought: A similar name will do.
  cells:
    etcd: {replace: ["plane-3", "plane-3x"]}
  points: 2
  told: is not the name of a control plane node

no-such-scheduler-node:
  thought: A similar name will do.
  cells:
    scheduler: {replace: ["plane-5", "plane-5x"]}
  points: 2
  told: is not the name of a control plane node
