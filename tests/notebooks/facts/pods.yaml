restarts:
- says: '`CrashLoopBackOff`'
  output: hello +0/1 +CrashLoopBackOff
  once: true
task-last-state:
- says: even with exit code 0
  output: 'Exit Code: +0'
given-job-log:
- says: The Pod is `Completed`, with no restarts
  output: greeting-\S+ +0/1 +Completed +0
site-ready:
- says: '`2/2` means'
  output: site +2/2 +Running
task-localhost:
- says: nginx answered
  output: ' UTC 20'
- says: each container has its own files
  probe: containers_have_their_own_files
- says: can be restarted alone
  probe: one_container_restarts_alone
clash-log:
- says: One runs, and the other keeps crashing
  output: (?s)clash +1/2 .*Address already in use
  once: true
one-container:
- says: The helper crashes
  output: helper crashed
task-two-pods:
- says: The connection is refused
  output: Connection refused
report-status:
- says: It keeps running, because `helper` has not exited
  output: (?s)report +Running +0/1.*1/2
- says: is stopped when the application has finished
  probe: a_job_with_a_sidecar_completes
task-unnoticed:
- says: the Pod looks healthy and nothing was restarted
  output: combined +1/1 +Running +0
