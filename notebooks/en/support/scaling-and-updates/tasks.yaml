scale:
  hint: Divide the load by the 100 requests per second that one replica can handle. Then add a spare replica.
  answer: |
    kubectl scale deployment shop --replicas=3
    lab.run("30s")
    lab.traffic("svc/shop", rps=200, duration="10s")
  wait: 0s
  checks:
  - get: deployment/shop .spec.replicas
    is: 3
    hint: '`shop` has {found} replicas. Each handles 100 of the 200 requests per second, and you need one spare.'
    wrong:
      =3: =2

probe:
  hint: Copy the first four lines of the example, and change the path and the port. Line up `readinessProbe` with `resources`.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 3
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
            image: shop:1.2
            resources:
              requests:
                cpu: 250m
            readinessProbe:
              httpGet:
                path: /
                port: 80
              periodSeconds: 1
  wait: 90s
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].readinessProbe.httpGet
    hint: The container has no HTTP readiness probe. Nest `path` and `port` under `httpGet`, and `httpGet` under `readinessProbe`.
    wrong:
      readinessProbe: livenessProbe
  - get: deployment/shop ..readinessProbe.httpGet.path
    is: /
    hint: The probe requests `{found}`, but must request `/`.
  - python: observe.rolled_out(lab, "shop")
    hint: The new Pods do not become ready.
    causes:
    - get: deployment/shop ..readinessProbe.httpGet.port
      lacks: ^80$
      hint: Check the probe's port.
    wrong:
      'port: 80': 'port: 8080'
  - get: deployment/shop ..readinessProbe.periodSeconds
    is: 1
    hint: 'Keep `periodSeconds: 1` in the readiness probe.'

undo:
  hint: Replace `NAME` with the Deployment's name, as in the command above. Without a flag, `undo` goes back one revision.
  given: |
    kubectl rollout history deployment shop
  answer: |
    kubectl rollout undo deployment shop
    lab.run("10s")
    kubectl get pods
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].image
    is: shop:1.3
    hint: The image is `{found}`, but the last working one was `shop:1.3`.
    causes:
    - cell: source
      lacks: undo.* deploy\S*[ /]shop
      hint: Give `undo` the Deployment's kind and name.
    wrong:
      undo deployment shop: undo shop
  review:
    ask: The latest update of the Deployment `shop` is stuck. Return to the previous revision.
    setup:
    - lab = lesson.lab()
    - |
      kubectl set image deployment shop shop=shop:1.3
      lab.run("30s")
      kubectl set image deployment shop shop=shop:2.1
    answer: kubectl rollout undo deployment shop
    vary:
      '1.3':
      - '1.1'
      - '1.2'
      - '1.3'

window:
  hint: 'Each level of the YAML example becomes `{"FIELD": ...}` in JSON. Two levels are missing, and the number has no quotes.'
  answer: |
    kubectl patch hpa shop -p '{"spec": {"behavior": {"scaleDown": {"stabilizationWindowSeconds": 60}}}}'
    lab.run("1m")
    kubectl get hpa shop
  wait: 0s
  checks:
  - get: hpa/shop .spec.behavior.scaleDown.stabilizationWindowSeconds
    is: 60
    hint: The window for scaling down is not 60 seconds. Nest `stabilizationWindowSeconds` under `scaleDown`, with a number that has no unit.
    wrong:
      scaleDown: scaleUp
  - get: hpa/shop .spec.behavior.scaleUp.stabilizationWindowSeconds
    lacks: '[1-9]'
    hint: The HPA now waits before it scales up too. Change only `scaleDown`.
  review:
    ask: Set the stabilization window of the HPA `shop` for scaling down to 60 seconds.
    setup:
    - lab = lesson.lab()
    - kubectl autoscale deployment shop --min=3 --max=10 --cpu=50%
    vary: {60: [30, 90, 120]}

budget:
  hint: Choose any name. The selector is the label in the shop's Pod template above. How many Pods may be unavailable at once?
  answer: |
    kubectl create poddisruptionbudget shop --selector=app=shop --max-unavailable=1
    lab.run("5s")
    kubectl get poddisruptionbudgets
  wait: 5s
  checks:
  - python: len(lab.list("poddisruptionbudgets"))
    is: 1
    hint: The shop needs exactly one PodDisruptionBudget, but there are {found}.
  - get: pdb .items[0].status.expectedPods
    has: ^[1-9]
    hint: The budget covers no Pods. `kubectl get pods --show-labels` shows their labels.
    wrong:
      app=shop: name=shop
  - get: pdb .items[0].status.disruptionsAllowed
    is: 1
    hint: The budget allows {found} unavailable Pods, but must allow 1.
    causes:
    - get: pdb .items[0].status.disruptionsAllowed
      is: 0
      hint: With 0, a drain could not evict any of these Pods.
    wrong:
      able=1: able=0
