tolerate:
  hint: The taint has no value, so use the operator that matches any value. `kubectl describe node control-plane-1` shows its effect under `Taints`.
  answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
    spec:
      selector:
        matchLabels:
          app: agent
      template:
        metadata:
          labels:
            app: agent
        spec:
          tolerations:
          - key: node-role.kubernetes.io/control-plane
            operator: Exists
            effect: NoSchedule
          containers:
          - name: agent
            image: busybox:1.37
            command: ["sleep", "infinity"]
  wait: 5s
  checks:
  - get: daemonset/agent .status.desiredNumberScheduled
    is: 4
    hint: The DaemonSet covers {found} of 4 nodes. The taint has no value, and its effect is `NoSchedule`.
    wrong:
      NoSchedule: NoExecute

identity:
  hint: Use `kubectl delete KIND NAME`. Delete only the Pod, so that the StatefulSet can replace it.
  given: |
    kubectl exec db-1 -- touch /data/written-by-db-1
  answer: |
    kubectl delete pod db-1
    lab.run("30s")
    kubectl exec db-1 -- ls /data
  wait: 30s
  checks:
  - get: statefulset/db
    hint: The StatefulSet is gone, so nothing replaces the Pod. Delete only `db-1`.
    wrong:
      pod db-1: statefulset db
  - python: lab.get("pod/db-1").metadata.creationTimestamp > lab.get("pvc/data-db-1").metadata.creationTimestamp
    hint: '`db-1` was not replaced by a new Pod with the same claim.'
    causes:
    - cell: source
      has: delete +db-1
      hint: '`kubectl delete` needs the kind before the name.'
    wrong:
      pod db-1: db-1
  - python: lab.get("pod/db-0").metadata.creationTimestamp <= lab.get("pvc/data-db-1").metadata.creationTimestamp
    hint: '`db-0` was replaced too. Delete only `db-1`.'

resize:
  hint: Both blanks are field names from the text above. One counts the successes, and the other the Pods that run at once.
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: resize
    spec:
      completions: 4
      parallelism: 2
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: resize
            image: busybox:1.37
            command: ["sleep", "20"]
  wait: 0s
  checks:
  - get: job/resize {.spec.completions} {.spec.parallelism}
    is: 4 2
    hint: The Job needs 4 successes, with 2 Pods at once.
    causes:
    - cell: source
      has: replicas
      hint: A Job has `completions` and `parallelism`, but no `replicas`.
    wrong:
      completions: replicas
  review:
    ask: Complete the Job, so that it needs 4 successful Pods and runs 2 at a time.
    start:
      ? |2
          completions: 4
          parallelism: 2
      : |2
          ___
    vary:
      resize: name
      4:
      - 5
      - 6
      - 8
      2:
      - 2
      - 3

backup:
  hint: The table has a row for this schedule. It needs quotes in YAML, and so does the number in the container's `command`.
  answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: backup
    spec:
      schedule: "* * * * *"
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: backup
                image: busybox:1.37
                command: ["sleep", "150"]
  wait: 0s
  checks:
  - get: cronjob/backup
    hint: The CronJob was not created.
    causes:
    - cell: source
      has: 'schedule: *\*'
      hint: The schedule needs quotes, because `*` has a special meaning in YAML.
    - cell: output
      has: 5 fields
      hint: The schedule needs five fields.
    wrong:
      '"* * * * *"': '* * * * *'
  - python: any(same_schedule(lab.get("cronjob/backup").spec.schedule, one) for one in ("* * * * *", "@every 1m"))
    hint: The schedule does not mean every minute.
    causes:
    - cell: source
      has: 'schedule: *\W?\d+ '
      hint: A number in the first field means once an hour, at that minute.
    wrong:
      '"* *': '"1 *'
  - get: cronjob/backup ..containers[*].image
    image: busybox:1.37
    hint: The Pod template needs one container, with the image `busybox:1.37`.
  - get: cronjob/backup {..command}{..args}
    has: sleep"(,|\]\[)"150s?"|c".*sleep 150s?\b
    hint: The container must run `sleep 150`. In `command`, the program and its argument are separate items.
  - get: cronjob/backup {.spec.concurrencyPolicy} {.spec.suspend}
    is: Allow false
    hint: For this experiment, keep the defaults of the other fields.

forbid:
  hint: '`Replace` deletes each backup before it has finished. Which policy in the list above waits for the running Job?'
  answer: |
    kubectl patch cronjob backup -p '{"spec": {"concurrencyPolicy": "Forbid"}}'
    lab.run("8m")
    kubectl get jobs
  wait: 0s
  checks:
  - get: cronjob/backup .spec.concurrencyPolicy
    is: Forbid
    hint: The policy is `{found}`. Choose the one that waits for the running Job.
    causes:
    - cell: source
      has: forbid|FORBID
      hint: Values are case-sensitive.
    wrong:
      Forbid: forbid

agent:
  hint: Change the `kind`, remove `replicas` and `strategy`, and give the container a `command`.
  answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
    spec:
      selector:
        matchLabels:
          app: agent
      template:
        metadata:
          labels:
            app: agent
        spec:
          containers:
          - name: agent
            image: busybox:1.37
            command: ["sleep", "infinity"]
  wait: 15s
  checks:
  - get: daemonset/agent
    hint: There is no DaemonSet `agent`. This kind has neither `replicas` nor `strategy`.
    wrong: {'  selector:': "  strategy: {}\n  selector:"}
  - get: daemonset/agent .spec.selector
    is: '{"matchLabels":{"app":"agent"}}'
    hint: 'The next step needs a selector with only `app: agent`, under `matchLabels`.'
  - get: daemonset/agent .status.desiredNumberScheduled
    is: 3
    hint: For this experiment, leave out tolerations and node selectors.
  - python: '[observe.restarts(pod) for pod in observe.pods(lab, "app=agent", ready=True)] == [0, 0, 0]'
    hint: The Pods do not keep running. Check the image and the command.

db:
  hint: Write it like a Deployment, and add the list `volumeClaimTemplates` next to `template`. Each item has the `metadata` and `spec` of a claim.
  answer: |
    apiVersion: apps/v1
    kind: StatefulSet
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
            resources:
              requests:
                cpu: 1
            volumeMounts:
            - name: data
              mountPath: /data
      volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          accessModes:
          - ReadWriteOnce
          resources:
            requests:
              storage: 1Gi
  wait: 1m
  checks:
  - get: statefulset/db .spec.replicas
    is: 2
    hint: There is no StatefulSet `db` with two replicas.
  - get: statefulset/db {.spec.template.spec.containers[?(@.name=="db")].image}
    image: redis:8.2
    hint: The container must be named `db`, and run `redis:8.2`.
  - get: statefulset/db {..requests.cpu},{..limits.cpu}
    is: 1,
    hint: The container must request 1 CPU. Set no CPU limit, because a later step raises the request.
  - get: statefulset/db {.spec.volumeClaimTemplates[*].metadata.name} {..requests.storage} {..volumeMounts[?(@.name=="data")].mountPath}
    has: ^data (1Gi|1073741824) /data/?$
    hint: The claim template must be named `data`, request `1Gi`, and be mounted at `/data`.
    wrong: {'name: data': 'name: www'}
  - get: statefulset/db .status.readyReplicas
    is: 2
    hint: The two Pods do not become ready within a minute.
    causes:
    - get: pvc/data-db-0 .status.phase
      is: Pending
      hint: The claim is not bound. Leave out `storageClassName` to get the default class.

in-place:
  hint: 'Write the same three nested fields as in your manifest, in JSON: `"FIELD": {"FIELD": {"FIELD": "VALUE"}}`.'
  answer: |
    kubectl patch pod db-1 --subresource=resize \
      -p '{"spec": {"containers": [{"name": "db", "resources": {"requests": {"cpu": "2"}}}]}}'
    lab.run("5s")
    kubectl get pod db-1
  wait: 5s
  checks:
  - get: statefulset/db ..requests.cpu
    is: 1
    hint: Resize only the Pod, and leave the template as it is.
  - get: pod/db-1 .status.containerStatuses[0].resources.requests.cpu
    is: 2
    hint: The running container's CPU request is {found}, but must be 2.
    wrong: {' --subresource=resize': ''}

request-now:
  hint: Run `kubectl describe pod db-1`, and look under `Requests`.
  answer: |
    kubectl describe pod db-1 | grep -A 1 Requests
    # Answer: 1
  done: A replacement is created from the template, so a lasting change belongs there.
  find:
    get: pod/db-1 .spec.containers[0].resources.requests.cpu
    wrong: 2

job-reason:
  hint: Run `kubectl describe job broken`, and read the column `Reason` of its warning event.
  answer: |
    kubectl describe job broken | grep Warning
    # Answer: BackoffLimitExceeded
  find:
    get: job/broken {.status.conditions[?(@.type=="Failed")].reason}
    wrong: Error
  review:
    ask: Which one-word reason does the Job `broken` itself report for its failure?
    setup: |
      kubectl create job broken --image=busybox:1.37 -- false
      kubectl patch job broken -p '{"spec": {"backoffLimit": 0}}'
    vary: {broken: name}

hung-job:
  hint: '`kubectl create cronjob` takes the command after `--`. It has no flag for `concurrencyPolicy`, so patch that afterwards.'
  given: |
    kubectl delete cronjob backup --ignore-not-found
  answer: |
    kubectl create cronjob report --image=busybox:1.37 --schedule="* * * * *" -- sleep infinity
    kubectl patch cronjob report -p '{"spec": {"concurrencyPolicy": "Forbid"}}'
    lab.run("10m")
    kubectl get jobs
  wait: 75s
  checks:
  - python: any(same_schedule(lab.get("cronjob/report").spec.schedule, one) for one in ("* * * * *", "@every 1m"))
    hint: There is no CronJob `report` that is due every minute.
    wrong: {'"* *': '"1 *'}
  - get: cronjob/report .spec.concurrencyPolicy
    is: Forbid
    hint: The policy is `{found}`. Choose the one that waits for the running Job.
  - get: jobs {range .items[*]}{.metadata.name}={.status.ready}{..command}{..args};{end}
    has: report-\d+=1[^;]*inf
    hint: No Job of `report` runs `sleep infinity`. Check the image and the command.
