setup:
- says: three workers
  probe: three_workers
pods:
- says: each worker runs one of them
  output: 1/1 +Running.* worker-1 |1/1 +Running.* worker-2 |1/1 +Running.* worker-3
  times: 3
delete:
- says: There are three Pods again
  output: 1/1 +Running
  times: 3
- says: one has a new name
  probe: one_pod_is_new
why:
- says: compares the desired state with the actual state
  output: (?s)ReplicaSet controller creates.*should have 3 Pods, and has 2.*scheduler assigns.*kubelet on worker-1 starts
fail:
- says: '`worker-2` is `NotReady`'
  output: worker-2 +NotReady
- says: has not been replaced
  output: hello-\S+ +1/1 +Running
  times: 3
- says: after about 50 seconds
  probe: node_failure_timing
- says: After about six minutes
  probe: node_failure_timing
next-heartbeat:
- says: When its five minutes are over
  output: waits 5m before it deletes Pod hello
wait:
- says: A new Pod runs on a healthy node
  output: Running.* worker-[13]
  times: 3
- says: The old Pod is `Terminating`
  output: Terminating.* worker-2
recover:
- says: the old Pod disappears
  output: Terminating
  times: 0
task-fork:
- says: the Pod stays on `worker-2`, and only its web server restarts
  output: Running +1 \(.* worker-2
task-cache:
- says: two replicas of the image
  output: cache +2/2
recovery:
- says: five more minutes with only two replicas
  output: ' 2 +3 +5m'
uneven:
- says: The three Pods stay on the two other workers
  output: hello-\S+ +1/1 +Running.* worker-[13]
  times: 3
- says: The three Pods stay on the two other workers
  output: hello-.* worker-2
  times: 0
