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

port-53-anywhere:
  thought: I allow port 53 without naming a destination, and narrow `prices` to port 80.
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
        - ports: [{port: 53, protocol: UDP}, {port: 53}]
