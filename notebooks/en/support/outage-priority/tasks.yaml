old-priority:
  find:
    get: pods -l app=shop .items[*].spec.priority
    wrong: '100'
  hint: '`kubectl describe pods -l app=shop` has a line `Priority` for each Pod.'
  answer: |
    kubectl get deployment shop
    kubectl get pods -l app=shop -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority
    # Answer: 0
  review:
    ask: This cluster has a default PriorityClass. Which priority do the Pods of `shop` have?
    setup: |
      kubectl create deployment shop --image=nginx:1.29
      lab.run("5s")
      kubectl create priorityclass standard --value=100 --global-default
    vary:
      shop: name

default-class:
  hint: A PriorityClass has no `spec`. `value` and `globalDefault` go next to `metadata`.
  answer: |
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: standard
    value: 100
    globalDefault: true
  wait: 0s
  checks:
  - get: priorityclass/standard .value
    is: 100
    hint: There is no PriorityClass `standard` with the value 100.
  - get: priorityclass/standard .globalDefault
    is: 'true'
    hint: The class is not the default. Set `globalDefault`.
    wrong:
      'true': 'false'
  - get: priorityclass/standard .preemptionPolicy
    is: PreemptLowerPriority
    hint: The team keeps the default `preemptionPolicy`. Leave out that field.

report:
  hint: '`kubectl create job` takes `--from=KIND/NAME`.'
  given: |
    load = lab.traffic("svc/shop", rps=20)
    lab.run("10s")
  answer: |
    kubectl create job tonight --from=cronjob/report
    lab.run("20s")
    kubectl get deployment shop
    load.stop()
  wait: 0s
  checks:
  - get: job/tonight {.spec.parallelism} {.spec.template.spec.containers[0].resources.requests.cpu}
    is: 6 3
    hint: There is no Job `tonight` with the template of the CronJob `report`.
    wrong:
      --from=cronjob/report: --image=busybox:1.37

events:
  hint: A field selector has the form `FIELD=VALUE`. The field here is `reason`, and the value keeps its capital letter.
  answer: kubectl get events --field-selector reason=Preempted
  done: Each event names the victim, and the UID of the Pod that took its place.
  checks:
  - sent: api
    has: ^list events.* fieldSelector=(\S*,)?reason==?Preempted\b
    or:
      cell: output
      has: 'Normal +Preempted '
      lacks: (Normal|Warning) +(?!Preempted)\w
    hint: The cell must list the events with the reason `Preempted`, and no others.
    causes:
    - cell: source
      has: preempted
      hint: Values are case-sensitive.
    - cell: source
      lacks: reason!?=
      hint: A field selector has the form `FIELD=VALUE`, and the field is `reason`.
    wrong:
      =Preempted: =preempted

new-priority:
  find:
    get: pods -l app=shop --field-selector status.phase=Pending .items[*].spec.priority
    wrong: '0'
  hint: '`kubectl describe pods -l app=shop` has a line `Priority` for each Pod.'
  answer: |
    kubectl get pods -l app=shop -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority
    lab.diagnose()
    # Answer: 100

suspend:
  hint: Use `kubectl patch`. JSON writes a Boolean in lowercase, without quotes.
  answer: |
    kubectl patch job tonight -p '{"spec": {"suspend": true}}'
    lab.run("15s")
    kubectl get deployment shop
  wait: 0s
  checks:
  - get: job/tonight .spec.suspend
    is: 'true'
    hint: The Job `tonight` is not suspended.
    causes:
    - cell: source
      lacks: ': *(true|false)\b'
      hint: The field takes a boolean without quotes.
    wrong:
      'true': 'false'

production:
  hint: Use `kubectl create priorityclass NAME --value=NUMBER`. Unlike `standard`, this class must not be the default.
  answer: |
    kubectl create priorityclass production --value=1000
    kubectl patch deployment shop \
      -p '{"spec": {"template": {"spec": {"priorityClassName": "production"}}}}'
    lab.run("20s")
    kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority
  wait: 10s
  checks:
  - get: priorityclass/production .value
    is: 1000
    hint: Create the PriorityClass `production` with `kubectl create priorityclass` and `--value=1000`.
    wrong: {"=1000": "=10"}
  - get: priorityclass/production .globalDefault
    lacks: "true"
    hint: Leave out `--global-default`. Otherwise the report's Pods would get this priority too.
    wrong: {"=1000": "=1000 --global-default"}
  - get: pods -l app=shop .items[*].spec.priority
    is: 1000 1000 1000 1000
    hint: The shop's Pods have the priorities {found}. Keep the patch, so that they are replaced.
  review:
    ask: Create the PriorityClass `production` with the value 1000, and give it to the Pods of the Deployment `shop`.
    setup: kubectl create deployment shop --image=nginx:1.29 --replicas=4
    vary: {shop: name, 1000: [500, 2000, 9000]}
