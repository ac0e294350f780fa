title: A full disk
about: |
  An application fills a node's disk. What happens to the Pods, and what does the node report?
steps:
- say: |
    A web server runs on every worker.

    The Pod `writer` is about to write a very large file.
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: nginx, image: "nginx:1.29"}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: writer}
    spec:
      nodeName: worker-1
      containers:
      - name: writer
        image: busybox:1.36
        command: [sh, -c, "sleep 60; fallocate -l 95G /tmp/log; sleep 1d"]
  wait: 20s
  expect:
    kubectl get deployment web: 3/3
    kubectl get pod writer: Running
- view: walkthrough
  predict:
    question: The file takes 95 GB of the node's 100 GB. Which Pods are evicted?
    choices:
    - text: None. The application gets a write error
      why: Writes fail only on a full disk. The kubelet acts earlier, when less than 10% is free.
    - text: All Pods on the node
      why: The kubelet evicts one Pod at a time until there is enough space. Here, one was enough.
    - text: The Pod that exceeds its storage request the most
      right: true
      why: Among Pods of equal priority, the kubelet evicts that one first.
  say: |
    Only `writer` is evicted, and its files are deleted.

    No controller owns this Pod, so it is not replaced.
  wait: 2m
  expect:
    kubectl get pod writer -o jsonpath='{.status.reason}': Evicted
    kubectl get deployment web: 3/3
- view: board
  say: |
    The node reports `DiskPressure` for five minutes after the eviction.

    During that time, a taint keeps new Pods away from it.
  notes: The delay stops the condition from flapping. `kubectl describe node worker-1` shows the condition and the taint.
  expect:
    kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="DiskPressure")].reason}': KubeletHasDiskPressure
    kubectl get node worker-1 -o jsonpath='{.spec.taints[*].key}': node.kubernetes.io/disk-pressure
- view: walkthrough
  say: The node accepts new Pods again.
  wait: 6m
  expect:
    kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="DiskPressure")].reason}': KubeletHasNoDiskPressure
