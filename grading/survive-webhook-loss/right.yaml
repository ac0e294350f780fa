# Right solutions that differ from the reference. Each must get all points.
min-available:
  thought: One replica must stay.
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
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, minAvailable: 1}

two-expressions:
  thought: Each namespace gets its own expression, and half of the replicas may go.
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
          matchExpressions:
          - key: kubernetes.io/metadata.name
            operator: NotIn
            values: [kube-system]
          - key: kubernetes.io/metadata.name
            operator: NotIn
            values: [policy]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, maxUnavailable: 50%}

match-condition:
  thought: A match condition can exempt namespaces too.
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
        matchConditions: [{name: exempt, expression: '!(request.namespace in [''kube-system'', ''policy''])'}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: policy, namespace: policy}
      spec: {selector: {matchLabels: {app: policy}}, maxUnavailable: 1}
graceful-shutdown:
  thought: The server finishes its requests before it stops.
  cells:
    manifest:
      replace:
      - "readinessProbe:"
      - |-
        lifecycle: {preStop: {sleep: {seconds: 15}}}
                readinessProbe:
