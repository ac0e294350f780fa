# Wrong solutions, with the points and a part of the feedback that each must get.
five-past:
  thought: The first field is the interval in minutes.
  cells:
    report: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        schedule: "5 * * * *"
        concurrencyPolicy: Forbid
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: report, image: "report:1.0"}]}
  points: 6
  told: expected at least 13 reports

overlapping:
  thought: A CronJob waits for its previous Job.
  cells:
    report: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        schedule: "*/5 * * * *"
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: report, image: "report:1.0"}]}
  points: 6
  told: reports ran at the same time

replaced:
  thought: Replace also keeps the number of reports at one.
  cells:
    report: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        schedule: "*/5 * * * *"
        concurrencyPolicy: Replace
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: report, image: "report:1.0"}]}
  points: 6
  told: was stopped before it had finished

no-completions:
  thought: The Job runs until the files are imported.
  cells:
    import: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      spec:
        parallelism: 2
        backoffLimit: 2
        template:
          spec: {restartPolicy: Never, containers: [{name: import, image: "importer:1.0"}]}
  points: 6
  told: expected 6 successful import Pods

all-at-once:
  thought: Six Pods finish sooner.
  cells:
    import: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      spec:
        completions: 6
        parallelism: 6
        backoffLimit: 2
        template:
          spec: {restartPolicy: Never, containers: [{name: import, image: "importer:1.0"}]}
  points: 6
  told: expected 2 import Pods at a time

three-retries:
  thought: Three failures means a limit of three.
  cells:
    import: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      spec:
        completions: 6
        parallelism: 2
        backoffLimit: 3
        template:
          spec: {restartPolicy: Never, containers: [{name: import, image: "importer:1.0"}]}
  points: 6
  told: still running after three failures

import-restarts:
  thought: The restart policy makes no difference to the number of attempts.
  cells:
    import: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      spec:
        completions: 6
        parallelism: 2
        backoffLimit: 2
        template:
          spec: {restartPolicy: OnFailure, containers: [{name: import, image: "importer:1.0"}]}
  points: 6
  told: would restart in the same Pod

command-from-the-lesson:
  thought: I copy the lesson's CronJob, and keep its command.
  cells:
    report: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        concurrencyPolicy: Forbid
        schedule: "*/5 * * * *"
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: report, image: "report:1.0", command: [sleep, "150"]}]}
  points: 4
  told: Leave out `command`

weekdays-and-cleanup:
  thought: Nobody reads reports at the weekend, and a finished import can be deleted at once.
  cells:
    report: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        concurrencyPolicy: Forbid
        schedule: "*/5 * * * 1-5"
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: report, image: "report:1.0"}]}
    import: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      spec:
        completions: 6
        parallelism: 2
        backoffLimit: 2
        ttlSecondsAfterFinished: 0
        template:
          spec: {restartPolicy: Never, containers: [{name: import, image: "importer:1.0"}]}
  points: 4
  told: deleted 0 seconds after the import ends

retries-for-each-file:
  thought: Each file gets two retries.
  cells:
    import:
      replace:
      - 'backoffLimit: 2'
      - |-
        completionMode: Indexed
          backoffLimitPerIndex: 2
          maxFailedIndexes: 0
  points: 6
  told: still running after three failures

import-with-a-deadline:
  thought: Six files never take more than five minutes.
  cells:
    import:
      replace:
      - 'backoffLimit: 2'
      - |-
        backoffLimit: 2
          activeDeadlineSeconds: 300
  points: 6
  told: does not finish

one-exit-code-ends-the-import:
  thought: Exit code 1 is a bug, so a retry would not help.
  cells:
    import:
      replace:
      - 'backoffLimit: 2'
      - |-
        backoffLimit: 2
          podFailurePolicy:
            rules: [{action: FailJob, onExitCodes: {operator: In, values: [1]}}]
  points: 6
  told: exit code 1
