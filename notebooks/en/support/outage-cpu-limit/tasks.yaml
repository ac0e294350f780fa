capacity:
  find:
    python: '[round(50 * spec.replicas * float(spec.template.spec.containers[0].resources.limits["cpu"].replace("m", "e-3"))) for spec in [lab.get("deployment/api").spec]]'
    wrong: '10'
  hint: '`kubectl describe deployment api` shows the replicas and the limit. 1000m is one CPU.'
  answer: |
    kubectl describe deployment api
    # Answer: 30
  review:
    ask: One request takes 20 ms of CPU time. How many requests per second can the Deployment `api` serve at its CPU limits?
    setup: lab = lesson.lab()

top:
  hint: '`kubectl top` takes a kind, as `kubectl get` does. Copy the command above, and change the kind.'
  given: |
    kubectl top nodes
  answer: |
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
  hint: Use `kubectl exec`. Everything after `--` runs in the container, and `cat FILE` prints a file.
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

warnings:
  find:
    get: events --field-selector type=Warning,involvedObject.kind=Pod
    count: true
    wrong: '3'
  hint: '`kubectl get events` has a column `TYPE`.'
  answer: |
    kubectl get events --field-selector type=Warning
    lab.diagnose()
    # Answer: 0

limit:
  hint: '`kubectl set resources` takes `--limits=RESOURCE=AMOUNT`. Leave out `--requests`.'
  answer: |
    kubectl set resources deployment api --limits=cpu=500m
    lab.run("20s")
    lab.traffic("svc/api", rps=burst, timeout="2s", retries=2, duration="30s")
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
    wrong:
      500m: 500m --requests=cpu=500m

sweep:
  hint: Divide the attempts among the replicas. Each takes 20 ms, and 1 ms of CPU time per second is 1m.
  answer: |
    lab.sweep("""
        kubectl set resources deployment api --limits=cpu={limit}
        wait 20s
        traffic svc/api rps=0s=15,5s=15,6s=40,15s=40,16s=15 timeout=2s retries={retries}
        wait 40s
    """, limit=["200m", "250m", "300m"], retries=[0, 2], at="30s", measure=["lost", "p99_ms"])
  wait: 0s
  checks:
  - cell: source
    has: \b300m|\.30*\b
    hint: The sweep has no run with that limit. How many milliseconds of CPU time does one replica need per second?
    wrong:
      '"200m", "250m", "300m"': '"900m"'
  - python: result is not None
    hint: The sweep did not finish. Change only the blank.

at-night:
  hint: Start from the traffic pattern `burst`. Each pair is `TIME=RATE`.
  answer: |
    lab = lab.fork(at="30s")
    lab.run("5s")
    night = "0s=5,5s=5,6s=40,15s=40,16s=5"
    lab.traffic("svc/api", rps=night, timeout="2s", retries=2, duration="45s")
  wait: 0s
  checks:
  - python: night.replace(" ", "")
    has: ^([0-4]s=5,)*5s=5,6s=40,(\d+s=40,)*15s=40,16s=5(,\d+s=5)*$
    hint: The rate must be 5 until `5s`, 40 from `6s` to `15s`, and 5 again from `16s`.
    wrong:
      16s=5: 16s=15
