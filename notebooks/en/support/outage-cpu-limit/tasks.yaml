top:
  hint: '`kubectl top` takes a kind, as `kubectl get` does. Copy the first line, and change the kind.'
  answer: |
    kubectl top nodes
    kubectl top pods
  wait: 0s
  checks:
  - sent: api
    has: ^(get|list) pods\.metrics\.k8s\.io \S+ api-
    hint: The cell did not read the usage of the `api` Pods. Use `kubectl top` with `pods`.
    causes:
    - cell: source
      has: kubectl +get
      hint: '`kubectl get` does not show usage.'
    wrong:
      top pods: get pods

stat:
  hint: Everything after `--` runs in the container. The Linux command `cat FILE` prints a file.
  answer: kubectl exec deployment/api -- cat /sys/fs/cgroup/cpu.stat
  wait: 0s
  checks:
  - sent: api
    has: ^\w+ pods/exec default api-
    hint: The cell did not run a command in a container of `api`.
  - cell: output
    has: nr_throttled\s+\d+
    hint: Run `cat` with the path `/sys/fs/cgroup/cpu.stat`.
    wrong:
      cat: ls
  review:
    ask: The Pods of the Deployment `api` are slow. Print the cgroup file that shows how often one of them was throttled.
    setup:
    - lab = lesson.lab()
    - lab.traffic("svc/api", rps=30, duration="10s")

limit:
  hint: The flag has the form `--limits=RESOURCE=AMOUNT`, and the resource is `cpu`. Leave out `--requests`.
  answer: |
    kubectl set resources deployment api --limits=cpu=500m
    lab.run("20s")
  wait: 0s
  checks:
  - get: deployment/api .spec.template.spec.containers[0].resources.limits.cpu
    is: 500m
    hint: The CPU limit is {found}. Use `--limits=cpu=500m`.
    causes:
    - cell: source
      has: cpu=\d+(\s|$)
      hint: Without the `m`, the number counts whole CPUs.
    wrong:
      500m: 500
  - get: deployment/api .spec.template.spec.containers[0].resources.requests.cpu
    is: 100m
    hint: The CPU request is {found}. Change only the limit.
    wrong: {500m: 500m --requests=cpu=500m}
