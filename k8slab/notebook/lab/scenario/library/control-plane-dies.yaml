title: The control plane fails
about: |
  The only control plane node loses power. The API server, etcd, the scheduler and the controllers all stop.
steps:
- view: traffic
  say: A web server has three replicas, and a client sends it a request every ten seconds.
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
          - {name: nginx, image: "nginx:1.29", ports: [{containerPort: 80}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 80}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: client}
    spec:
      containers:
      - name: client
        image: busybox:1.36
        command: [sh, -c, "while sleep 10; do wget -q -O /dev/null http://$WEB_SERVICE_HOST && echo request succeeded || echo request failed; done"]
  wait: 40s
  expect:
    kubectl get deployment web: 3/3
    kubectl logs client --tail=1: request succeeded
- predict:
    question: The control plane node loses power. What happens to the web server?
    choices:
    - text: It keeps running
      right: true
      why: Containers run on the workers, and Service traffic does not pass through the API server.
    - text: It stops, because nothing manages it
      why: The control plane makes decisions. It does not run your containers or carry their traffic.
  say: |
    `kubectl` cannot connect, but the web server still answers.

    No controller is running, so a lost Pod would not be replaced.
  notes: |
    The picture still works because it looks at the lab from outside. A real user would see only the error.

    The client uses the Service's cluster IP. Names no longer resolve, because both CoreDNS Pods run on the failed node.
  do:
  - fail_node control-plane-1
  wait: 2m
  expect:
    kubectl get pods: Unable to connect
- view: walkthrough
  say: Now a worker fails too. Nothing marks it `NotReady`, and nothing replaces its Pods.
  do: fail_node worker-1
  wait: 8m
  expect:
    kubectl get nodes: Unable to connect
- view: etcd
  say: |
    Both nodes are back, and etcd still has the desired state.

    Its only member is a single point of failure, so production clusters have three control plane nodes.
  do:
  - recover_node control-plane-1
  - recover_node worker-1
  wait: 4m
  expect:
    kubectl get deployment web: 3/3
    kubectl get node control-plane-1 worker-1: [control-plane-1 Ready, worker-1 Ready]
