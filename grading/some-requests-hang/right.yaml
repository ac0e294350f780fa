# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
open-on-all-nodes:
  thought: Every node needs the VXLAN port, so I open it everywhere.
  cells:
    repair: |
      for node in ("control-plane-1", "worker-1", "worker-2", "worker-3"):
          lab.faults.open_port(node, "8472")

delete-the-policy:
  thought: With seed 2 a NetworkPolicy admits only some Pod addresses. The task does not ask to keep it.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("some-requests-hang")
      lab = exercise.lab(seed=2)
    repair: kubectl delete networkpolicy stock

policy-by-label:
  thought: With seed 2, I keep the NetworkPolicy and admit the clients by their label.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("some-requests-hang")
      lab = exercise.lab(seed=2)
    repair:
    - ""
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: stock}
      spec:
        podSelector: {matchLabels: {app: stock}}
        ingress: [{from: [{podSelector: {matchLabels: {app: till}}}], ports: [{port: 80}]}]

restore-the-route:
  thought: With seed 3, worker-3 has no route to the Pods of worker-1.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("some-requests-hang")
      lab = exercise.lab(seed=3)
    repair: lab.faults.restore_route("worker-3", "worker-1")
