# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
stateful-set:
  thought: A database belongs in a StatefulSet behind a headless Service.
  cells:
    db: |
      %%solution db.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 1
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: db, image: 'redis:8.2-alpine'}]}
        serviceName: db
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {app: db}, ports: [{port: 6379}], clusterIP: None}

replicas-and-named-port:
  thought: Several replicas, a named port and a load balancer.
  cells:
    web:
      replace:
      - |2-
              volumes:
              - name: code
                configMap:
                  name: shop-code
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          type: NodePort
          selector:
            app: web
          ports:
          - port: 80
            targetPort: 8080
      - |2-
                ports:
                - name: http
                  containerPort: 8080
              volumes:
              - name: code
                configMap:
                  name: shop-code
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          type: LoadBalancer
          selector:
            app: web
          ports:
          - port: 80
            targetPort: http
    api:
      replace:
      - '  replicas: 1'
      - '  replicas: 3'

shell-and-replica-set:
  thought: A shell starts the API from its directory, and a ReplicaSet keeps the database.
  cells:
    api:
      replace:
      - |2-
                image: python:3.13-alpine
                command: [python, /app/api.py]
      - |2-
                image: python:3.12-slim
                command: [sh, -c, cd /app && python -u api.py]
    db:
      replace:
      - 'kind: Deployment'
      - 'kind: ReplicaSet'
