# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
old-api:
  thought: Only the page has a version.
  cells:
    api:
      replace:
      - |2-
                      key: password
                - name: VERSION
                  value: '2'
      - '              key: password'
  points: 18
  told: the API does not run version 2

one-replica:
  thought: A rolling update adds a Pod, so one replica is enough.
  cells:
    api:
      replace:
      - '  replicas: 2'
      - '  replicas: 1'
  points: 15
  told: delete-pod

no-probe:
  thought: A running container is ready.
  cells:
    web:
      replace:
      - |2-
                  mountPath: /app
                readinessProbe:
                  httpGet:
                    path: /healthz
                    port: 8080
      - '          mountPath: /app'
  points: 5
  told: rollout

no-pre-stop:
  thought: Only the front end has customers.
  cells:
    api:
      replace:
      - |2-
                    port: 8080
                lifecycle:
                  preStop:
                    exec:
                      command: [sleep, '5']
      - '            port: 8080'
  points: 5
  told: rollout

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

one-replica-with-a-long-pause:
  thought: The old Pod serves until its replacement is ready.
  cells:
    web: |
      %%solution web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: python:3.13-alpine
              command: [python, /app/web.py]
              env:
              - {name: SHOP_NAME, valueFrom: {configMapKeyRef: {name: settings, key: name}}}
              - {name: VERSION, value: '2'}
              volumeMounts: [{name: code, mountPath: /app}]
              readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}
              lifecycle: {preStop: {sleep: {seconds: 10}}}
            volumes: [{name: code, configMap: {name: shop-code}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  points: 15
  told: '`http://shop.example.com/` lost'

late-probe-that-checks-nothing:
  thought: Waiting ten seconds is as good as asking the server.
  cells:
    web:
      replace:
      - |2-
                  httpGet:
                    path: /healthz
                    port: 8080
      - |2-
                  exec: {command: ['true']}
                  initialDelaySeconds: 10
  points: 10
  told: bad-rollout
