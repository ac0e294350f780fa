labels:
  hint: Use `kubectl label KIND NAME KEY=VALUE` for each node.
  answer: |
    kubectl label node worker-1 disk=ssd
    kubectl label node worker-2 disk=nvme
    kubectl get nodes -L disk
  wait: 0s
  checks:
  - get: nodes -l disk {range .items[*]}{.metadata.name}={.metadata.labels.disk} {end}
    is: worker-1=ssd worker-2=nvme
    hint: 'Only `worker-1` (`ssd`) and `worker-2` (`nvme`) need the label `disk`. Found: {found}.'
    wrong:
      =nvme: =ssd

db:
  hint: The cell above set labels as `KEY=VALUE`. `key` is the part before the `=`. Separate the two values with a comma.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
          - name: db
            image: redis:8.2
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions:
                  - key: disk
                    operator: In
                    values: ["ssd", "nvme"]
  checks:
  - get: deployment/db
    hint: '`deployment/db` does not exist.'
    causes:
    - cell: source
      has: ssd nvme|nvme ssd
      hint: Put a comma between the values.
  - get: deployment/db ..matchExpressions[*].key
    is: disk
    hint: '`key` is `{found}`, but must be the name of the label, `disk`.'
    wrong:
      'key: disk': 'key: ssd'
  - get: deployment/db ..matchExpressions[*].values[*]
    has: ^(ssd nvme|nvme ssd)$
    hint: '`values` needs exactly two items, `ssd` and `nvme`.'
    wrong:
      '"ssd", "nvme"': '"ssd"'
  - get: pods -l app=db .items[*].spec.nodeName
    has: ^worker-[12] worker-[12]$
    hint: The Pods run on {found}, but only `worker-1` and `worker-2` have fast disks.

restart:
  hint: The form is `kubectl rollout restart KIND NAME`. Name the Deployment, not its Pods.
  answer: |
    kubectl rollout restart deployment db
    lab.run("30s")
    kubectl get pods -l app=db -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName
  checks:
  - get: pods -l app=db .items[*].spec.nodeName
    is: worker-2 worker-2
    hint: The Pods run on {found}.
    causes:
    - cell: source
      lacks: deploy\S*[ /]db\b
      hint: 'Name the kind and the object: `deployment db`.'
    wrong:
      deployment db: db
  - get: nodes .items[*].spec.unschedulable
    lacks: 'true'
    hint: A node is cordoned. Leave all workers in service.

stuck:
  hint: '`kubectl set image` takes `CONTAINER=IMAGE`. The manifest above has the container''s name.'
  given: |
    kubectl scale deployment web --replicas=3
    lab.run("5s")
  answer: |
    kubectl set image deployment web web=nginx:1.28
    lab.run("2m")
    kubectl get pods -l app=web
  wait: 0s
  checks:
  - get: deployment/web .spec.template.spec.containers[0].image
    image: nginx:1.28
    hint: The Deployment has the image `{found}`, but needs `nginx:1.28`.
    wrong:
      web=: nginx=
  - get: deployment/web .spec.replicas
    is: 3
    hint: Also scale `web` to three replicas.

may-stop:
  find:
    python: '[int(value[:-1]) * 3 // 100 if isinstance(value, str) else value for value in [lab.get("deployment/web").spec.strategy.rollingUpdate.maxUnavailable]]'
    wrong: '1'
  hint: '`kubectl describe deployment web` shows `max unavailable`. Convert that to a number of Pods.'
  answer: |
    kubectl describe deployment web | grep RollingUpdateStrategy
    # Answer: 0

unstuck:
  hint: Use `kubectl patch` or `kubectl edit`. The setting is under `spec.strategy.rollingUpdate`.
  answer: |
    kubectl patch deployment web \
      -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}}'
    lab.run("2m")
    kubectl rollout status deployment web
  wait: 1m
  checks:
  - get: deployment/web .status.conditions[*].reason
    has: NewReplicaSetAvailable
    hint: The update is still stuck.
    causes:
    - cell: source
      has: \{ *max
      hint: Put the field's name in quotes.
    - cell: source
      has: maxSurge
      hint: 'More new Pods do not help: an old Pod has to leave first.'
    wrong:
      maxUnavailable: maxSurge
  review:
    ask: The update of `web` is stuck, because its Pods must avoid each other and every worker has one. Unblock it.
    setup:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - name: web
              image: nginx:1.29
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app: web
    - |
      lab.run("30s")
      kubectl set image deployment web web=nginx:1.28
    answer: |
      kubectl patch deployment web \
        -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}}'
    vary:
      web: name

quota:
  hint: The quota needs `metadata.namespace`, and two entries under `spec.hard`.
  answer: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: team
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: budget
      namespace: team
    spec:
      hard:
        requests.cpu: "1"
        pods: "10"
  wait: 0s
  checks:
  - get: quota/budget -n team
    hint: The namespace `team` has no ResourceQuota `budget`.
    wrong:
      ? |2
          namespace: team
      : ''
  - get: quota/budget -n team .spec.hard
    has: ^\{("cpu":"1","pods":"10"|"pods":"10","requests\.cpu":"1")\}$
    hint: The quota must limit only `pods` to 10 and `requests.cpu` to 1, but has {found}.

limit-range:
  hint: '`spec.limits` is a list with one item. It has `type`, `defaultRequest`, `default` (the limits) and `max`.'
  answer: |
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: defaults
      namespace: team
    spec:
      limits:
      - type: Container
        defaultRequest:
          cpu: 300m
          memory: 64Mi
        default:
          cpu: 500m
          memory: 128Mi
        max:
          cpu: 800m
  checks:
  - get: limitrange/defaults -n team
    hint: The namespace `team` has no LimitRange `defaults`.
    wrong:
      64Mi: 256Mi
    causes:
    - cell: output
      has: greater than
      hint: A request cannot exceed its limit.
  - get: limitrange/defaults -n team {.spec.limits[0].defaultRequest.cpu} {.spec.limits[0].defaultRequest.memory} {.spec.limits[0].default.cpu} {.spec.limits[0].default.memory}
    is: 300m 64Mi 500m 128Mi
    hint: '`defaultRequest` needs 300m and 64Mi, and `default` needs 500m and 128Mi.'
  - get: limitrange/defaults -n team .spec.limits[0].max.cpu
    is: 800m
    hint: '`max` must limit `cpu` to 800m.'
  wait: 0s

why-missing:
  find:
    get: deployment/api -n team .status.conditions[*].message
    choices:
      pods: 'limited: \S*pods'
      cpu: 'limited: \S*cpu'
      nodes: nodes are available
    wrong: nodes
  hint: A missing Pod has no events. Find those of its ReplicaSet in `kubectl get events -n team`.
  answer: |
    kubectl get events -n team | grep FailedCreate | tail -1
    kubectl describe quota -n team
    # Answer: cpu
  review:
    ask: 'Replicas of `api` in the namespace `team` are missing. What has run out: `pods`, `cpu` or `nodes`?'
    setup: |
      kubectl create namespace team
      kubectl create quota budget -n team --hard=pods=10,requests.cpu=1
      kubectl create deployment api -n team --image=nginx:1.29 --replicas=0
      kubectl set resources deployment api -n team --requests=cpu=400m
      lab.run("5s")
      kubectl scale deployment api -n team --replicas=4
      lab.run("10s")
    vary:
      team: name
