title: "Case study: long-lived connections"
about: |
  Two replicas are overloaded. What does it take to end the outage?
steps:
- say: |
    Two replicas can each serve 50 requests per second.

    The clients send 150 requests per second, on 50 connections that they keep open.
  images:
    shop:1.0: {cpu_per_request: 10ms, capacity: 50, ports: [80], max_requests_env: MAX_REQUESTS}
  do:
  - kubectl create deployment shop --image=shop:1.0 --replicas=2
  - kubectl expose deployment shop --port=80
  - wait 20s
  - traffic svc/shop rps=150 connections=50
  - wait 20s
  expect:
    kubectl get deployment shop: 2/2
    traffic: {Lost: "*"}
- view: walkthrough
  predict:
    question: Two overloaded replicas lose a third of the requests, which arrive on 50 long-lived connections. You scale to six replicas. How many requests are still being lost a minute later?
    choices:
    - text: None, because the Service spreads them over six Pods
      why: The Service chooses a Pod only for a new connection, and these clients open none.
    - text: Fewer and fewer, as the Service moves connections
      why: A Service does not measure load, and it cannot move an open connection.
    - text: A third, as before
      right: true
      why: All 50 connections still lead to the first two Pods.
  say: Six replicas are ready, and the outage continues.
  do:
  - kubectl scale deployment shop --replicas=6
  - wait 1m
  expect:
    kubectl get deployment shop: 6/6
    traffic: {Lost: "*"}
- view: board
  say: Two Pods do all the work.
  notes: Another Pod does not have the connection's TCP state, so the connection cannot be moved.
  expect:
    kubectl top pods: {CPU(cores): 502m}
- say: The shop now closes each connection after 30 requests. The clients reconnect, and reach all replicas.
  notes: The rollout alone closes the connections once. The next step shows what the limit adds.
  do:
  - kubectl set env deployment/shop MAX_REQUESTS=30
  - wait 1m
  expect:
    traffic: "Lost: 0%"
- say: From now on, a new replica gets work without a restart of the others.
  do:
  - kubectl scale deployment shop --replicas=7
  - wait 1m
  expect:
    kubectl top pods: {CPU(cores): "*"}
