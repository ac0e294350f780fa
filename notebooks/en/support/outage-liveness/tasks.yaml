probe:
  hint: You need the verb that shows an object's details and recent events. It is not `get`, and it starts with `d`.
  answer: kubectl describe deployment shop | grep Liveness
  wait: 0s
  checks:
  - sent: kubectl
    has: '^kubectl describe '
    hint: The cell did not describe an object.
    causes:
    - cell: source
      has: kubectl +get
      hint: '`kubectl get` prints only a summary. `kubectl describe` also lists the probes.'
    wrong:
      describe: get
  - sent: api
    has: ^(get|list) (deployments\.apps|pods) default shop\b
    hint: The cell did not read the Deployment `shop`.

events:
  hint: The paragraph above names the reason that the kubelet records when it stops a container. Keep its capital letter.
  answer: kubectl get events --field-selector reason=Killing
  wait: 0s
  checks:
  - sent: api
    has: ^list events.* fieldSelector=(\S*,)?reason==?Killing\b
    or:
      cell: output
      has: 'Normal +Killing '
      lacks: (Normal|Warning) +(?!Killing)\w
    hint: The cell must list the events with the reason `Killing`, and no others.
    causes:
    - cell: source
      has: killing
      hint: Values are case-sensitive.
    - cell: source
      lacks: reason!?=
      hint: A field selector has the form `FIELD=VALUE`, and the field is `reason`.
    wrong:
      Killing: killing

timeout:
  hint: 'Write one field inside the braces, as `FIELD: VALUE`. YAML needs the space after the colon.'
  answer: |
    kubectl patch deployment shop -p \
      'spec: {template: {spec: {containers: [{name: shop, livenessProbe: {timeoutSeconds: 8}}]}}}'
    lab.run("30s")
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].livenessProbe.timeoutSeconds
    is: 8
    hint: 'The probe''s timeout is {found}. Write `timeoutSeconds: 8`.'
    causes:
    - cell: source
      has: Seconds:\S
      hint: YAML needs a space after the colon.
    wrong:
      timeoutSeconds: periodSeconds
  review:
    ask: Busy Pods of the Deployment `shop` fail their liveness probe. Make the probe of the container `shop` wait 8 seconds for a response.
    setup: lab = lesson.lab()
    start: |
      kubectl patch deployment shop -p \
        'spec: {template: {spec: {containers: [{name: shop, livenessProbe: {___}}]}}}'
    vary: {8: [5, 6, 7]}

replicas:
  hint: List the numbers to compare, separated by a comma, as in `[1, 2]`.
  answer: |
    lab.sweep("""
        kubectl scale deployment shop --replicas={replicas}
        wait 30s
        kubectl delete $(kubectl get pods -o name | head -n 1)
        wait 20s
    """, replicas=[4, 5], at="1m", measure=["lost", "restarts"])
  wait: 0s
  checks:
  - python: '{"4", "5"} <= {str(row["replicas"]) for row in result.rows}'
    hint: The sweep needs a run with 4 replicas and one with 5.
    causes:
    - cell: source
      has: \d +\d
      hint: Put a comma between the values.
    - cell: source
      has: replicas=\[(?! *\d+( *, *\d+)* *\])
      hint: Write only numbers, with a comma between them.
    wrong:
      '[4, 5]': '[]'

spare:
  hint: Each replica serves 10 requests per second. Round up, add the spares, and use `kubectl scale deployment NAME --replicas=NUMBER`.
  answer: |
    kubectl scale deployment shop --replicas=6
    lab.run("30s")
    kubectl get deployment shop
  wait: 30s
  checks:
  - python: len(observe.deployed(lab, "shop"))
    is: 6
    hint: '`shop` has {found} ready replicas. Each serves 10 of the 34 requests per second, and you need two spares.'
    wrong:
      =6: =5
