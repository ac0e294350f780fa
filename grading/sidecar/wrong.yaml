# Wrong solutions, with the points and a part of the feedback that each must get.
second-container:
  thought: A sidecar is just a second container.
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
              command: ["tail", "-n", "+1", "-F", "/var/log/report.log"]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir: {}
  points: 2
  told: the Job is not complete

init-container:
  thought: A sidecar is just an init container.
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
              command: ["tail", "-n", "+1", "-F", "/var/log/report.log"]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir: {}
  points: 0
  told: report did not start

no-volume:
  thought: Containers in one Pod see the same files.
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
            initContainers:
            - name: log
              image: busybox:1.37
              restartPolicy: Always
              command: ["tail", "-n", "+1", "-F", "/var/log/report.log"]
  points: 3
  told: mount the same `emptyDir` volume

prints-its-own-lines:
  thought: The check only looks for five lines.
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
              command: [sh, -c, "for n in 1 2 3 4 5; do echo hat $n; done; sleep 1000"]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir: {}
  points: 3
  told: does not print what is written

timeout:
  thought: The report takes 25 seconds, so log can stop after 30.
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
              command: [sh, -c, "timeout 30 tail -n +1 -F /var/log/report.log; true"]
              volumeMounts:
              - name: logs
                mountPath: /var/log
            volumes:
            - name: logs
              emptyDir: {}
  points: 3
  told: does not print its last line

report-changed:
  thought: The report can leave a marker for the other container.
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
              - for n in 1 2 3 4 5; do echo "hat $n" >> /var/log/report.log; sleep 5; done; touch /var/log/done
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
  points: 2
  told: command of the container report was changed

deadline:
  thought: A deadline makes sure that the Job ends.
  cells:
    manifest: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: report}
      spec:
        activeDeadlineSeconds: 600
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
              volumeMounts: [{name: logs, mountPath: /var/log}]
            initContainers:
            - name: log
              image: busybox:1.37
              restartPolicy: Always
              command: ["tail", "-n", "+1", "-F", "/var/log/report.log"]
              volumeMounts: [{name: logs, mountPath: /var/log}]
            volumes: [{name: logs, emptyDir: {}}]
  points: 2
  told: would be terminated

another-image:
  thought: Any tag will do.
  cells:
    manifest: {replace: ["1.37\n        restartPolicy", "latest\n        restartPolicy"]}
  points: 3
  told: must use the image
