title: "Case study: a traffic spike"
about: |
  A shop has an autoscaler. What happens when its traffic suddenly grows fivefold?
steps:
- view: traffic
  say: |
    Two replicas serve 8 requests per second. Each could serve 10, and needs 45 seconds to start.

    The autoscaler aims for 60% CPU, with up to ten replicas.
  images:
    shop:1.0: {ready_after: 45s, cpu_per_request: 50ms, backlog: 50, ports: [80]}
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: shop:1.0
            resources: {requests: {cpu: 500m}, limits: {cpu: 500m}}
            readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec: {selector: {app: shop}, ports: [{port: 80}]}
  do:
  - kubectl autoscale deployment shop --min=2 --max=10 --cpu=60%
  - wait 1m
  - traffic svc/shop rps=8 timeout=4s
  wait: 40s
  expect:
    traffic: "Lost: 0%"
- view: walkthrough
  predict:
    question: A spike adds 34 requests per second, for 42 in total. How many replicas does the autoscaler ask for at first?
    choices:
    - text: Four, which is too few
      right: true
      why: Two replicas at 100% call for four at 60%. The next round waits until those are ready and overloaded.
    - text: Seven, which brings the usage down to the target
      why: It gets there, but only in a second round. The CPU limit hides how large the spike is.
    - text: Ten, because the Pods are overloaded
      why: The autoscaler does not see lost requests. It only compares the CPU usage with its target.
  say: A throttled Pod never shows more than 100%, so the autoscaler needs two rounds.
  notes: "Desired replicas = current replicas × current usage ÷ target usage."
  do:
  - traffic svc/shop rps=0s=34,3m=34,181s=0 timeout=4s
  - wait 7s
  expect:
    kubectl get deployment shop: 2/4
- view: board
  say: Four replicas are overloaded too. The second round of Pods is still starting.
  wait: 83s
  expect:
    kubectl get deployment shop: 4/7
    traffic: {Lost: "*"}
- view: {mode: chart, selected: replicas}
  say: The shop recovers after more than two minutes.
  wait: 80s
  expect:
    kubectl get deployment shop: 7/7
    traffic: "Lost: 0%"
- view: board
  say: The spike ends. Before the next one, we raise the minimum to six replicas.
  do: |
    kubectl patch hpa shop -p '{"spec": {"minReplicas": 6}}'
  wait: 6m
  expect:
    kubectl get deployment shop: 6/6
- say: |
    The same spike now loses no requests.

    Only replicas that are already running can serve the start of a spike. Raise `minReplicas` before you expect one.
  do: traffic svc/shop rps=34 timeout=4s
  wait: 10s
  expect:
    traffic: "Lost: 0%"
