title: A canary release
about: |
  A new version runs beside the stable one before it replaces it. How is the traffic divided?
steps:
- view: map
  say: |
    Two replicas run the stable version.

    The Service selects only the label `app=shop`.
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: stable
    spec:
      replicas: 2
      selector:
        matchLabels: {app: shop, track: stable}
      template:
        metadata:
          labels: {app: shop, track: stable}
        spec:
          containers:
          - {name: shop, image: "nginx:1.28"}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      selector: {app: shop}
      ports:
      - port: 80
  wait: 20s
  expect:
    kubectl get deployments: stable 2/2
- view: walkthrough
  predict:
    question: A second Deployment adds one Pod of the new version, also with `app=shop`. What share of new connections does it get?
    choices:
    - text: None
      why: A Service selects Pods by their labels, whichever Deployment owns them.
    - text: About a third
      right: true
      why: The Service now has three endpoints, and each is equally likely.
    - text: About half
      why: Connections are spread over Pods, not over Deployments.
  say: The replica counts set the canary's share of the connections.
  notes: For a share that does not depend on replicas, use the weights of an HTTPRoute.
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: canary-v2
    spec:
      replicas: 1
      selector:
        matchLabels: {app: shop, track: canary}
      template:
        metadata:
          labels: {app: shop, track: canary}
        spec:
          containers:
          - {name: shop, image: "nginx:1.29"}
  wait: 20s
  expect:
    kubectl get deployments: [canary-v2 1/1, stable 2/2]
- view: map
  say: |
    If the canary fails, scale it to zero.

    The stable Pods were never changed, so there is nothing to roll back.
  do: kubectl scale deployment canary-v2 --replicas=0
  wait: 10s
  expect:
    kubectl get deployments: [canary-v2 0/0, stable 2/2]
- say: If the canary works, update the stable Deployment and delete the canary.
  do:
  - kubectl set image deployment/stable shop=nginx:1.29
  - kubectl delete deployment canary-v2
  wait: 40s
  expect:
    kubectl rollout status deployment/stable: successfully rolled out
