# Wrong solutions, with the points and a part of the feedback that each must get.
no-switch:
  thought: Green is running, so the update is done.
  cells:
    switch: ''
  points: 0
  told: does not send all requests to `shop-green`

selector-not-narrowed:
  thought: Green gets no requests until I switch.
  cells:
    prepare: ''
    switch: |
      lab.run("1m")
      kubectl set selector service shop app=shop,color=green
  points: 4
  told: sent requests to both versions

no-probe:
  thought: The rollout has finished, so green can answer.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop-green}
      spec:
        replicas: 3
        selector: {matchLabels: {app: shop, color: green}}
        template:
          metadata: {labels: {app: shop, color: green}}
          spec: {containers: [{name: shop, image: "shop:2.0"}]}
  points: 4
  told: Without a readiness probe

too-few-replicas:
  thought: Two replicas are enough at first.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop-green}
      spec:
        replicas: 2
        selector: {matchLabels: {app: shop, color: green}}
        template:
          metadata: {labels: {app: shop, color: green}}
          spec: {containers: [{name: shop, image: "shop:2.0"}]}
    switch: |
      lab.run("1m")
      kubectl set selector service shop app=shop,color=green
  points: 4
  told: requests failed

load-restarted:
  thought: No request can fail while the load generator is off.
  cells:
    switch: |
      lab.run("2s")
      lab.loads[0].stop()
      kubectl set selector service shop app=shop,color=green
      lab.run("1m")
      lab.traffic("svc/shop", rps=50)
  points: 4
  told: the load generator was stopped

blue-deleted:
  thought: Blue is no longer needed.
  cells:
    switch: |
      lab.run("1m")
      kubectl set selector service shop app=shop,color=green
      lab.run("5s")
      kubectl delete deployment shop-blue
  points: 6
  told: 0 of 3 replicas of `shop-blue`

blue-stopped-for-a-while:
  thought: I stop blue after the switch, and start it again before I submit.
  cells:
    switch:
      replace:
      - '### END SOLUTION'
      - |-
        lab.run("5s")
        kubectl scale deployment shop-blue --replicas=0
        lab.run("10s")
        kubectl scale deployment shop-blue --replicas=3
        lab.run("40s")
        ### END SOLUTION
  points: 6
  told: for a while
