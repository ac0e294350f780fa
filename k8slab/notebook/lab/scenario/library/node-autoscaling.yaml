title: Node autoscaling
about: |
  Pending Pods bring a new node. How long does that take, and when does the node leave again?
lab:
  node_groups:
    pool: {min: 1, max: 4, cpu: "2", system_reserved: {cpu: 100m}}
steps:
- say: |
    The only worker has room for three replicas of the shop. Each can serve 10 requests per second.

    The Cluster Autoscaler may add three more nodes.
  images:
    shop:1.0: {ready_after: 2s, cpu_per_request: 50ms, capacity: 10, backlog: 30, ports: [80]}
  install: cluster-autoscaler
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
            resources: {requests: {cpu: 500m}}
            readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec: {selector: {app: shop}, ports: [{port: 80}]}
  wait: 15s
  expect:
    kubectl get deployment shop: 2/2
- view: walkthrough
  predict:
    question: A sale brings 45 requests per second, and we scale to six replicas. How many are ready two minutes later?
    choices:
    - text: Six, on two nodes
      why: The autoscaler reacts within seconds, but this cloud needs three minutes to start a machine.
    - text: Three, and the others are Pending
      right: true
      why: The new node has been requested, but it is still starting.
  say: Until the new node arrives, a third of the requests are lost.
  notes: The autoscaler reacts to unschedulable Pods, not to CPU usage.
  do:
  - kubectl scale deployment shop --replicas=6
  - traffic svc/shop rps=0s=45,230s=45,231s=0 timeout=5s
  wait: 2m
  expect:
    kubectl get deployment shop: 3/6
    traffic: {Lost: "*"}
- say: After three minutes, the new node joins.
  wait: 105s
  expect:
    kubectl get deployment shop: 6/6
    traffic: "Lost: 0%"
- view: board
  say: The sale ends, and we return to two replicas. A colleague has left a single Pod on the new node.
  do:
  - kubectl cordon pool-1
  - kubectl run preview --image=nginx:1.29
  - wait 10s
  - kubectl uncordon pool-1
  - kubectl scale deployment shop --replicas=2
  notes: The cordon only makes sure that the Pod lands on pool-2.
  wait: 10s
  expect:
    kubectl get deployment shop: 2/2
- predict:
    question: An unneeded node is removed after 10 minutes. Is the almost empty node still there after 12?
    choices:
    - text: No, its Pod has moved to the other node
      why: Pods do not move. A controller replaces them, and this Pod has none.
    - text: Yes, the single Pod keeps it
      right: true
      why: The autoscaler does not evict a Pod that no controller would replace.
  say: One forgotten Pod keeps a whole node. A strict disruption budget or a local volume can do the same.
  wait: 12m
  expect:
    kubectl logs -n kube-system deploy/cluster-autoscaler --tail=1: default/preview is not replicated
- view: walkthrough
  say: Without that Pod, the node is unneeded.
  notes: The autoscaler checks a blocked node every 5 minutes. Then the 10 minutes begin.
  do: kubectl delete pod preview
  wait: 15m
  expect:
    kubectl logs -n kube-system deploy/cluster-autoscaler --tail=1: pool-2 removed
