scale:
  hint: Use `kubectl scale KIND NAME` with the flag `--replicas`.
  answer: |
    kubectl scale deployment shop --replicas=6
    lab.run("1m")
    kubectl get deployment shop
    %traffic
  wait: 0s
  checks:
  - get: deployment/shop .spec.replicas
    is: 6
    hint: '`shop` has {found} replicas, but needs 6.'
    wrong:
      =6: =4

endpoints:
  find:
    get: endpointslices -l kubernetes.io/service-name=shop .items[*].endpoints[*].addresses[0]
    count: true
    wrong: '2'
  hint: '`kubectl describe service shop` lists the endpoints. It shortens a long list, and says how many more there are.'
  answer: |
    kubectl describe service shop | grep Endpoints
    # Answer: 6
  review:
    ask: How many endpoints does the Service `shop` have?
    setup: |
      kubectl create deployment shop --image=nginx:1.29 --replicas=6
      kubectl expose deployment shop --port=80
      lab.run("20s")
    vary:
      shop: name
      6:
      - 4
      - 5
      - 7

top:
  hint: "`kubectl top` takes a kind of object: nodes or Pods."
  answer: kubectl top pods
  wait: 0s
  checks:
  - cell: output
    has: (?s)(shop-\S+ +(shop +)?\d+m.*){6}
    hint: The cell did not show the CPU usage of all six Pods.
    wrong: {pods: nodes}

busy-pods:
  find:
    run: |
      for pod in $(kubectl top pods -l app=shop --sort-by=cpu --no-headers | awk '{print $1}'); do
        kubectl get pod $pod -o jsonpath='{.spec.nodeName},{.spec.containers[0].image},{.metadata.creationTimestamp} '
      done
    choices:
      node: ^([^,]+),\S+ \1,\S+ (?!.*\1)
      image: ^[^,]+,([^,]+),\S+ \S+ (?!.*\1)
      age: ^\S+,(\S+) \S+ (?!.*\1)
    wrong: node
  hint: Find the busy Pods in `kubectl get pods -o wide`, and compare their columns with those of the others.
  answer: |
    kubectl get pods -o wide
    lab.diagnose()
    # Answer: age

limit:
  hint: '`kubectl set env` takes the object, and then `NAME=VALUE`.'
  answer: |
    kubectl set env deployment/shop MAX_REQUESTS=30
    lab.run("30s")
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].env[?(@.name=="MAX_REQUESTS")].value
    is: 30
    hint: The variable `MAX_REQUESTS` must have the value 30. Its name is case-sensitive.
    wrong:
      MAX_REQUESTS: max_requests
  review:
    ask: Set the environment variable `MAX_REQUESTS` of the Deployment `shop` to 30.
    setup: kubectl create deployment shop --image=nginx:1.29
    answer: kubectl set env deployment/shop MAX_REQUESTS=30
    vary:
      shop: name
      30:
      - 20
      - 50
      - 100

no-endpoints:
  hint: Use `kubectl patch` to change the Service's `spec.selector`.
  given: |
    lab = lab.fork(at="30s")
    lab.run("5s")
    load = lab.traffic("svc/shop", rps=20, connections=50)
  answer: |
    kubectl patch service shop -p '{"spec": {"selector": {"app": "maintenance"}}}'
    lab.run("30s")
    kubectl describe service shop | grep Endpoints
    load.stop()
  wait: 0s
  checks:
  - get: service/shop .spec.selector.app
    is: maintenance
    hint: 'The Service''s selector has `app: {found}`, but needs `app: maintenance`.'
    wrong:
      '"spec": {"selector"': '"metadata": {"labels"'
