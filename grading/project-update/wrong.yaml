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
