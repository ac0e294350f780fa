scale:
  hint: Use `kubectl scale` with `--replicas`.
  answer: |
    kubectl scale deployment shop --replicas=7
    lab.run("20s")
    kubectl get pods
  wait: 0s
  checks:
  - get: deployment/shop .spec.replicas
    is: 7
    hint: "`shop` has {found} replicas, but needs 7."
    wrong: {"=7": "=3"}

size:
  find:
    run: kubectl get configmap cluster-autoscaler-status -n kube-system -o yaml | awk '/cloudProviderTarget/ {print $2}'
    wrong: "4"
  hint: Run `kubectl describe pod` for a Pending Pod. The Event `TriggeredScaleUp` shows the size as `OLD->NEW`.
  done: Three Pods fit on a node, so the four Pending Pods need two more nodes.
  answer: |
    kubectl get events | grep TriggeredScaleUp
    # Answer: 3

class:
  hint: Give the name, and then `--value=NUMBER`. The number must be negative, but not below the autoscaler's cutoff.
  answer: kubectl create priorityclass spare --value=-10
  wait: 0s
  checks:
  - get: priorityclass/spare
    hint: There is no PriorityClass `spare`.
  - get: priorityclass/spare .value
    has: ^-([1-9]|10)$
    hint: The value is {found}. It must be below 0 so that other Pods can preempt the placeholder, and at least -10 so that it gets a node.
    wrong: {"-10": "-100"}
  - get: priorityclass/spare .globalDefault
    lacks: "true"
    hint: As the global default, this class would give all other new Pods the same low priority.
  review:
    ask: Create the PriorityClass `spare` for placeholder Pods. Ordinary Pods must preempt them, and the Cluster Autoscaler must still add nodes for them.
    vary: {spare: name}

reserve:
  hint: Add `priorityClassName` to the Pod template's `spec`, and `resources.requests.cpu` to the container. A replica of the shop requests 500m.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: reserve
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: reserve
      template:
        metadata:
          labels:
            app: reserve
        spec:
          priorityClassName: spare
          containers:
          - name: pause
            image: registry.k8s.io/pause:3.10
            resources:
              requests:
                cpu: 1500m
  wait: 1s
  checks:
  - get: deployment/reserve
    hint: There is no Deployment `reserve`.
  - get: deployment/reserve .spec.replicas
    is: 1
    hint: "`reserve` has {found} replicas, but needs 1."
  - get: deployment/reserve .spec.template.spec.containers[*].image
    image: registry.k8s.io/pause:3.10
    hint: The Pod needs one container, with the image `registry.k8s.io/pause:3.10`.
  - get: deployment/reserve .spec.template.spec.priorityClassName
    is: spare
    hint: "The Pod template's `spec` needs `priorityClassName: spare`."
    wrong: {"      priorityClassName: spare\n": ""}
  - python: >-
      any(pod.spec.containers[0].resources and (pod.spec.containers[0].resources.requests or {}).get("cpu") == "1500m"
      for pod in observe.deployed(lab, "reserve", ready=False))
    hint: The Deployment has no Pod that requests three times 500m of CPU.
    wrong: {1500m: 500m}

moved:
  find:
    python: '[pod.spec.nodeName for pod in observe.deployed(lab, "reserve")]'
    wrong: pool-2
  hint: "`kubectl get pods -o wide` has a column `NODE`."
  answer: |
    kubectl get pods -o wide
    # Answer: pool-3

blocker:
  find:
    # The log prints the Pod's name with its namespace.
    python: >-
      [prefix + pod.metadata.name for pod in observe.pods(lab) for prefix in ("", "default/")
      if pod.spec.nodeName == "pool-2" and not pod.metadata.ownerReferences]
    any: true
    wrong: mailer
  hint: Run `kubectl logs deployment/cluster-autoscaler -n kube-system`, and look for `pool-2`.
  answer: |
    kubectl logs deployment/cluster-autoscaler -n kube-system
    # Answer: preview

release:
  hint: The first row of the table applies to the Pod `preview`.
  answer: |
    kubectl delete pod preview
    lab.run("15m")
    kubectl get nodes
  wait: 0s
  checks:
  - sent: api
    lacks: ^delete nodes
    hint: Deleting a Node object does not delete its machine. Leave that to the autoscaler.
  - python: >-
      observe.eventually(lab, lambda: not observe.find(lab, "nodes", "pool-2", None), 900)
    hint: '`pool-2` stays. Select it on the board: its tab Why gives the reason.'
    wrong: {delete pod preview: cordon pool-2}
  - python: all(observe.deployed(lab, name) for name in ("shop", "mailer", "search")) and observe.find(lab, "poddisruptionbudgets", "search")
    hint: Keep the three Deployments and the budget.

large:
  hint: Name the Deployment, and add `--requests=cpu=AMOUNT`.
  answer: |
    kubectl set resources deployment mailer --requests=cpu=3
    lab.run("20s")
    kubectl get events | grep ScaleUp
  wait: 0s
  checks:
  - get: deployment/mailer .spec.template.spec.containers[0].resources.requests.cpu
    is: 3
    hint: The container of `mailer` must request 3 CPUs.
    wrong: {cpu=3: cpu=3m}
