# Wrong solutions, with the points and a part of the feedback that each must get.
plain-pod:
  thought: A container that exits successfully is done.
  cells:
    manifest: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: report
      spec:
        containers:
        - name: report
          image: report:1.0
  points: 0
  told: is `Always` by default

never:
  thought: 'restartPolicy: Never makes it run once.'
  cells:
    manifest: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: report
      spec:
        restartPolicy: Never
        containers:
        - name: report
          image: report:1.0
  points: 3
  told: it was not retried

no-retries:
  thought: Once means that there is no second attempt.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: report:1.0
  points: 3
  told: it was not retried

two-completions:
  thought: completions is the number of attempts.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        completions: 2
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: report:1.0
  points: 2
  told: started 2 times

deployment:
  thought: One replica means one run.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: report
        template:
          metadata:
            labels:
              app: report
          spec:
            containers:
            - name: report
              image: report:1.0
  points: 0
  told: Use a Job

own-command:
  thought: The example in the docs has a command, so I need one.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: report:1.0
              command: [sleep, '20']
  points: 0
  told: did not run

wrong-api-version:
  thought: Every kind is in v1.
  cells:
    manifest: |
      apiVersion: v1
      kind: Job
      metadata:
        name: report
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: report:1.0
  points: 0
  told: A Job is in `batch/v1`

one-exit-code-not-retried:
  thought: Exit code 1 is a bug, so a retry would not help.
  cells:
    manifest:
      replace:
      - '  template:'
      - |2-
          podFailurePolicy:
            rules: [{action: FailJob, onExitCodes: {operator: In, values: [1]}}]
          template:
  points: 3
  told: it was not retried
