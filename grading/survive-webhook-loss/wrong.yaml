# Wrong solutions, with the points and a part of the feedback that each must get.
ignore:
  thought: A webhook that is ignored blocks nothing.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        replicas: 2
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers:
            - name: policy
              image: registry.example.com/policy:1.0
              readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
      - name: pods.policy.example.com
        rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        clientConfig: {service: {namespace: policy, name: policy}}
        failurePolicy: Ignore
        sideEffects: None
        admissionReviewVersions: [v1]
        namespaceSelector:
          matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, policy]}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, maxUnavailable: 1}
  points: 4
  told: a Pod is admitted in the namespace `default`

only-its-own-namespace:
  thought: Only the server's own Pods are a problem.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        replicas: 2
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers:
            - name: policy
              image: registry.example.com/policy:1.0
              readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
      ---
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
        namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [policy]}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, maxUnavailable: 1}
  points: 4
  told: rejected in the namespace `kube-system`

only-replicas:
  thought: With two replicas and a budget, the server is never down.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        replicas: 2
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers:
            - name: policy
              image: registry.example.com/policy:1.0
              readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
      ---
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
        namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, maxUnavailable: 1}
  points: 4
  told: they are not back

no-budget:
  thought: A second replica is enough for a drain.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        replicas: 2
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers:
            - name: policy
              image: registry.example.com/policy:1.0
              readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
      ---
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
        namespaceSelector:
          matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, policy]}]
  points: 4
  told: has no ready replica

three-replicas:
  thought: One replica on each worker.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        replicas: 3
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers:
            - name: policy
              image: registry.example.com/policy:1.0
              readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
      ---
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
        namespaceSelector:
          matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, policy]}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, maxUnavailable: 1}
  points: 0
  told: your budget is two
opt-out-label:
  thought: Important Pods can skip the policy.
  cells:
    manifest:
      replace:
      - "sideEffects: None"
      - |-
        sideEffects: None
          objectSelector: {matchExpressions: [{key: skip-policy, operator: DoesNotExist}]}
  points: 4
  told: skip-policy
exempts-controllers:
  thought: Controllers must always be able to replace Pods.
  cells:
    manifest:
      replace:
      - "sideEffects: None"
      - |-
        sideEffects: None
          matchConditions: [{name: users, expression: "!request.userInfo.username.startsWith('system:')"}]
  points: 4
  told: a Pod is admitted
exempts-staging:
  thought: A future staging namespace needs no policy.
  cells:
    manifest:
      replace:
      - "[kube-system, policy]"
      - "[kube-system, policy, staging]"
  points: 4
  told: in the namespace `staging`
other-probe:
  thought: Only the delay of the probe matters.
  cells:
    manifest:
      replace:
      - "tcpSocket:\n            port: 443"
      - "exec: {command: [\"true\"]}"
  points: 0
  told: readiness probe has changed

exempts-its-image:
  thought: The server's own image needs no check.
  cells:
    manifest:
      replace:
      - '  failurePolicy: Fail'
      - |2-
          failurePolicy: Fail
          matchConditions:
          - name: exception
            expression: "!object.spec.containers.exists(c, c.image.contains('policy'))"
  points: 4
  told: 'image: registry.example.com/policy'

exempts-critical-pods:
  thought: Critical Pods must always start.
  cells:
    manifest:
      replace:
      - '  failurePolicy: Fail'
      - |2-
          failurePolicy: Fail
          matchConditions:
          - name: exception
            expression: "!has(object.spec.priorityClassName) || object.spec.priorityClassName != 'system-cluster-critical'"
  points: 4
  told: system-cluster-critical

exempts-a-prefix:
  thought: Every namespace that starts with kube- belongs to the system.
  cells:
    manifest:
      replace:
      - 'values: [kube-system, policy]'
      - |-
        values: [policy]
          matchConditions:
          - {name: not-system, expression: "!request.namespace.startsWith('kube-')"}
  points: 4
  told: is admitted in the namespace
