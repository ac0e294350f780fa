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

suspend:
  hint: '`suspend` is a Boolean field, which is now `false`. JSON writes such values in lowercase, without quotes.'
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
