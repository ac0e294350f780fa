# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
service-port:
  thought: Clients connect to port 80.
  cells:
    frontend: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-frontend, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - {from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{port: 80}]}
  points: 5
  told: '`targetPort`'

front-end-on-all-ports:
  thought: Naming the client is enough.
  cells:
    frontend: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-frontend, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - {from: [{podSelector: {matchLabels: {app: frontend}}}]}
  points: 5
  told: allows all ports

one-dash-too-many:
  thought: I list the namespace, and then the Pod.
  cells:
    monitoring: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-scraper, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}, {podSelector: {matchLabels: {app: scraper}}}], ports: [{port: 9090}]}
  points: 5
  told: Each dash starts an alternative

any-namespace:
  thought: An empty namespaceSelector finds the scraper wherever it is.
  cells:
    monitoring: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-scraper, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - {from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: scraper}}}], ports: [{port: 9090}]}
  points: 5
  told: new-scraper

no-namespace-selector:
  thought: The label identifies the scraper.
  cells:
    monitoring: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-scraper, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - {from: [{podSelector: {matchLabels: {app: scraper}}}], ports: [{port: 9090}]}
  points: 3
  told: cannot reach port 9090

scraper-on-both-ports:
  thought: The scraper may use both ports of the API.
  cells:
    monitoring: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-scraper, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}, podSelector: {matchLabels: {app: scraper}}}], ports: [{port: 9090}, {port: 8080}]}
  points: 5
  told: its own rule

whole-namespace:
  thought: I start with a default-deny policy for the namespace.
  cells:
    look: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: default-deny, namespace: shop}
      spec:
        podSelector: {}
        policyTypes: [Ingress]
  points: 6
  told: 'Select only `app: api`'

one-more-client:
  thought: The planned admin tool will need the API too.
  cells:
    look: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-admin, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        ingress: [{from: [{podSelector: {matchLabels: {app: admin}}}]}]
  points: 5
  told: a future Pod in `shop` with the labels `{app=admin}`

namespaces-of-the-future:
  thought: The operations team will get namespaces later.
  cells:
    monitoring:
      replace:
      - '    ports:'
      - |2-
            - namespaceSelector:
                matchLabels:
                  team: operations
            ports:
  points: 5
  told: team=operations

unlabeled-pods-isolated:
  thought: Pods without an app label should accept nothing.
  cells:
    monitoring:
      replace:
      - '### END SOLUTION'
      - |-
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: unlabeled, namespace: shop}
        spec: {podSelector: {matchExpressions: [{key: app, operator: DoesNotExist}]}}
        ### END SOLUTION
  points: 6
  told: no longer accepts connections
