hpa:
  hint: Use `kubectl get KIND`. A short name works in place of the kind.
  answer: kubectl get hpa
  wait: 0s
  checks:
  - sent: api
    lacks: ^(create|update|patch|delete)
    hint: This command changes the cluster, but the task only asks you to read from it.
  - sent: api
    has: ^(get|list) horizontalpodautoscalers\S* \S+ shop\b
    hint: Use `kubectl get` with the resource type `hpa`.
    wrong:
      hpa: deployments

events:
  hint: Use `kubectl describe KIND NAME`. The autoscaler's name is in the `NAME` column of the previous task's output.
  answer: kubectl describe hpa shop | grep "New size"
  wait: 0s
  checks:
  - sent: api
    has: ^list events.*kind=HorizontalPodAutoscaler
    or:
      cell: output
      has: 'SuccessfulRescale.*New size: 4'
    hint: The cell did not read the autoscaler's Events. Describe `hpa shop`.
    causes:
    - cell: source
      has: deploy
      hint: The Events belong to the autoscaler, not to the Deployment.
    wrong:
      hpa: deployment

ceiling:
  find:
    python: '[round(100 * float(one.limits["cpu"].replace("m", "e-3")) / float(one.requests["cpu"].replace("m", "e-3"))) for one in [lab.get("deployment/shop").spec.template.spec.containers[0].resources]]'
    wrong: '60'
  hint: '`kubectl describe deployment shop` shows the request and the limit. A container cannot use more than its limit.'
  answer: |
    kubectl describe deployment shop | grep -A 3 Limits
    lab.diagnose()
    # Answer: 100
  review:
    ask: What is the highest CPU usage that a Pod of `shop` can sustain, as a percentage of its request?
    setup: |
      kubectl create deployment shop --image=nginx:1.29
      kubectl set resources deployment shop --requests=cpu=200m --limits=cpu=300m
    answer: |
      kubectl describe deployment shop
      # Answer: 150
    vary:
      shop: name

limited:
  find:
    get: hpa/shop .status.conditions[?(@.type=="ScalingLimited")].status
    wrong: 'True'
  hint: '`kubectl describe hpa shop` lists the conditions. A status is `True` or `False`.'
  answer: |
    kubectl describe hpa shop | grep ScalingLimited
    # Answer: False

minimum:
  hint: Use `kubectl patch` or `kubectl edit`. The field is directly under the autoscaler's `spec`.
  answer: |
    kubectl patch hpa shop -p '{"spec":{"minReplicas":6}}'
    lab.run("70s")
    kubectl get deployment shop
    lab.traffic("svc/shop", rps=34, timeout="4s", duration="30s")
  wait: 0s
  checks:
  - get: hpa/shop .spec.minReplicas
    is: 6
    hint: 'The minimum is {found}. Write `"minReplicas": 6`.'
    causes:
    - cell: source
      has: '"\d+"'
      hint: Write the number without quotes.
    wrong:
      minReplicas: maxReplicas
  review:
    ask: A sale starts in ten minutes. Make the autoscaler `shop` keep at least 6 replicas.
    setup:
    - kubectl create deployment shop --image=nginx:1.29
    - kubectl autoscale deployment shop --min=2 --max=10 --cpu=60%
    answer: kubectl patch hpa shop -p '{"spec":{"minReplicas":6}}'
    vary:
      shop: name
      6:
      - 4
      - 5
      - 8

full-target:
  hint: '`kubectl autoscale` takes `--min`, `--max` and `--cpu`. Write the target with a percent sign.'
  given: |
    lab = lab.fork(at="2m")
    lab.run("5s")
    kubectl delete hpa shop
  answer: |
    kubectl autoscale deployment shop --min=2 --max=10 --cpu=100%
    load = lab.traffic("svc/shop", rps=34, timeout="4s")
    lab.run("1m")
    kubectl get hpa
  wait: 0s
  checks:
  - get: hpa/shop {.spec.minReplicas} {.spec.maxReplicas} {.spec.metrics[*].resource.name} {.spec.metrics[*].resource.target.averageUtilization}
    is: 2 10 cpu 100
    hint: The autoscaler `shop` needs 2 to 10 replicas, and a CPU target of 100%.
    wrong:
      '--min=2 ': ''
