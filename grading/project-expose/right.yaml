# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
gateway:
  thought: A Gateway and an HTTPRoute replace the Ingress.
  cells:
    ingress: |
      %%solution ingress.yaml
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: shop}
      spec: {gatewayClassName: traefik, listeners: [{name: http, port: 80, protocol: HTTP}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: shop}]
        hostnames: [shop.example.com]
        rules: [{backendRefs: [{name: web, port: 80}]}]

exact-paths:
  thought: Only the page and its form are published.
  cells:
    ingress:
      replace:
      - '        pathType: Prefix'
      - |2-
                pathType: Exact
                backend:
                  service:
                    name: web
                    port:
                      number: 80
              - path: /order
                pathType: Exact

own-service:
  thought: The Ingress gets its own Service, and the node port stays.
  cells:
    web:
      replace:
      - |-
        kind: Service
        metadata:
          name: web
        spec:
      - |-
        kind: Service
        metadata:
          name: web
        spec:
          type: NodePort
    ingress:
      replace:
      - |2-
                    name: web
                    port:
                      number: 80
      - |2-
                    name: public
                    port:
                      number: 8080
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: public
        spec:
          selector:
            app: web
          ports:
          - port: 8080
