# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
default-deny:
  thought: Everything is denied, and each connection is allowed at both ends.
  cells:
    policies: |
      %%solution policies.yaml
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api}
      spec:
        podSelector: {matchLabels: {app: api}}
        ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]
        egress: [{to: [{podSelector: {matchLabels: {app: db}}}], ports: [{port: 6379}]}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: db}
      spec:
        podSelector: {matchLabels: {app: db}}
        ingress: [{from: [{podSelector: {matchLabels: {app: api}}}]}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: stay-in-cluster}
      spec:
        podSelector: {}
        policyTypes: [Ingress, Egress]
        egress:
        - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
          ports: [{port: 53, protocol: UDP}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {matchLabels: {app: web}}
        ingress:
        - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: traefik}}}]
        egress: [{to: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 8080}]}]

namespace-settings:
  thought: The namespace enforces the standard, and its ServiceAccount mounts no token.
  cells:
    web:
      replace:
      - |2-
                  name: shop-code
              automountServiceAccountToken: false
      - '          name: shop-code'
    api:
      replace:
      - |2-
                  name: shop-code
              automountServiceAccountToken: false
      - '          name: shop-code'
    db:
      replace:
      - |2-
                  claimName: orders
              automountServiceAccountToken: false
      - '          claimName: orders'
    files:
    - |
      %%solution 00-namespace.yaml
      apiVersion: v1
      kind: Namespace
      metadata: {name: default, labels: {pod-security.kubernetes.io/enforce: restricted}}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: default}
      automountServiceAccountToken: false

container-settings:
  thought: The containers have all settings, and egress is limited to private addresses.
  cells:
    web:
      replace:
      - |2-
              volumes:
              - name: code
                configMap:
                  name: shop-code
              automountServiceAccountToken: false
              securityContext:
                runAsNonRoot: true
                runAsUser: 999
                seccompProfile:
                  type: RuntimeDefault
      - |2-
                  runAsNonRoot: true
                  runAsUser: 65534
                  seccompProfile:
                    type: RuntimeDefault
              volumes:
              - name: code
                configMap:
                  name: shop-code
              automountServiceAccountToken: false
    api:
      replace:
      - |2-
              volumes:
              - name: code
                configMap:
                  name: shop-code
              automountServiceAccountToken: false
              securityContext:
                runAsNonRoot: true
                runAsUser: 999
                seccompProfile:
                  type: RuntimeDefault
      - |2-
                  runAsNonRoot: true
                  runAsUser: 65534
                  seccompProfile:
                    type: RuntimeDefault
              volumes:
              - name: code
                configMap:
                  name: shop-code
              automountServiceAccountToken: false
    policies:
      replace:
      - '    - namespaceSelector: {}'
      - |2-
            - namespaceSelector: {}
            - ipBlock:
                cidr: 10.0.0.0/8
