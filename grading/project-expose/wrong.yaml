# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
only-the-page:
  thought: The shop has a single page.
  cells:
    ingress:
      replace:
      - '        pathType: Prefix'
      - '        pathType: Exact'
  points: 11
  told: /order

any-host:
  thought: A rule without a host matches the shop too.
  cells:
    ingress:
      replace:
      - |2-
          - host: shop.example.com
            http:
      - '  - http:'
  points: 16
  told: also routes

api-route:
  thought: The API needs a route too.
  cells:
    ingress:
      replace:
      - '              number: 80'
      - |2-
                      number: 80
              - path: /orders
                pathType: Prefix
                backend:
                  service:
                    name: api
                    port:
                      number: 80
  points: 14
  told: leads to the API

database-node-port:
  thought: A node port helps with debugging.
  cells:
    files:
    - |
      %%solution debug.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: debug}
      spec: {type: NodePort, selector: {app: db}, ports: [{port: 6379}]}
  points: 14
  told: outside the cluster

renamed-service:
  thought: The name of a Service does not matter.
  cells:
    web:
      replace:
      - |-
        kind: Service
        metadata:
          name: web
      - |-
        kind: Service
        metadata:
          name: front
  points: 0
  told: has no Service `web`
