title: "Case study: an admission webhook"
about: |
  A policy server checks the cluster's Pods. Then the workers are drained for routine maintenance.
steps:
- say: A shop has three replicas. A policy server has one.
  apply: |
    apiVersion: v1
    kind: Namespace
    metadata: {name: policy}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: policy, namespace: policy}
    spec:
      replicas: 1
      selector: {matchLabels: {app: policy}}
      template:
        metadata: {labels: {app: policy}}
        spec:
          containers:
          - name: policy
            image: registry.example.com/policy:1.0
            readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
  do:
  - kubectl expose deployment policy -n policy --port=443
  - kubectl create deployment shop --image=traefik/whoami:v1.11 --replicas=3
  wait: 30s
  expect:
    kubectl get deployments -A: [shop 3/3, policy 1/1]
- say: |
    An admission webhook makes the API server ask the policy server about every new Pod.

    With `failurePolicy: Fail`, no answer means no Pod.
  notes: The lab's policy server is a placeholder that approves every Pod.
  apply: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: policy}
    webhooks:
    - name: pods.policy.example.com
      rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      clientConfig: {service: {namespace: policy, name: policy}}
      failurePolicy: Fail
      sideEffects: None
      admissionReviewVersions: [v1]
  wait: 5s
- view: walkthrough
  predict:
    question: You drain the worker that runs the policy server. What happens to the evicted Pods?
    choices:
    - text: They are replaced on other workers
      why: Each replacement needs the approval of the policy server, which was evicted too.
    - text: Their replacements stay `Pending`
      why: A Pod must exist to be `Pending`. Admission comes before that.
    - text: They are not replaced
      right: true
      why: Once the policy server is evicted, the API server rejects every new Pod, including the server's replacement.
  say: The drain succeeds, and nothing replaces the Pods.
  do: kubectl drain $(kubectl get pods -n policy -o jsonpath='{.items[0].spec.nodeName}') --ignore-daemonsets 2>&1 | grep evicted
  wait: 20s
  expect:
    kubectl get deployments -A: [shop 2/3, policy 0/1]
- view: board
  say: The maintenance continues on the other workers. Now the shop has no Pods.
  do:
  - kubectl drain worker-1 worker-2 worker-3 --ignore-daemonsets 2>&1 | grep drained
  - kubectl uncordon worker-1 worker-2 worker-3 >/dev/null
  wait: 10s
  expect:
    kubectl get deployments -A: [shop 0/3, policy 0/1]
- view: {mode: request-path, request: create pod/policy}
  say: |
    The policy server needs a new Pod, and a new Pod needs the policy server.

    Waiting does not help.
  wait: 10s
  expect:
    kubectl get events -n policy --field-selector reason=FailedCreate -o jsonpath='{.items[-1].message}': failed calling webhook
- view: request-path
  say: Exempt the policy server's namespace from the webhook.
  do:
  - >-
    kubectl patch validatingwebhookconfiguration policy -p '{"webhooks": [{"name": "pods.policy.example.com", "namespaceSelector":
    {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "policy"]}]}}]}'
- view: board
  say: The server starts, and then approves the shop's Pods.
  notes: A ReplicaSet waits longer after each failure, so the restarts save time. More replicas alone would only make this outage less likely.
  do:
  - kubectl rollout restart deployment policy -n policy
  - wait 25s
  - kubectl rollout restart deployment shop
  wait: 15s
  expect:
    kubectl get deployments -A: [shop 3/3, policy 1/1]
