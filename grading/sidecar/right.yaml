# Right solutions that differ from the reference. Each must get all points.
other-mount-path:
  thought: The sidecar mounts the volume read-only, at a path of its own.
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
              image: busybox:1.37
              command:
              - sh
              - -c
              - for n in 1 2 3 4 5; do echo "hat $n" >> /var/log/report.log; sleep 5; done
              volumeMounts:
              - name: logs
                mountPath: /var/log
            initContainers:
            - name: log
              image: busybox:1.37
              restartPolicy: Always
              command: [sh, -c, "tail -n +1 -F /logs/report.log"]
              volumeMounts:
              - name: logs
                mountPath: /logs
                readOnly: true
            volumes:
            - name: logs
              emptyDir: {}

ttl:
  thought: The Job stops its sidecar quickly and deletes itself.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        ttlSecondsAfterFinished: 10
        template:
          spec:
            restartPolicy: OnFailure
            terminationGracePeriodSeconds: 2
            containers:
            - name: report
              image: busybox:1.37
              command:
              - sh
              - -c
              - for n in 1 2 3 4 5; do echo "hat $n" >> /var/log/report.log; sleep 5; done
              volumeMounts:
              - name: logs
                mountPath: /var/log
            initContainers:
            - name: log
              image: busybox:1.37
              restartPolicy: Always
              command: ["tail", "-n", "+1", "-F", "/var/log/report.log"]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir: {}

watches-for-the-last-line:
  thought: A regular container can exit by itself when the report is done.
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
              image: busybox:1.37
              command:
              - sh
              - -c
              - for n in 1 2 3 4 5; do echo "hat $n" >> /var/log/report.log; sleep 5; done
              volumeMounts:
              - name: logs
                mountPath: /var/log
            - name: log
              image: busybox:1.37
              command:
              - sh
              - -c
              - tail -n +1 -F /var/log/report.log & until grep -q "hat 5" /var/log/report.log; do sleep 1; done; sleep 3
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir: {}

create-the-file-first:
  thought: An init container creates the file, in a volume in memory.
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
              image: busybox:1.37
              command: [sh, -c]
              args:
              - for n in 1 2 3 4 5; do echo "hat $n" >> /var/log/report.log; sleep 5; done
              volumeMounts:
              - name: logs
                mountPath: /var/log
            initContainers:
            - name: touch
              image: busybox:1.37
              command: [touch, /var/log/report.log]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            - name: log
              image: busybox:1.37
              restartPolicy: Always
              command: ["tail", "-f", "/var/log/report.log"]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir:
                medium: Memory
