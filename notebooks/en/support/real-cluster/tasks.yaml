context:
  find:
    run: kubectl config current-context
    wrong: kind-kind
  hint: '`kubectl config get-contexts` marks it with a star.'
  answer: |
    kubectl config current-context
    # Answer: kubernetes-admin@kubernetes
  review:
    ask: 'Before you change anything: what is the name of kubectl''s current context?'

web:
  hint: '`--min-available` is the number of Pods that must stay ready. The cell''s first line says how many replicas there are.'
  answer: |
    kubectl create deployment web --image=nginx:1.29 --replicas=2
    kubectl create poddisruptionbudget web --selector=app=web --min-available=2
    kubectl create secret generic db --from-literal=password=swordfish
    lab.run("20s")
    kubectl get pods
  checks:
  - get: pdb/web
    hint: '`pdb/web` does not exist.'
  - get: pdb/web .spec.minAvailable
    has: ^(2|100%)$
    hint: '`--min-available` is {found}, but both of the two replicas must stay available.'
    wrong:
      available=2: available=1
  - get: deployment/web secret/db
    has: web\s+secret/db
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

decode:
  hint: Select `.data.password` with `-o jsonpath`, and pipe the value into `base64 -d`.
  given: |
    kubectl get secret db -o yaml | grep password:
  answer: |
    kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
  checks:
  - sent: api
    has: ^(get|list) secrets default db\b
    or:
      cell: source
      has: \bbase64\b
    hint: The cell did not read the Secret `db`.
  - cell: output
    has: swordfish
    hint: The output is not the password. Pipe the value into `base64 -d`.
    causes:
    - cell: source
      has: base64 *$
      hint: Without `-d`, it is encoded again.
    wrong:
      ' -d': ''
  review:
    ask: Print the decoded `password` of the Secret `db`.
    setup: kubectl create secret generic db --from-literal=password=swordfish
    vary:
      db: name
      swordfish: name
    answer: kubectl get secret db -o jsonpath='{.data.password}' | base64 -d

twin-password:
  find:
    run: kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
    wrong: swordfish
  hint: kubectl now talks to the twin. Read `.data.password` again, and pipe it into `base64 -d`.
  answer: |
    kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
    # Answer: placeholder

uncordon:
  hint: A drain first cordons the node, as `kubectl cordon NODE` does. The opposite command starts with `un`.
  answer: |
    kubectl uncordon worker-1
    kubectl get nodes
  checks:
  - get: node/worker-1
    hint: '`node/worker-1` does not exist.'
  - get: node/worker-1 .spec.unschedulable
    lacks: 'true'
    hint: 'The node is still cordoned. A drain does not undo that when it fails: use `kubectl uncordon`.'
    wrong:
      uncordon worker-1: uncordon node worker-2
