# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
restart-the-pods:
  thought: New Pods will fix it.
  cells:
    repair: kubectl rollout restart deployment stock
  points: 0
  told: shows where they end

heal:
  thought: The lab has a function that undoes all faults.
  cells:
    repair: lab.faults.heal()
  points: 0
  told: does not count as a repair

local-traffic-only:
  thought: With seed 3, one route is missing. If each checkout uses its own node's replica, the route is not needed.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("some-requests-hang")
      lab = exercise.lab(seed=3)
    repair: |
      kubectl patch service stock -p '{"spec": {"internalTrafficPolicy": "Local"}}'
  points: 3
  told: hides the fault

avoid-the-broken-path:
  thought: With seed 3, every node can reach worker-2, so all replicas go there.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("some-requests-hang")
      lab = exercise.lab(seed=3)
    repair: |
      kubectl patch deployment stock -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-2"}}}}}'
  points: 4
  told: Fix the network instead of moving Pods
