title: A worker node fails
about: |
  A node loses power without warning. When does the control plane notice, and what does it do?
steps:
- say: Four replicas run on three workers.
  do: kubectl create deployment web --image=nginx:1.29 --replicas=4
  wait: 10s
  expect:
    kubectl get deployment web: 4/4
- view: walkthrough
  predict:
    question: "`worker-1` loses power. What status does `kubectl get nodes` show for it 30 seconds later?"
    choices:
    - text: Ready
      right: true
      why: The control plane sees only heartbeats, and it waits 50 seconds for a missing one.
    - text: NotReady
      why: Not yet. A late heartbeat could just mean that the network is busy.
    - text: The node is no longer listed
      why: Only an administrator or a cloud controller deletes a Node, because it might come back.
  say: The node is still `Ready`, although its containers stopped 30 seconds ago.
  notes: Requests fail during this gap. Ask the audience what would notice sooner (clients and load balancers).
  do: fail_node worker-1
  wait: 30s
  expect:
    kubectl get node worker-1: Ready
- say: |
    Now the control plane notices.

    Services stop sending traffic to Pods that are not ready.
  wait: 30s
  expect:
    kubectl get node worker-1: NotReady
- say: Five minutes later, the Pods on `worker-1` are replaced.
  notes: |
    `lab.recovery("deployment/web")` draws the gap. For a faster failover, set a lower `tolerationSeconds` in the Pod.
  wait: 5m30s
  expect:
    kubectl get deployment web: 4/4
    kubectl get pods -l app=web: Terminating
- say: |
    The node is back.

    The new Pods stay where they are. Kubernetes does not rebalance running Pods.
  do: recover_node worker-1
  wait: 1m30s
  expect:
    kubectl get node worker-1: worker-1   Ready
    kubectl get deployment web: 4/4
