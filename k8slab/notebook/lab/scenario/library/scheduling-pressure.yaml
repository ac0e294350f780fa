title: Scheduling under pressure
about: |
  Three workers have 8 CPUs each, and large Pods compete for them. Which Pods get to run?
steps:
- say: |
    Six Pods request 3 CPUs each, so two fit on each worker.

    The scheduler counts what Pods **request**, not what they use.
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: crunch}
    spec:
      replicas: 6
      selector: {matchLabels: {app: crunch}}
      template:
        metadata: {labels: {app: crunch}}
        spec:
          containers:
          - {name: crunch, image: "busybox:1.36", command: [sleep, 1d], resources: {requests: {cpu: "3"}}}
  wait: 10s
  expect:
    kubectl get deployment crunch: 6/6
- view: walkthrough
  predict:
    question: Each worker has about 2 CPUs left, 6 in total. A seventh Pod requests 3. What happens to it?
    choices:
    - text: It is split across two workers
      why: A Pod always runs on one node, which must have room for all of it.
    - text: It stays Pending
      right: true
      why: No single node has 3 CPUs that are not already requested.
    - text: It runs, and every Pod gets a little less CPU
      why: The scheduler never lets the requests on a node exceed its allocatable CPU.
  say: The Pod stays `Pending` until the cluster changes.
  notes: |
    `lab.explain("pod/crunch")` shows which filter rejected each node.
  do: kubectl scale deployment crunch --replicas=7
  wait: 10s
  expect:
    kubectl get deployment crunch: 6/7
    kubectl get events --field-selector=reason=FailedScheduling -o jsonpath='{.items[0].message}' | cut -d. -f1: 3 Insufficient cpu
- predict:
    question: A Pod with a higher priority also requests 3 CPUs. What happens to it?
    choices:
    - text: It waits behind the Pod that is already Pending
      why: The scheduling queue is ordered by priority first, and only then by age.
    - text: It takes the place of a running Pod
      right: true
      why: The scheduler removes as few lower-priority Pods as it can. This is called preemption.
  say: A running Pod is preempted.
  apply: |
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata: {name: urgent}
    value: 1000
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: urgent}
    spec:
      priorityClassName: urgent
      containers:
      - {name: urgent, image: "busybox:1.36", command: [sleep, 1d], resources: {requests: {cpu: "3"}}}
  wait: 1m
  expect:
    kubectl get pod urgent: Running
    kubectl get deployment crunch: 5/7
- view: board
  say: |
    With a request of 1 CPU each, all seven replicas fit.
  do: kubectl set resources deployment crunch --requests=cpu=1
  wait: 2m
  expect:
    kubectl get deployment crunch: 7/7
