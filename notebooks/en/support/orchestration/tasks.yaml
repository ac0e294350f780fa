db:
  hint: The form is `kubectl run NAME --image=IMAGE`. The tag after the colon is part of the image's name.
  answer: |
    kubectl run db --image=redis:8.2
    lab.run("15s")
    kubectl get pods -o wide
  wait: 15s
  checks:
  - get: pod/db
    hint: There is no Pod named `db`. The name comes directly after `kubectl run`.
    wrong: {run db: run redis}
  - get: pod/db .spec.containers[0].image
    image: redis:8.2
    hint: The image is `{found}`, but must be `redis:8.2`. The part after the colon is its version.
    wrong:
      redis:8.2: redis
  - python: observe.pods(lab, ready=True)
    hint: The Pod `db` does not start.
  review:
    ask: Start a standalone Pod named `db` from the image `redis:8.2`, and let 15 seconds pass.
    vary: {db: name, "redis:8.2": ["redis:8.2", "nginx:1.29", "nginx:1.28"]}

logs:
  hint: Replace `POD` with the name of the shop's Pod. It comes directly after `kubectl run` in the command above.
  given: |
    kubectl run shop-1 --image=shop:1.0 --env=DB=$(kubectl get pod db -o jsonpath={.status.podIP})
    lab.run("30s")
  answer: |
    kubectl logs shop-1
  done: With `--tail=3`, you get only the last three lines.
  checks:
  - run: kubectl logs shop-1
    has: order saved
    hint: Later steps need the Pod `shop-1`. Keep it as it is.
  - sent: api
    has: '^get pods/log default shop-1 '
    hint: The cell did not read the log of `shop-1`.
    causes:
    - sent: api
      has: '^get pods/log default db '
      hint: That is the database's log.
    - cell: source
      lacks: logs.*shop-1\b
      hint: '`kubectl logs` needs the exact name of the Pod, which is `shop-1`.'
    wrong:
      logs shop-1: logs shop

declare:
  hint: Change only the value after `DB=`. `kubectl expose` has created a Service, and its name works as a hostname.
  given: |
    kubectl create deployment db --image=redis:8.2
    kubectl expose deployment db --port=6379
    kubectl create deployment shop --image=shop:1.0 --replicas=3
  answer: |
    kubectl set env deployment/shop DB=db
    lab.run("1m")
    kubectl get deployments,services
  done: Pods can use a Service's name as a hostname.
  checks:
  - get: service/db .spec.ports[0].port
    is: 6379
    hint: The database needs a Service named `db`, with port 6379. Use `kubectl expose`.
  - get: deployment/shop {.spec.template.spec.containers[0].env[?(@.name=="DB")].value}
    lacks: ^[\d.]+$
    hint: '`DB` is the IP address `{found}`. What does a Service give you that never changes?'
    causes:
    - get: deployment/shop {.spec.template.spec.containers[0].env[?(@.name=="DB")].value}
      has: ^10\.244\.
      hint: A new Pod gets a new address.
    wrong:
      DB=db: DB=10.244.2.2
  - get: deployment/shop {.spec.template.spec.containers[0].env[?(@.name=="DB")].value}
    has: (?i)^db(\.default(\.svc(\.cluster\.local\.?)?)?)?$
    hint: '`DB` is `{found}`, but must be the name of the Service.'
    causes:
    - get: deployment/shop {.spec.template.spec.containers[0].env[?(@.name=="DB")].value}
      has: :\d
      hint: Leave out the port.
    wrong:
      DB=db: DB=redis
  - python: '[port for _, port in observe.endpoints(lab, "db", 6379)] == [6379]'
    hint: The Service `db` does not reach Redis. Keep the `kubectl expose` line as it was.
  review:
    ask: The Deployment `shop` reads its database's address from the variable `DB`. The Deployment `db` runs Redis on port 6379. Connect them in a way that survives a restart of the database.
    setup: |
      kubectl create deployment db --image=redis:8.2
      kubectl create deployment shop --image=nginx:1.29
    answer: |
      kubectl expose deployment db --port=6379
      kubectl set env deployment/shop DB=db
    vary: {shop: name, db: [store, cache, orders]}

publish:
  hint: Use `kubectl expose deployment NAME --port=PORT`, as you did for `db`. Add the flag that gives the Service a node port.
  answer: |
    kubectl expose deployment storefront --port=80 --type=NodePort
    lab.run("5s")
    kubectl get services
  wait: 5s
  checks:
  - get: service/storefront
    hint: There is no Service named `storefront`. Look at how you created the Service `db`.
    wrong: {storefront: shop}
  - get: service/storefront .spec.ports[0].nodePort
    hint: This Service works only inside the cluster. Choose another type.
    wrong: {" --type=NodePort": ""}
  - run: curl -s -m 3 worker-1:$(kubectl get service storefront -o jsonpath='{.spec.ports[0].nodePort}')
    has: shop 1\.0
    hint: The Service does not reach the front end. The Deployment `storefront` listens on port 80.
    wrong: {"=80": "=6379"}
