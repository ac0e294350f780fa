zones:
  hint: The flag `-L KEY`, with a capital letter, adds a column that shows the value of a label.
  answer: kubectl get nodes -L topology.kubernetes.io/zone
  done: "`worker-1` and `worker-2`, which run all six Pods, are both in zone `a`."
  checks:
  - sent: api
    has: '^(get|list) nodes '
    hint: The cell did not list any nodes.
    causes:
    - cell: source
      has: ' -l\b'
      hint: The option `-L LABEL` adds a column. The lower-case `-l` only selects nodes.
    wrong: kubectl get pods
  - python: all(any({node.metadata.name, node.metadata.labels["topology.kubernetes.io/zone"]} <= set(line.split()) for line in attempt.output.splitlines()) for node in lab.list("nodes") if "worker" in node.metadata.name)
    hint: No column shows the zone of each worker.
    causes:
    - cell: source
      has: ' -l\b'
      hint: The option `-L LABEL` adds a column. The lower-case `-l` only selects nodes.
    - cell: source
      has: (-L|--label-columns)[ =]+(?!\S*topology\.kubernetes\.io/zone\b)
      hint: Use the label's full name, `topology.kubernetes.io/zone`.
    - cell: source
      lacks: -L|columns
      hint: The option `-L LABEL` adds a column.
    wrong:
      topology.kubernetes.io/zone: zone

allow:
  hint: The Pods on the failed nodes are not ready. Which of the two policies above lets you evict such Pods at any time?
  answer: |
    kubectl patch poddisruptionbudget shop \
      -p '{"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}'
    kubectl drain -l topology.kubernetes.io/zone=a --ignore-daemonsets \
      --timeout=40s --skip-wait-for-delete-timeout=1 2>&1 | tail -1
    kubectl get deployment shop
  wait: 0s
  checks:
  - get: poddisruptionbudget/shop .spec.unhealthyPodEvictionPolicy
    is: AlwaysAllow
    hint: The budget still protects Pods that are not ready. The text above names the other policy.
    wrong: {AlwaysAllow: IfHealthyBudget}
  review:
    ask: Change the PodDisruptionBudget `shop`, so that a drain can always evict Pods that are not ready.
    setup: kubectl create poddisruptionbudget shop --selector=app=shop --min-available=2
    answer: |
      kubectl patch poddisruptionbudget shop \
        -p '{"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}'
    vary: {shop: name}

spread:
  hint: '`topologyKey` is the key of a node label. Use the one that showed each node''s zone in the first task.'
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 6
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - name: shop
            image: traefik/whoami:v1.11
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels:
                app: shop
            matchLabelKeys: [pod-template-hash]
            nodeTaintsPolicy: Honor
  wait: 30s
  checks:
  - get: deployment/shop .spec.template.spec.topologySpreadConstraints[*].topologyKey
    has: (^| )topology\.kubernetes\.io/zone( |$)
    hint: '`topologyKey` is the node label whose values the Pods are spread over. Use the label for zones.'
    wrong:
      topology.kubernetes.io/zone: kubernetes.io/hostname
  - python: sorted(observe.spread(lab, observe.deployed(lab, "shop")).values())
    is: "[2, 2, 2]"
    hint: The zones have {found} ready replicas, but each needs two. Change only the blank.
    wrong: {"replicas: 6": "replicas: 4"}

recover:
  hint: The Pods on the failed nodes must be evicted, and the budget blocks that again. Repeat both steps of your earlier repair.
  answer: |
    kubectl patch poddisruptionbudget shop \
      -p '{"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}'
    kubectl drain -l topology.kubernetes.io/zone=a --ignore-daemonsets \
      --timeout=40s --skip-wait-for-delete-timeout=1 2>&1 | tail -1
    lab.run("15s")
    kubectl get deployment shop
  wait: 20s
  checks:
  - get: deployment/shop .spec.replicas
    is: 6
    hint: Keep the desired number of replicas at six.
    wrong: kubectl scale deployment shop --replicas=8
  - python: sum(pod.spec.nodeName in ("worker-3", "worker-4") for pod in observe.deployed(lab, "shop"))
    is: 6
    hint: '{found} of 6 replicas are ready outside zone `a`. The Pods on the failed nodes are replaced only when they are evicted or deleted.'
    wrong: kubectl cordon worker-1 worker-2
  - get: poddisruptionbudget/shop
    hint: Keep the budget, which protects the shop during maintenance.
  - python: lab.now - spread_out < 360
    or:
      sent: api
      has: ^(create|update|patch|delete)
    hint: Kubernetes replaced the Pods by itself, after five minutes. Use a command that does it sooner.

which-nodes:
  hint: '`kubectl get pods -o wide` has a column `NODE`. Name each of those nodes.'
  answer: |
    kubectl get pods -o wide
    # Answer: worker-1, worker-2
  find:
    get: pods -l app=shop .items[*].spec.nodeName
    wrong: worker-3
  review:
    ask: On which nodes do the Pods of the Deployment `shop` run?
    setup: lab = lesson.lab()

blocked:
  hint: '`-l KEY=VALUE` selects nodes in the same way as Pods.'
  answer: |
    kubectl drain -l topology.kubernetes.io/zone=a --ignore-daemonsets \
      --timeout=5s 2>&1 | grep -m 1 budget
    kubectl get poddisruptionbudgets
  wait: 0s
  checks:
  - get: nodes --field-selector spec.unschedulable=true .items[*].metadata.name
    is: worker-1 worker-2
    hint: 'The drain must select `worker-1` and `worker-2`, which have the label `topology.kubernetes.io/zone=a`. It cordoned: {found}.'
    wrong: {topology.kubernetes.io/: ''}

failure-taint:
  hint: Run `kubectl describe node worker-1`. Under `Taints`, the key is the part before the colon.
  answer: |
    kubectl describe node worker-1 | grep -A 1 Taints
    # Answer: node.kubernetes.io/unreachable
  find:
    get: node/worker-1 .spec.taints[*].key
    wrong: node.kubernetes.io/not-ready

zone-returns:
  hint: A drain cordons its nodes, and `kubectl uncordon` reverses that.
  given: |
    lab.recover_node("worker-1")
    lab.recover_node("worker-2")
  answer: |
    kubectl uncordon -l topology.kubernetes.io/zone=a
    lab.run("1m")
    kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName
  wait: 30s
  checks:
  - get: nodes --field-selector spec.unschedulable=true .items[*].metadata.name
    is: ''
    hint: 'These nodes are still cordoned: {found}.'
    wrong: {-l topology.kubernetes.io/zone=a: worker-1}
  - get: nodes worker-1 worker-2 {.items[*].status.conditions[?(@.type=="Ready")].status}
    is: True True
    hint: Keep the lines that restore the power.
