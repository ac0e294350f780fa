# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
literal-name:
  thought: The name can be in the Deployment.
  cells:
    web:
      replace:
      - |2-
                  valueFrom:
                    configMapKeyRef:
                      name: settings
                      key: name
      - '          value: Corner Cafe'
  points: 17
  told: configMapKeyRef

literal-password:
  thought: Only the API needs the Secret.
  cells:
    db:
      replace:
      - '        args: [--requirepass, $(DB_PASSWORD), --appendonly, ''yes'', --appendfsync, always]'
      - '        args: [--requirepass, only-for-practice, --appendonly, ''yes'', --appendfsync, always]'
  points: 15
  told: do not use it

host-path:
  thought: A directory on the node outlives the Pod.
  cells:
    db:
      replace:
      - |2-
                persistentVolumeClaim:
                  claimName: orders
      - |2-
                hostPath:
                  path: /srv/orders
  points: 10
  told: an order was lost

snapshots-only:
  thought: Redis saves by itself.
  cells:
    db:
      replace:
      - '        args: [--requirepass, $(DB_PASSWORD), --appendonly, ''yes'', --appendfsync, always]'
      - '        args: [--requirepass, $(DB_PASSWORD)]'
  points: 13
  told: power failure

rolling-database:
  thought: The default strategy suits everything.
  cells:
    db:
      replace:
      - |2-
          replicas: 1
          strategy:
            type: Recreate
      - '  replicas: 1'
  points: 17
  told: before the old one

earlier-milestone:
  thought: The Ingress has been graded already.
  cells:
    files:
    - |
      %%solution ingress.yaml
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        ingressClassName: traefik
        rules:
        - http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
  points: 19
  told: also routes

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

rolling-update-without-a-surge:
  thought: Without a surge, there is never a second Pod.
  cells:
    db:
      replace:
      - '    type: Recreate'
      - '    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}'
  points: 17
  told: while the old one still exists
