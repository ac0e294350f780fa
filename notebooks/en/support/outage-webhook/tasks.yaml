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
