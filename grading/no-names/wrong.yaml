# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
all-udp:
  thought: DNS uses UDP, so I allow UDP.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{podSelector: {matchLabels: {app: prices}}}]
        - ports: [{protocol: UDP}]
  points: 4
  told: limit your new rule to port 53

all-of-kube-system:
  thought: CoreDNS is in kube-system, so I allow that namespace.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{podSelector: {matchLabels: {app: prices}}}]
        - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
  points: 4
  told: kube-system/created-later

only-tcp:
  thought: Port 53 is enough, with the default protocol.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{podSelector: {matchLabels: {app: prices}}}]
        - ports: [{port: 53}]
  points: 0
  told: DNS queries use UDP

same-rule:
  thought: I add the port to the existing rule.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{podSelector: {matchLabels: {app: prices}}}]
          ports: [{port: 53, protocol: UDP}]
  points: 0
  told: add a separate rule

dns-by-address:
  thought: I allow the two IP addresses of CoreDNS.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{podSelector: {matchLabels: {app: prices}}}]
        - {to: [{ipBlock: {cidr: 10.244.0.2/31}}], ports: [{port: 53, protocol: UDP}]}
  points: 4
  told: IP addresses change

no-policy:
  thought: Without the policy, everything works.
  cells:
    policy: kubectl delete networkpolicy till
  points: 4
  told: Keep the policy

dns-pods-on-any-port:
  thought: I allow the CoreDNS Pods without naming ports, and narrow `prices` to port 80.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{podSelector: {matchLabels: {app: prices}}}]
          ports: [{port: 80}]
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
  points: 4
  told: limit your new rule to port 53

prices-in-any-namespace:
  thought: An empty namespaceSelector does no harm.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: till}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: prices}}}]
        - ports: [{port: 53, protocol: UDP}]
  points: 4
  told: kube-public/created-later

dns-for-the-running-pods:
  thought: I label the running Pods, and allow DNS for that label.
  cells:
    policy:
    - kubectl label pods -l app=till dns=allowed
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: dns}
      spec:
        podSelector: {matchLabels: {dns: allowed}}
        policyTypes: [Egress]
        egress: [{ports: [{port: 53, protocol: UDP}]}]
  points: 4
  told: '`till` Pod'
