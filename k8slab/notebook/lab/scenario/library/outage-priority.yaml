title: "Case study: a default PriorityClass"
about: |
  A shop and a nightly report share a cluster. The platform team introduces priorities.
steps:
- say: |
    The cluster has room for six large Pods, and the shop runs four.

    Its PodDisruptionBudget requires three.
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 4
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec: {containers: [{name: shop, image: 'traefik/whoami:v1.11', resources: {requests: {cpu: '3'}}}]}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: report}
    spec:
      schedule: 0 2 * * *
      jobTemplate:
        spec:
          parallelism: 6
          completions: 6
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 1
              containers:
              - {name: report, image: "busybox:1.37", command: [sleep, 1h], resources: {requests: {cpu: "3"}}}
  do: kubectl create poddisruptionbudget shop --selector=app=shop --min-available=3
  wait: 20s
  expect:
    kubectl get deployment shop: 4/4
- say: The platform team creates a default priority. Nothing changes on the board.
  notes: A Pod's priority is fixed when it is created, so the running Pods keep priority 0.
  do: kubectl create priorityclass standard --value=100 --global-default
  wait: 10s
  expect:
    kubectl get pods -o jsonpath='{.items[*].spec.priority}': 0 0 0 0
- view: walkthrough
  predict:
    question: The report starts six Pods, and two fit. Neither workload names a PriorityClass. What happens to the third?
    choices:
    - text: It waits until a Pod finishes, because all have the same priority
      why: The default applies only to new Pods. The running `shop` Pods keep priority 0.
    - text: It preempts a Pod of the shop
      right: true
      why: The report's new Pods have priority 100, and preempt the shop's Pods, which still have 0.
  say: The scheduler decides within milliseconds.
  do: instant kubectl create job report --from=cronjob/report
  # The scene ends with the first preemption, because the next three only repeat it.
  wait: 4ms
- view: board
  predict:
    question: Three more Pods of the report need room. How many `shop` replicas stay ready?
    choices:
    - text: Three, because the PodDisruptionBudget requires them
      why: Preemption respects a budget only if it finds other victims.
    - text: None
      right: true
      why: The scheduler finds no other victims, so it violates the budget.
  say: |
    The report preempts the whole shop.

    The replacements have priority 100 too, so they cannot take the room back.
  wait: 20s
  expect:
    kubectl get deployment shop: 0/4
- say: |
    With a higher priority, the shop preempts the report.

    This should have been the first step, and the default the last.
  do:
  - kubectl create priorityclass production --value=1000
  - >-
    kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"priorityClassName": "production"}}}}'
  wait: 2m
  expect:
    kubectl get deployment shop: 4/4
