title: Self-healing
about: |
  You declare how many replicas you want. What does Kubernetes do when the actual state differs from this desired state?
steps:
- say: |
    The desired state is three replicas of a web server.

    Ten seconds later, three Pods are running.
  notes: |
    Use the terms "desired state" and "actual state" from the start. Every controller compares these two.
  do: kubectl create deployment web --image=nginx:1.29 --replicas=3
  wait: 10s
  expect:
    kubectl get deployment web: 3/3
- view: walkthrough
  predict:
    question: You delete one of the three Pods. What is running ten seconds later?
    choices:
    - text: Two Pods
      why: That is true only for a moment, until the ReplicaSet controller notices.
    - text: Three Pods, including the deleted one
      why: A deleted Pod never comes back. Its replacement has a new name and IP address.
    - text: Three Pods, one of them new
      right: true
      why: The ReplicaSet controller counted two Pods and created a third.
  say: Kubernetes replaces Pods instead of repairing them.
  notes: |
    Compare the names before and after. `lab.why("pod/web")` shows which controller created the new Pod, and why.
  do: kubectl delete pod $(kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.name}')
  wait: 10s
  expect:
    kubectl get deployment web: 3/3
- view: {mode: pod, selected: deployment/web}
  predict:
    question: Now the process inside a Pod exits. What happens?
    choices:
    - text: The container restarts in the same Pod
      right: true
      why: The `RESTARTS` column counts how often this has happened.
    - text: The Pod is replaced by a new one
      why: The Pod still exists, so it needs no replacement. Only its container exited.
  say: |
    The Pod keeps its name and IP address.

    The **kubelet** restarts containers. A **controller** replaces Pods.
  do: kubectl exec $(kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1) -- sh -c "kill 1"
  wait: 10s
  expect:
    kubectl get pods -l app=web: {RESTARTS: "1"}
- view: walkthrough
  say: The same control loop removes extra Pods.
  do: kubectl scale deployment web --replicas=1
  wait: 10s
  expect:
    kubectl get deployment web: 1/1
