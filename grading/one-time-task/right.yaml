# Right solutions that differ from the reference. Each must get all points.
ttl:
  thought: The finished Job deletes itself at once.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        ttlSecondsAfterFinished: 0
        backoffLimit: 1
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: report:1.0

on-failure:
  thought: The kubelet retries the container, and an init container does no harm.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        template:
          spec:
            restartPolicy: OnFailure
            initContainers:
            - name: greet
              image: busybox:1.37
              command: [echo, starting]
            containers:
            - name: report
              image: report:1.0

pod-on-failure:
  thought: A Pod can retry without a Job.
  cells:
    manifest: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: count
      spec:
        restartPolicy: OnFailure
        containers:
        - name: count
          image: report:1.0

imperative:
  thought: kubectl writes the Job.
  cells:
    manifest: |
      kubectl create job count --image=report:1.0

second-attempt:
  thought: The first attempt, a Pod, is still in the notebook.
  cells:
    manifest:
    - |
      apiVersion: v1
      kind: Pod
      metadata:
        name: count
      spec:
        containers:
        - name: count
          image: report:1.0
    - |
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
