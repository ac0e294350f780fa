title: "Case study: a zone fails"
about: |
  A shop has six replicas and a PodDisruptionBudget. How quickly can you restore it after a zone fails?
steps:
- say: The shop is deployed while only zone `a` is available. It consists of `worker-1` and `worker-2`.
  do:
  - kubectl label node worker-1 worker-2 topology.kubernetes.io/zone=a --overwrite
  - kubectl cordon worker-3
  - kubectl create deployment shop --image=traefik/whoami:v1.11 --replicas=6
  wait: 20s
  expect:
    kubectl get deployment shop: 6/6
- say: |
    Zone `b` is added with `worker-3`, but the scheduler never moves a running Pod.

    A PodDisruptionBudget requires five ready replicas.
  do:
  - kubectl label node worker-3 topology.kubernetes.io/zone=b --overwrite
  - kubectl uncordon worker-3
  - kubectl create poddisruptionbudget shop --selector=app=shop --min-available=5
  wait: 10s
- view: walkthrough
  say: Zone `a` loses power, and no replica is ready.
  do: [fail_node worker-1, fail_node worker-2]
  wait: 1m
  expect:
    kubectl get deployment shop: 0/6
- view: board
  predict:
    question: You drain both failed nodes. None of the six Pods is ready, and their budget requires five. How many are evicted?
    choices:
    - text: All six, because they serve no requests anyway
      why: That needs another eviction policy. By default, the budget protects Pods that are not ready too.
    - text: One, as the budget allows
      why: The budget allows one eviction only while all six Pods are ready.
    - text: None
      right: true
      why: While fewer than five Pods are ready, the budget refuses every eviction of a running Pod.
  say: The budget blocks the repair.
  expect:
    kubectl drain worker-1 worker-2 --ignore-daemonsets --timeout=5s 2>&1 | grep -m 1 budget: Cannot evict pod
    kubectl get deployment shop: 0/6
- view: walkthrough
  say: With `AlwaysAllow`, the drain succeeds, and the shop runs in zone `b`.
  notes: A failed node never confirms that its Pods have stopped, so the old Pods stay Terminating.
  do:
  - >-
    kubectl patch poddisruptionbudget shop -p '{"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}'
  - kubectl drain worker-1 worker-2 --ignore-daemonsets --skip-wait-for-delete-timeout=1 2>&1 | grep drained
  wait: 5s
  expect:
    kubectl get deployment shop: 6/6
- view: board
  say: Zone `a` is back, but all replicas stay in zone `b`.
  do:
  - recover_node worker-1
  - recover_node worker-2
  - kubectl uncordon worker-1 worker-2
  wait: 40s
- say: |
    A topology spread constraint keeps three replicas in each zone.

    `worker-1` and `worker-2` share those of zone `a`.
  do:
  - >-
    kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"topologySpreadConstraints": [{"maxSkew": 1,
    "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule", "nodeTaintsPolicy": "Honor",
    "labelSelector": {"matchLabels": {"app": "shop"}}, "matchLabelKeys": ["pod-template-hash"]}]}}}}'
  wait: 30s
  expect:
    kubectl get pods --field-selector spec.nodeName=worker-3 --no-headers | wc -l: "3"
