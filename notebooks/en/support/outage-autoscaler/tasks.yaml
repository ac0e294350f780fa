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

minimum:
  hint: 'In JSON, a field has the form `"FIELD": VALUE`. The name needs double quotes, and a number has none.'
  answer: |
    kubectl patch hpa shop -p '{"spec":{"minReplicas":6}}'
    lab.run("70s")
    kubectl get deployment shop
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
    vary: {shop: name, 6: [4, 5, 8]}
