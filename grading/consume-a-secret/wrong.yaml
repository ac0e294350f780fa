# Wrong solutions, with the points and a part of the feedback that each must get.
trailing-newline:
  thought: I encode the password with echo and base64.
  cells:
    secret: |
      apiVersion: v1
      kind: Secret
      metadata: {name: billing}
      data: {password: Z3JlZW4tdGVhLTQyCg==, api-key: cGF5LTdmM2E5Yw==}
  points: 5
  told: ends with a newline

plain-value:
  thought: The variable only needs the right value.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: billing}
      spec:
        selector: {matchLabels: {app: billing}}
        template:
          metadata: {labels: {app: billing}}
          spec:
            containers:
            - name: billing
              image: billing:1.4
              env: [{name: DB_PASSWORD, value: green-tea-42}]
              volumeMounts: [{name: key, mountPath: /etc/billing}]
            volumes: [{name: key, secret: {secretName: billing, items: [{key: api-key, path: api.key}]}}]
  points: 4
  told: is not the new password

whole-secret:
  thought: I mount the Secret, and the file appears.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: billing}
      spec:
        selector: {matchLabels: {app: billing}}
        template:
          metadata: {labels: {app: billing}}
          spec:
            containers:
            - name: billing
              image: billing:1.4
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}]
              volumeMounts: [{name: key, mountPath: /etc/billing}]
            volumes: [{name: key, secret: {secretName: billing}}]
  points: 3
  told: there is no file `/etc/billing/api.key`

both-files:
  thought: The items must list every key.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: billing}
      spec:
        selector: {matchLabels: {app: billing}}
        template:
          metadata: {labels: {app: billing}}
          spec:
            containers:
            - name: billing
              image: billing:1.4
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}]
              volumeMounts: [{name: key, mountPath: /etc/billing}]
            volumes: [{name: key, secret: {secretName: billing, items: [{key: api-key, path: api.key}, {key: password, path: password}]}}]
  points: 3
  told: has more than one file

wrong-key:
  thought: The key has the name of the variable.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: billing}
      spec:
        selector: {matchLabels: {app: billing}}
        template:
          metadata: {labels: {app: billing}}
          spec:
            containers:
            - name: billing
              image: billing:1.4
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: DB_PASSWORD}}}]
              volumeMounts: [{name: key, mountPath: /etc/billing}]
            volumes: [{name: key, secret: {secretName: billing, items: [{key: api-key, path: api.key}]}}]
  points: 1
  told: does not become ready

container-from-the-lesson:
  thought: I copy the lesson's container, and it no longer crashes.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: billing}
      spec:
        selector: {matchLabels: {app: billing}}
        template:
          metadata: {labels: {app: billing}}
          spec:
            containers:
            - name: billing
              image: busybox:1.37
              command: [sleep, infinity]
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}]
              volumeMounts: [{name: key, mountPath: /etc/billing}]
            volumes: [{name: key, secret: {secretName: billing, items: [{key: api-key, path: api.key}]}}]
  points: 1
  told: no longer runs the application

hidden-file:
  thought: A file whose name starts with a dot does not count.
  cells:
    manifest:
      replace:
      - 'path: api.key'
      - |-
        path: api.key
                  - key: password
                    path: .password
  points: 3
  told: more than one file

key-in-another-container:
  thought: The containers of a Pod share their mounts.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: billing}
      spec:
        selector: {matchLabels: {app: billing}}
        template:
          metadata: {labels: {app: billing}}
          spec:
            containers:
            - name: helper
              image: busybox:1.37
              command: [sleep, infinity]
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}]
              volumeMounts: [{name: key, mountPath: /etc/billing}]
            - name: billing
              image: billing:1.4
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: billing, key: password}}}]
            volumes: [{name: key, secret: {secretName: billing, items: [{key: api-key, path: api.key}]}}]
  points: 3
  told: there is no file
