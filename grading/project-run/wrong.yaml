# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
bare-pod:
  thought: The first Pod works, so it can stay.
  cells:
    web: |
      %%solution web.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
        - name: web
          image: python:3.13-alpine
          command: [python, /app/web.py]
          volumeMounts: [{name: code, mountPath: /app}]
        volumes: [{name: code, configMap: {name: shop-code}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  points: 14
  told: did not come back

two-databases:
  thought: Two replicas are safer than one.
  cells:
    db:
      replace:
      - '  replicas: 1'
      - '  replicas: 2'
  points: 6
  told: do not replicate

static-page:
  thought: Any server that shows the customer will do.
  cells:
    web:
      replace:
      - |2-
                image: python:3.13-alpine
                command: [python, /app/web.py]
      - |2-
                image: hashicorp/http-echo:1.0
                command: [/http-echo, '-listen=:8080', -text=first-customer next-customer]
  points: 0
  told: does not run the original

altered-code:
  thought: The container edits the script before it starts.
  cells:
    api:
      replace:
      - '        command: [python, /app/api.py]'
      - '        command: [sh, -c, sed /time.sleep/d /app/api.py > /tmp/api.py; exec python /tmp/api.py]'
  points: 0
  told: does not run the original

orders-in-a-sidecar:
  thought: The API keeps the orders in its own Pod.
  cells:
    api:
      replace:
      - '          mountPath: /app'
      - |2-
                  mountPath: /app
                env:
                - name: DB_ADDRESS
                  value: localhost:6379
              - name: db
                image: redis:8.2-alpine
  points: 12
  told: not in the database

no-target-port:
  thought: The Service finds the port by itself.
  cells:
    api:
      replace:
      - |2-
          - port: 80
            targetPort: 8080
      - '  - port: 80'
  points: 0
  told: nothing listens
