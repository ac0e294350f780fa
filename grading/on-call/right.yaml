# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
expose-again:
  thought: I delete the broken Service and create it again. My test Pod stays.
  cells:
    repair: |
      kubectl run test --image=busybox:1.37 -- sleep infinity
      kubectl delete service cart
      kubectl expose deployment cart --port=80

smaller-request:
  thought: With seed 5, `db` requests 100 CPUs. Any request that fits will do.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("on-call")
      lab = exercise.lab(seed=5)
    repair: kubectl set resources deployment db --requests=cpu=250m

larger-quota:
  thought: With seed 7, a quota allows five Pods. I raise it to the six that the table needs.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("on-call")
      lab = exercise.lab(seed=7)
    repair: |
      kubectl patch quota small -p '{"spec": {"hard": {"pods": "6"}}}'

http-probe:
  thought: With seed 4, the probe of `web` has the wrong port. I replace it with an HTTP probe.
  cells:
    setup: |
      %load_ext k8slab
      from k8slab.course import Exercise
      exercise = Exercise("on-call")
      lab = exercise.lab(seed=4)
    repair: |
      kubectl patch deployment web --type=json -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe", "value": {"httpGet": {"port": 80}}}]'

restart-and-recreate:
  thought: I restart `web` and re-create its Service first, which changes nothing, and then fix `cart`.
  cells:
    repair: |
      kubectl rollout restart deployment web
      kubectl delete service web cart
      kubectl expose deployment web --port=80
      kubectl expose deployment cart --port=80
