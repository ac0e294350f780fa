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
  answer: |
    kubectl exec db-1 -- touch /data/written-by-db-1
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
  hint: The table has a row for this schedule. Keep the quotes, because YAML gives `*` a special meaning at the start of a value.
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
