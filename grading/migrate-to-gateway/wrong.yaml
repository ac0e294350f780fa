# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
wrong-parent:
  thought: The parent is the controller.
  cells:
    route: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: traefik}]
        hostnames: [shop.example.com]
        rules:
        - backendRefs: [{name: shop, port: 80}]
        - matches: [{path: {value: /api}}]
          backendRefs: [{name: api, port: 8080}]
        - matches: [{path: {type: Exact, value: /status}}]
          backendRefs: [{name: status, port: 80}]
        - matches: [{path: {value: /api}, headers: [{name: X-Version, value: beta}]}]
          backendRefs: [{name: api-beta, port: 8080}]
  points: 0
  told: has not attached

status-as-a-prefix:
  thought: All paths are prefixes.
  cells:
    route: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example.com]
        rules:
        - backendRefs: [{name: shop, port: 80}]
        - matches: [{path: {value: /api}}]
          backendRefs: [{name: api, port: 8080}]
        - matches: [{path: {type: PathPrefix, value: /status}}]
          backendRefs: [{name: status, port: 80}]
        - matches: [{path: {value: /api}, headers: [{name: X-Version, value: beta}]}]
          backendRefs: [{name: api-beta, port: 8080}]
  points: 5
  told: same type of match

no-host-name:
  thought: The Gateway serves only the shop.
  cells:
    route: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public}]
        rules:
        - backendRefs: [{name: shop, port: 80}]
        - matches: [{path: {value: /api}}]
          backendRefs: [{name: api, port: 8080}]
        - matches: [{path: {type: Exact, value: /status}}]
          backendRefs: [{name: status, port: 80}]
        - matches: [{path: {value: /api}, headers: [{name: X-Version, value: beta}]}]
          backendRefs: [{name: api-beta, port: 8080}]
  points: 5
  told: matches every host

no-https:
  thought: HTTPS still worked when I tested, before I deleted the Ingress.
  cells:
    gateway: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public}
      spec:
        gatewayClassName: traefik
        listeners:
        - {name: http, protocol: HTTP, port: 80}
  points: 5
  told: Add an HTTPS listener

header-alone:
  thought: The header is enough to recognize a tester.
  cells:
    route: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example.com]
        rules:
        - backendRefs: [{name: shop, port: 80}]
        - matches: [{path: {value: /api}}]
          backendRefs: [{name: api, port: 8080}]
        - matches: [{path: {type: Exact, value: /status}}]
          backendRefs: [{name: status, port: 80}]
        - matches: [{headers: [{name: X-Version, value: beta}]}]
          backendRefs: [{name: api-beta, port: 8080}]
  points: 5
  told: in the same item

ingress-kept:
  thought: The Ingress does no harm.
  cells:
    delete: |
      kubectl get ingress
  points: 6
  told: still has an Ingress

unknown-protocol:
  thought: Only the port of a listener matters.
  cells:
    gateway: {replace: ["protocol: HTTP\n", "protocol: HTTPx\n"]}
  points: 1
  told: must have the protocol

https-for-two-paths:
  thought: Only the shop and its API need HTTPS.
  cells:
    route:
      replace:
      - |2
          - name: public
      - |2
          - name: public
            sectionName: http
    delete:
    - kubectl delete ingress shop
    - |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: secure}
      spec:
        parentRefs: [{name: public, sectionName: https}]
        hostnames: [shop.example.com]
        rules:
        - backendRefs: [{name: shop, port: 80}]
        - matches: [{path: {value: /api}}]
          backendRefs: [{name: api, port: 8080}]
  points: 5
  told: https://shop.example.com/status

any-host-over-https:
  thought: The host name of the first listener applies to the whole Gateway.
  cells:
    gateway:
      replace:
      - 'port: 80'
      - |-
        port: 80
            hostname: shop.example.com
    route:
      replace:
      - |2
          hostnames:
          - shop.example.com
      - ''
  points: 5
  told: https://blog.example.com/

only-get:
  thought: Testers only read from the API.
  cells:
    route:
      replace:
      - '      headers:'
      - |2-
              method: GET
              headers:
  points: 5
  told: POST

header-as-a-pattern:
  thought: Any version that starts with beta is a beta version.
  cells:
    route:
      replace:
      - 'value: beta'
      - |-
        type: RegularExpression
                value: beta.*
  points: 5
  told: 'X-Version: beta2'

path-as-a-pattern:
  thought: Every path that starts with /api is under it.
  cells:
    route:
      replace:
      - |-
        PathPrefix
                value: /api
              headers
      - |-
        RegularExpression
                value: /api.*
              headers
  points: 5
  told: /apiary

beta-status:
  thought: Testers also want the status of the beta version.
  cells:
    route:
      replace:
      - 'value: beta'
      - |-
        value: beta
            - path: {type: Exact, value: /status}
              headers: [{name: X-Version, value: beta}]
  points: 5
  told: /status
