title: "Case study: liveness probes under load"
about: |
  A shop runs at 80% of its capacity. What happens when it loses one Pod?
steps:
- view: traffic
  say: |
    Four replicas serve 32 requests per second. Together, they could serve 40.

    Their liveness probe requests the home page, with the default timeout of 1 second.
  images:
    shop:1.0: {ready_after: 20s, cpu_per_request: 50ms, backlog: 100, ports: [80]}
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 4
      strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: shop:1.0
            resources: {requests: {cpu: 250m}, limits: {cpu: 500m}}
            readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
            livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 25, periodSeconds: 5, failureThreshold: 2}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec: {selector: {app: shop}, ports: [{port: 80}]}
  do: [wait 30s, traffic svc/shop rps=32 timeout=5s]
  wait: 20s
  expect:
    kubectl get deployment shop: 4/4
    traffic: "Lost: 0%"
- view: walkthrough
  predict:
    question: We delete one Pod. Its replacement needs 20 seconds to start. What happens to the other three in the meantime?
    choices:
    - text: They respond slowly, but keep running
      why: That would happen without the liveness probe. With it, slow responses cause restarts.
    - text: Their containers are restarted
      right: true
      why: Overloaded Pods answer too slowly, and so fail their liveness probes.
  say: The probes wait in the same queues as the users' requests.
  do: [&delete kubectl delete $(kubectl get pods -o name | head -n 1), wait 16s]
  expect:
    kubectl get deployment shop: 0/4
- view: board
  say: The shop does not recover. Each restart sends more requests to the remaining Pods.
  notes: The application never crashed. The first Pod that comes back gets all the traffic, and fails its probe again.
  wait: 74s
  expect:
    kubectl get pods: {RESTARTS: "2"}
    traffic: {Lost: "*"}
- say: We change one setting. The probe now waits 10 seconds, and the shop recovers.
  do: >-
    kubectl patch deployment shop -p
    '{"spec": {"template": {"spec": {"containers": [{"name": "shop", "livenessProbe": {"timeoutSeconds": 10}}]}}}}'
  wait: 1m
  expect:
    traffic: "Lost: 0%"
- view: {mode: chart, selected: requests}
  say: |
    We delete a Pod again. Responses are slow for a while, but no container restarts.

    A liveness probe should fail only if a restart would help.
  do: [*delete, wait 1m]
  expect:
    kubectl get pods: {RESTARTS: "0"}
    traffic: "Lost: 0%"
