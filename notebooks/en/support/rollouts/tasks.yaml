bounds:
  hint: 'Use the values in the YAML example above: one extra Pod may exist, and none may be unavailable. Numbers need no quotes.'
  given: |
    kubectl set image deployment shop shop=shop:1.0
  answer: |
    kubectl patch deployment shop \
      -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
    lab.run("30s")
  checks:
  - get: deployment/shop .spec.strategy.rollingUpdate.maxUnavailable
    has: ^0%?$
    hint: '`maxUnavailable` is {found}. It counts the Pods that may be missing, so it must be 0.'
    causes:
    - cell: source
      has: '"\d+"'
      hint: Write the number without quotes.
    - cell: source
      has: 'Surge": *0,"maxUnavailable": *0'
      hint: The two bounds cannot both be 0.
    wrong:
      '"maxUnavailable":0': '"maxUnavailable":4'
  - get: deployment/shop .spec.strategy.rollingUpdate.maxSurge
    has: ^(1|25%)$
    hint: '`maxSurge` is {found}. It counts only the extra Pods, so use 1.'
    wrong:
      '"maxSurge":1': '"maxSurge":5'
  - get: deployment/shop .spec.template.spec.containers[0].image
    is: shop:1.0
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

undo:
  hint: Use `kubectl rollout undo` with `--to-revision=NUMBER`. In the history, find the last revision before the new home page.
  answer: |
    kubectl rollout undo deployment shop --to-revision=5
    lab.run("1m")
    kubectl rollout history deployment shop
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].image
    is: shop:1.2
    hint: '`shop` runs {found}, but revision 5 has `shop:1.2`.'
    causes:
    - cell: source
      has: revision[= ]\S*\d\.\d
      hint: Pass the number from the `REVISION` column, not the image's version.
    wrong:
      =5: =1.2

canary:
  hint: Use the table's row for `shop-canary`. The selector and the Pod template need the same two labels.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop-canary
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: shop
          track: canary
      template:
        metadata:
          labels:
            app: shop
            track: canary
        spec:
          containers:
          - name: shop
            image: shop:2.0
            readinessProbe:
              httpGet:
                path: /healthz
                port: 80
              initialDelaySeconds: 5
  checks:
  - get: deployment/shop-canary
    hint: '`deployment/shop-canary` does not exist.'
    causes:
    - cell: output
      has: does not match
      hint: The selector and the template must have the same labels.
  - get: deployment/shop-canary .spec.template.metadata.labels.app
    is: shop
    hint: 'The canary''s Pods need `app: shop`, or the Service ignores them.'
    wrong:
      ? |
        app: shop
      : |
        app: shop-canary
  - get: deployment/shop-canary .spec.template.metadata.labels.track
    is: canary
    hint: 'Use `track: canary`, so that the two Deployments select different Pods.'
    wrong:
      'track: canary': 'track: stable'

no-canary:
  hint: Use `kubectl delete KIND NAME` on the canary's Deployment. If you delete only its Pod, the Pod is replaced.
  answer: |
    kubectl delete deployment shop-canary
    lab.run("30s")
  checks:
  - get: deployments
    lacks: shop-canary
    hint: The Deployment `shop-canary` still exists.
    causes:
    - sent: api
      has: '^delete pods '
      hint: If you delete only its Pod, it creates another.
    wrong: kubectl delete pods -l track=canary
  - get: deployment/shop
    hint: Keep the Deployment `shop`.
  - python: not observe.pods(lab, "track=canary")
    hint: The canary's Pod still runs. Delete it together with its Deployment.
  - get: service/shop
    hint: Keep the Service `shop`.

pin:
  hint: The table in the canary section lists the labels of the Deployment `shop`. Write the second one as `KEY=VALUE`.
  answer: kubectl set selector service shop app=shop,track=stable
  checks:
  - get: service/shop .spec.selector.track
    is: stable
    hint: The old Pods have the label `track=stable`.
    causes:
    - cell: source
      has: (?i)blue
      hint: '"Blue" is only a name for their role.'
    wrong:
      stable: blue
  - get: service/shop .spec.selector.app
    is: shop
    hint: Keep `app=shop` in the selector.
  - python: observe.sent_to(lab, "shop") == {pod.metadata.name for pod in observe.deployed(lab, "shop")}
    hint: The Service must select exactly the Pods of `shop`.

switch:
  hint: Adapt your `kubectl set selector` command. The manifest of `shop-green` shows which `track` the new Pods have.
  given: |
    load = lab.traffic("svc/shop", rps=100)
    lab.run("5s")
  answer: |
    kubectl set selector service shop app=shop,track=green
    lab.run("5s")
    kubectl exec deployment/shop-green -- curl -s http://shop
    load.stop()
  checks:
  - python: observe.sent_to(lab, "shop") == {pod.metadata.name for pod in observe.deployed(lab, "shop-green")} != set()
    hint: The Service must select exactly the Pods of `shop-green`.
    causes:
    - get: service/shop .spec.selector.track
      lacks: ^green$
      hint: The Service selects the track {found}. Use `kubectl set selector` with `track=green`.
    - get: service/shop .spec.selector.app
      lacks: ^(shop)?$
      hint: The green Pods have the label `app=shop`.
    wrong:
      ',track=green': ''
  - python: len(observe.deployed(lab, "shop")) >= 4
    hint: Keep the old Pods running, so that you can switch back.
  review:
    ask: Switch the Service `shop` to the Pods of `shop-green`, which have the labels `app=shop` and `track=green`.
    setup:
    - lab = lesson.lab()
    - kubectl set selector service shop app=shop,track=stable
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop-green
      spec:
        replicas: 4
        selector:
          matchLabels:
            app: shop
            track: green
        template:
          metadata:
            labels:
              app: shop
              track: green
          spec:
            containers:
            - name: shop
              image: shop:2.1
              readinessProbe:
                httpGet:
                  path: /healthz
                  port: 80
                initialDelaySeconds: 5
    answer: kubectl set selector service shop app=shop,track=green
    vary:
      green:
      - green
      - next
      - new

defaults:
  hint: '`kubectl describe deployment shop` has a line `RollingUpdateStrategy`.'
  answer: |
    kubectl describe deployment shop | grep Strategy
    # Answer: 25%
  find:
    python: '[(value := lab.get("deployment/shop").spec.strategy.rollingUpdate.maxUnavailable), value.rstrip("%")]'
    any: true
    wrong: 50%

typo:
  hint: Use `kubectl set image deployment NAME CONTAINER=IMAGE`. The container is named `shop` too.
  answer: |
    kubectl set image deployment shop shop=shop:typo
    lab.run("2m")
    kubectl get pods
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.containers[*].image
    image: shop:typo
    hint: '`shop` has the image `{found}`, but needs `shop:typo`.'
    wrong: {shop=: ''}

recreate:
  hint: 'Patch `spec.strategy`: set its `type`, and remove `rollingUpdate` in the same patch.'
  answer: |
    kubectl patch deployment shop \
      -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
    load = lab.traffic("svc/shop", rps=100)
    kubectl set image deployment shop shop=shop:1.2
    kubectl annotate deployment shop kubernetes.io/change-cause="1.2: new data format"
    lab.run("1m")
    load.stop()
  wait: 0s
  checks:
  - get: deployment/shop .spec.strategy.type
    is: Recreate
    hint: The strategy is still `{found}`. Change `type` and remove `rollingUpdate` in one step.
    wrong: {',"rollingUpdate":null': ''}
  - get: deployment/shop .spec.template.spec.containers[0].image
    is: shop:1.2
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

history:
  hint: Run `kubectl rollout history deployment shop`. Then add `--revision=NUMBER` for each revision without a change cause.
  answer: |
    kubectl rollout history deployment shop
    kubectl rollout history deployment shop --revision=3 | grep Image
    # Answer: 3
  find:
    python: '[one.metadata.annotations["deployment.kubernetes.io/revision"] for one in lab.list("replicasets") if one.spec.template.spec.containers[0].image == "shop:1.0"]'
    any: true
    wrong: 1
  review:
    ask: Which revision of the Deployment `shop` has the image `shop:1.0`?
    setup: |
      lab = lesson.lab()
      kubectl set image deployment shop shop=shop:1.1
      lab.run("2s")
      kubectl rollout undo deployment shop
      lab.run("2s")
      kubectl set image deployment shop shop=shop:1.2

green:
  hint: Change `replicas`, and the labels in both the selector and the template. Then add a `readinessProbe` like the canary's.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop-green
    spec:
      replicas: 4
      selector:
        matchLabels:
          app: shop
          track: green
      template:
        metadata:
          labels:
            app: shop
            track: green
        spec:
          containers:
          - name: shop
            image: shop:2.1
            readinessProbe:
              httpGet:
                path: /healthz
                port: 80
              initialDelaySeconds: 5
  wait: 30s
  checks:
  - get: deployment/shop-green .spec.template.spec.containers[*].image
    image: shop:2.1
    hint: There is no Deployment `shop-green` with the image `shop:2.1`.
  - get: deployment/shop-green {.spec.template.metadata.labels.app} {.spec.template.metadata.labels.track} {.spec.selector}
    has: ^shop green .*"track"
    hint: 'The template and the selector need the labels `app: shop` and `track: green`.'
    wrong: {'app: shop': 'app: shop-green'}
  - get: deployment/shop-green ..readinessProbe.httpGet.path
    is: /healthz
    hint: The container needs a readiness probe that requests `/healthz`.
  - python: len(observe.deployed(lab, "shop-green"))
    is: 4
    hint: After 30 seconds, {found} of 4 replicas are ready. Check `replicas`, and the probe's port and delay.

test-green:
  hint: Inside a green Pod, the application answers at `localhost`.
  given: |
    lab.run("30s")
  answer: |
    kubectl exec deployment/shop-green -- curl -s localhost
    kubectl exec deployment/shop-green -- curl -s http://shop
  wait: 0s
  checks:
  - cell: output
    has: (?i)(shop|version) 2\.1
    hint: The output has no page from version 2.1.
    wrong: {localhost: shop}
  - get: service/shop .spec.selector.track
    is: stable
    hint: Leave the Service's selector as it is until you have tested green.
