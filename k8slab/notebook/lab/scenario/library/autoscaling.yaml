title: Autoscaling
about: |
  A HorizontalPodAutoscaler sets the number of replicas. How does it react when the load starts, and when it stops?
steps:
- view: map
  say: |
    One replica requests 200m of CPU.

    A HorizontalPodAutoscaler aims for an average usage of 50% of that request.
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: php-apache}
    spec:
      replicas: 1
      selector: {matchLabels: {run: php-apache}}
      template:
        metadata: {labels: {run: php-apache}}
        spec:
          containers:
          - name: php-apache
            image: registry.k8s.io/hpa-example
            ports: [{containerPort: 80}]
            resources: {limits: {cpu: 500m}, requests: {cpu: 200m}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: php-apache}
    spec: {selector: {run: php-apache}, ports: [{port: 80}]}
  do: kubectl autoscale deployment php-apache --cpu=50% --min=1 --max=10
  wait: 1m
  expect:
    kubectl get deployment php-apache: 1/1
- view: board
  predict:
    question: A client sends requests nonstop. How many replicas are there five minutes later?
    choices:
    - text: "1"
      why: A single replica uses far more than the 50% target, so the autoscaler adds more.
    - text: Between 4 and 9
      right: true
      why: "Desired replicas = current replicas × current usage ÷ target usage."
    - text: "10"
      why: Scaling stops when the average reaches the target. The maximum is only a limit.
  say: |
    The autoscaler adds replicas until each uses about half of its 200m request.
  notes: |
    `kubectl get hpa` shows the current and the target usage. Metrics arrive every 15 seconds, so scaling is never instant.
  do: >-
    kubectl create deployment load --image=busybox:1.36 --
    sh -c "while sleep 0.01; do wget -q -O- http://php-apache; done"
  wait: 5m
  expect:
    kubectl top pods -l run=php-apache: {CPU(cores): "*"}
- view: walkthrough
  say: The load stopped a minute ago, but all replicas are still running. This wait is the stabilization window.
  do: kubectl delete deployment load
  wait: 1m
  expect:
    kubectl get hpa php-apache -o jsonpath='{.status.conditions[0].reason}': ScaleDownStabilized
- view: {mode: chart, selected: replicas}
  say: After the stabilization window, it scales down to one replica.
  wait: 7m
  expect:
    kubectl get deployment php-apache: 1/1
