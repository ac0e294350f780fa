webhook:
  hint: 'The webhook needs `clientConfig.service` and `rules`. A rule has four lists: `apiGroups` (`""` for Pods), `apiVersions`, `operations` and `resources`.'
  answer: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: policy
    webhooks:
    - name: pods.policy.example.com
      rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
      clientConfig:
        service:
          namespace: policy
          name: policy
      failurePolicy: Fail
      sideEffects: None
      admissionReviewVersions: [v1]
  wait: 1s
  checks:
  - get: validatingwebhookconfiguration/policy .webhooks[*].name
    is: pods.policy.example.com
    hint: There is no ValidatingWebhookConfiguration `policy` with the one webhook `pods.policy.example.com`.
  - get: validatingwebhookconfiguration/policy {.webhooks[0].rules[*].operations[*]} {.webhooks[0].rules[*].resources[*]}
    is: CREATE pods
    hint: The rule must list only the operation `CREATE` and the resource `pods`.
  - run: for name in default policy; do kubectl run test -n $name --image=nginx:1.29 --dry-run=server 2>&1; done
    has: (?s)placeholder.*placeholder
    hint: The policy server must approve new Pods in every namespace. Check the Service and the rule's API group and version, and use no selector.
    wrong:
      'namespace: policy': 'namespace: default'
  - get: validatingwebhookconfiguration/policy .webhooks[0].failurePolicy
    is: Fail
    hint: 'This lesson needs `failurePolicy: Fail`.'

server-node:
  find:
    get: pods -n policy .items[*].spec.nodeName
    wrong: worker-2
  hint: '`kubectl get pods -n policy -o wide` has a column `NODE`.'
  answer: |
    kubectl get deployments -A
    kubectl get pods -n policy -o wide
    # Answer: worker-1

events:
  hint: A Deployment does not create Pods itself. It creates another object, which keeps the right number of replicas running.
  answer: kubectl describe replicaset -l app=shop
  done: The API server failed to call the webhook, so it rejected each Pod.
  checks:
  - sent: api
    has: ^list events\S* default shop-\w+\.
    hint: The cell did not read the events of the object that creates the shop's Pods.
    causes:
    - cell: source
      has: deploy
      hint: A Deployment does not create Pods itself. Describe the kind of object that it creates for this.
    wrong:
      replicaset: deployment

why-down:
  find:
    get: events -n policy .items[*].message
    choices:
      cpu: Insufficient cpu
      image: Failed to pull
      webhook: failed calling webhook
    wrong: cpu
  hint: Read the events in its namespace, with `kubectl describe replicaset -n policy`.
  answer: |
    kubectl describe replicaset -n policy | tail -1
    lab.diagnose()
    # Answer: webhook
  review:
    ask: 'Why does the Deployment in the namespace `policy` have no ready Pod: `cpu`, `image` or `webhook`?'
    setup:
    - lab = lesson.lab()
    - |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata:
        name: policy
      webhooks:
      - name: pods.policy.example.com
        rules:
        - apiGroups: [""]
          apiVersions: [v1]
          operations: [CREATE]
          resources: [pods]
        clientConfig:
          service:
            namespace: policy
            name: policy
        failurePolicy: Fail
        sideEffects: None
        admissionReviewVersions: [v1]
    - |
      kubectl scale deployment policy -n policy --replicas=0
      lab.run("10s")
      kubectl scale deployment policy -n policy --replicas=1
      lab.run("5s")
    answer: |
      kubectl describe replicaset -n policy
      # Answer: webhook

emergency:
  hint: Use `kubectl delete KIND NAME`. This kind belongs to no namespace, so you need no `-n`.
  answer: |
    kubectl delete validatingwebhookconfiguration policy
    kubectl rollout restart deployment shop
    lab.run("15s")
    kubectl get deployment shop
  wait: 15s
  checks:
  - get: deployment/shop .status.readyReplicas
    is: 3
    hint: The shop does not have its 3 ready Pods.
    causes:
    - cell: source
      has: delete +(deploy|po|svc|service|ns|namespace)
      hint: Delete the webhook's configuration, not its server.
    - get: validatingwebhookconfiguration/policy
      hint: The `validatingwebhookconfiguration` named `policy` still exists.
    wrong:
      validatingwebhookconfiguration policy: deployment policy -n policy
  review:
    ask: The API server rejects the Pods of `shop`, because the webhook `policy` does not answer. Bring the shop back.
    setup:
    - lab = lesson.lab()
    - |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata:
        name: policy
      webhooks:
      - name: pods.policy.example.com
        rules:
        - apiGroups: [""]
          apiVersions: [v1]
          operations: [CREATE]
          resources: [pods]
        clientConfig:
          service:
            namespace: policy
            name: policy
        failurePolicy: Fail
        sideEffects: None
        admissionReviewVersions: [v1]
    - |
      kubectl delete pods -n policy --all
      kubectl delete pods -l app=shop

exempt:
  hint: The webhook's own server must be able to start without it. `clientConfig` in this manifest names that server's namespace.
  answer: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: policy
    webhooks:
    - name: pods.policy.example.com
      rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
      clientConfig:
        service:
          namespace: policy
          name: policy
      failurePolicy: Fail
      sideEffects: None
      admissionReviewVersions: [v1]
      namespaceSelector:
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [kube-system, policy]
  wait: 0s
  checks:
  - run: kubectl run test -n policy --image=nginx:1.29 --dry-run=server 2>&1
    has: created
    lacks: placeholder
    hint: The policy server's own Pods still need the webhook. In which namespace do they run?
    wrong:
      kube-system, policy: kube-system, default
  - run: kubectl run test --image=nginx:1.29 --dry-run=server 2>&1
    has: placeholder
    hint: The webhook must still apply to the shop's namespace, `default`.
    wrong: {"kube-system, policy": "kube-system, policy, default"}
  - run: kubectl run test -n kube-system --image=nginx:1.29 --dry-run=server 2>&1
    lacks: placeholder
    hint: Keep `kube-system` exempt.

restarts:
  find:
    get: pods -n policy .items[*].status.containerStatuses[0].restartCount
    wrong: '0'
  hint: '`kubectl get pods -n policy` has a column `RESTARTS`.'
  answer: |
    kubectl get pods -n policy -o wide
    # Answer: 1
