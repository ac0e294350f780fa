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

unstuck:
  hint: 'The text above names the setting that lets an old Pod go first. Write it in JSON, as `"FIELD": NUMBER`.'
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

limit-range:
  hint: A request cannot be higher than its limit, and `default` is the limit. Keep the numbers, and change which field they are under.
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
  - get: limitrange/defaults -n team {.spec.limits[0].defaultRequest.cpu} {.spec.limits[0].defaultRequest.memory} {.spec.limits[0].default.cpu} {.spec.limits[0].default.memory}
    is: 300m 64Mi 500m 128Mi
    hint: '`defaultRequest` needs 300m and 64Mi, and `default` needs 500m and 128Mi.'
    causes:
    - cell: output
      has: greater than
      hint: A request cannot exceed its limit.
    wrong:
      64Mi: 256Mi
