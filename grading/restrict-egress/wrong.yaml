# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
no-dns:
  thought: Denying all egress needs no rules.
  cells:
    default: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: only-dns, namespace: shop}
      spec:
        podSelector: {}
        policyTypes: [Egress]
  points: 4
  told: cannot resolve

only-existing-pods:
  thought: I select the two applications that exist.
  cells:
    default: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: only-dns, namespace: shop}
      spec:
        podSelector: {matchExpressions: [{key: app, operator: In, values: [checkout, catalog]}]}
        policyTypes: [Egress]
        egress:
        - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}
  points: 5
  told: the `reports` Pods can reach

dns-anywhere:
  thought: Port 53 is harmless, wherever it goes.
  cells:
    default: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: only-dns, namespace: shop}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
        - {ports: [{port: 53, protocol: UDP}]}
  points: 3
  told: only port 53 in `kube-system`

exceptions-for-all:
  thought: I copy the first policy and change its rules.
  cells:
    checkout: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: checkout, namespace: shop}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
        - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: data}}, podSelector: {matchLabels: {app: db}}}], ports: [{port: 6379}]}
        - {to: [{ipBlock: {cidr: 198.51.100.0/24}}], ports: [{port: 443}]}
  points: 5
  told: the `catalog` Pods can reach

no-provider:
  thought: The database is the only destination in the cluster.
  cells:
    checkout: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: checkout, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: checkout}}
        policyTypes: [Egress]
        egress:
        - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: data}}, podSelector: {matchLabels: {app: db}}}], ports: [{port: 6379}]}
  points: 5
  told: 198.51.100.0:443

whole-data-namespace:
  thought: The database is in `data`.
  cells:
    checkout: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: checkout, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: checkout}}
        policyTypes: [Egress]
        egress:
        - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: data}}}], ports: [{port: 6379}]}
        - {to: [{ipBlock: {cidr: 198.51.100.0/24}}], ports: [{port: 443}]}
  points: 5
  told: data/sessions

one-rule:
  thought: One rule can list both destinations and both ports.
  cells:
    checkout: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: checkout, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: checkout}}
        policyTypes: [Egress]
        egress:
        - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: data}}, podSelector: {matchLabels: {app: db}}}, {ipBlock: {cidr: 198.51.100.0/24}}]
          ports: [{port: 6379}, {port: 443}]
  points: 5
  told: its own rule

no-policy-types:
  thought: The policy has only egress rules, so it restricts only egress.
  cells:
    default: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: only-dns, namespace: shop}
      spec:
        podSelector: {}
        egress:
        - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}
  points: 6
  told: List only `Egress`

only-labelled-pods:
  thought: Every Pod has the label app.
  cells:
    default: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: only-dns, namespace: shop}
      spec:
        podSelector: {matchExpressions: [{key: app, operator: Exists}]}
        policyTypes: [Egress]
        egress:
        - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}
  points: 5
  told: Select all Pods

part-of-the-provider:
  thought: I keep the exception from an example of ipBlock.
  cells:
    checkout:
      replace:
      - 'cidr: 198.51.100.0/24'
      - |-
        cidr: 198.51.100.0/24
                except: [198.51.100.64/26]
  points: 5
  told: cannot connect to 198.51.100.

dns-only-with-a-label:
  thought: One policy denies everything, and another allows DNS for every application.
  cells:
    default:
      replace:
      - |2
          podSelector: {}
      - |2
          podSelector: {}
          policyTypes: [Egress]
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: applications, namespace: shop}
        spec:
          podSelector: {matchExpressions: [{key: app, operator: Exists}]}
  points: 6
  told: cannot resolve
