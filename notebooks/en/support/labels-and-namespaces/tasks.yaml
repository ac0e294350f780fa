service:
  hint: Take the first label in the `LABELS` column above. In YAML, a colon and a space replace its `=`.
  answer: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: default
    spec:
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 80
  checks:
  - get: service/web
    hint: The Service `web` was not created.
    causes:
    - cell: source
      has: \w=\w
      hint: 'In YAML, write a label as `key: value`, not `key=value`.'
    wrong:
      'app: web': app=web
  - get: service/web .spec.selector
    is: '{"app":"web"}'
    hint: The selector is `{found}`. Use only the label that `kubectl create deployment` gave the Pods.
    wrong:
      'app: web': 'name: web'

find:
  hint: Add `-l KEY=VALUE` to `kubectl get pods`. In the `LABELS` column above, one Pod has a different value for `app`.
  answer: kubectl get pods -l app=debug
  checks:
  - sent: api
    lacks: ^(create|update|patch|delete)
    hint: This command changes the cluster, but the task only asks you to read from it.
  - python: observe.pods(lab, "app=debug")[0].metadata.name in attempt.sent("api")
    hint: The relabeled Pod is not listed. Use `kubectl get pods` with `-l` and the Pod's new label.
    wrong:
      app=debug: debug
  - python: '[pod.metadata.labels["app"] for pod in observe.pods(lab) if pod.metadata.name in attempt.sent("api")] == ["debug"]'
    or:
      python: '[pod.metadata.labels["app"] for pod in observe.pods(lab) if pod.metadata.name in attempt.output] == ["debug"]'
    hint: Several Pods are listed. Only the relabeled one has `app=debug`.
    wrong:
      =debug: ''

fix:
  hint: Copy the `kubectl patch` command that broke the Service. Set `app` to the value that the Pods really have.
  answer: |
    kubectl patch service web -p '{"spec": {"selector": {"app": "web"}}}'
    lab.run("5s")
    kubectl describe service web | grep Endpoints
  checks:
  - python: len(observe.sent_to(lab, "web"))
    is: 4
    hint: The Service `web` needs 4 endpoints, but has {found}. Use `kubectl patch` to set `app` in its selector to the Pods' label.
    wrong:
      '"web"': '"debug"'
  - get: service/web .spec.selector
    has: '"app":"web"'
    hint: The selector is `{found}`, but the Pods of `web` have the label `app=web`.
  review:
    ask: The Service `web` has no endpoints, although its 4 Pods are ready. Find the cause, and fix it.
    setup: |
      kubectl create deployment web --image=nginx:1.29 --replicas=4
      kubectl expose deployment web --port=80 --selector=app=frontend
    answer: 'kubectl patch service web -p ''{"spec": {"selector": {"app": "web"}}}'''
    vary:
      web: name
      4:
      - 2
      - 3
      - 5

namespace:
  hint: '`kubectl get pods` needs two flags here: one for all namespaces, and one that filters by label.'
  given: |
    kubectl create namespace shop
    kubectl create deployment db --image=redis:8.2 -n shop
    kubectl expose deployment db --port=6379 -n shop
    lab.run("15s")
  answer: |
    kubectl get pods -A -l app=db
  checks:
  - get: service/db -n shop
    hint: The Service `db` is missing in `shop`. Keep the other commands as they are.
  - sent: api
    has: ^list pods \* db-
    hint: The cell did not search all namespaces for the Pod.
    causes:
    - cell: source
      has: pods.* -a\b
      hint: The flag for all namespaces is a capital letter.
    - cell: source
      has: get pods.* (-n|--namespace)
      hint: '`-n` chooses only one namespace.'
    wrong:
      -A: -n shop
  - sent: api
    lacks: ^list pods \* (?!db-)
    or:
      cell: output
      has: \bdb-
      lacks: \bweb-|kube-
    hint: Other Pods are listed too. Filter by the label.
    wrong:
      ' -l app=db': ''
