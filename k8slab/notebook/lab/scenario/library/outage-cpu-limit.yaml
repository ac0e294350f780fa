title: "Case study: a CPU limit and retries"
about: |
  An API has a CPU limit, and its clients retry failed requests. How does it cope with a short burst?
steps:
- view: traffic
  say: |
    Three replicas serve 15 requests per second. At their CPU limit of 200m, they could serve 30.

    Clients wait 2 seconds, and retry twice.
  images:
    api:1.0: {cpu_per_request: 20ms, backlog: 50, ports: [80]}
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec:
      replicas: 3
      selector: {matchLabels: {app: api}}
      template:
        metadata: {labels: {app: api}}
        spec:
          containers:
          - name: api
            image: api:1.0
            resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 80}]}
  do: [wait 15s, traffic svc/api rps=15 timeout=2s retries=2]
  wait: 20s
  expect:
    traffic: "Lost: 0%"
- view: board
  predict:
    question: A burst adds 25 requests per second for ten seconds. What happens a minute after it has ended?
    choices:
    - text: All requests succeed again
      why: The queues drain only if the load falls below the capacity. With the retries, it never does.
    - text: Every request still fails
      right: true
      why: Each failed request comes back twice, so the normal traffic alone now overloads the Pods.
  say: |
    15 requests per second have become 45 attempts.

    Each Pod is throttled at its limit, although the nodes are almost idle.
  notes: All Pods are ready, and there is no Event. Only `kubectl top` and the cgroup's `cpu.stat` show the cause.
  do: [&burst traffic svc/api rps=25 timeout=2s retries=2 duration=10s, wait 1m, kubectl top node worker-1]
  expect:
    kubectl top pods: 200m
    traffic: ["Lost: 100%", "with retries: 45"]
- view: walkthrough
  say: To confirm the cause, we raise one Pod's limit a little. It uses all the extra CPU.
  do: >-
    kubectl patch $(kubectl get pods -o name | head -n 1) --subresource=resize -p
    '{"spec": {"containers": [{"name": "api", "resources": {"limits": {"cpu": "250m"}}}]}}'
  wait: 20s
  expect:
    kubectl top pods: {CPU(cores): 250m}
- view: traffic
  say: We raise the limit to 500m. The new Pods can serve all the attempts, so the storm ends.
  notes: The CPU request stays at 100m, so the Pods reserve no more of the nodes than before.
  do: kubectl set resources deployment api --limits=cpu=500m
  wait: 1m
  expect:
    traffic: "Lost: 0%"
- say: |
    The same burst now passes, and no request is lost.

    Set a CPU limit for the peak, not for the average.
  do: *burst
  expect:
    traffic: "Lost: 0%"
