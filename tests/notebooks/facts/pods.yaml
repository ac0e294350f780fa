restarts:
- says: '`CrashLoopBackOff`'
  output: hello +0/1 +CrashLoopBackOff
  once: true
exit-code:
- says: even with **exit code** 0
  output: 'Exit Code: +0'
job-done:
- says: The Pod is `Completed`, with no restarts
  output: greeting-\S+ +0/1 +Completed +0
site-ready:
- says: '`2/2` means'
  output: site +2/2 +Running
task-localhost:
- says: nginx answered
  output: Welcome\n.* UTC 20
- says: each container has its own files
  probe: containers_have_their_own_files
clash-log:
- says: One runs, and the other keeps crashing
  output: (?s)clash +1/2 .*Address already in use
  once: true
