# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
second-policy:
  thought: Policies add up, so I leave the old one alone and allow DNS in kube-system for all Pods of `till`.
  cells:
    policy: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: allow-dns}
      spec:
        podSelector: {matchLabels: {app: till}}
        policyTypes: [Egress]
        egress:
        - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
          ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]

udp-only-by-patch:
  thought: DNS queries use UDP. I append one rule with a patch.
  cells:
    policy: |
      kubectl patch networkpolicy till --type=json -p '[{"op": "add", "path": "/spec/egress/-", "value": {"to": [{"namespaceSelector": {}}], "ports": [{"port": 53, "protocol": "UDP"}]}}]'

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
