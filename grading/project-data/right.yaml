# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
stateful-set:
  thought: A StatefulSet creates the claim, and stops its Pod before replacing it.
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
          spec:
            containers:
            - name: db
              image: redis:8.2-alpine
              args: [--requirepass, $(DB_PASSWORD), --appendonly, 'yes', --appendfsync, always]
              env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
              volumeMounts: [{name: data, mountPath: /data}]
        serviceName: db
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {app: db}, ports: [{port: 6379}]}

env-from:
  thought: Whole immutable objects become variables.
  cells:
    web:
      replace:
      - |2-
                env:
                - name: SHOP_NAME
                  valueFrom:
                    configMapKeyRef:
                      name: settings
                      key: name
      - |2-
                envFrom:
                - configMapRef:
                    name: settings
    api:
      replace:
      - |2-
                env:
                - name: DB_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: db
                      key: password
      - |2-
                envFrom:
                - secretRef:
                    name: db
    db:
      replace:
      - |2-
                env:
                - name: DB_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: db
                      key: password
      - |2-
                envFrom:
                - secretRef:
                    name: db
    config: |
      %%solution config.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {SHOP_NAME: Tea & <Cake>}
      immutable: true
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: db}
      stringData:
        DB_PASSWORD: 'two words

          '
      immutable: true

configuration-file:
  thought: Redis reads a configuration file from the Secret.
  cells:
    db:
      replace:
      - |2-
                args: [--requirepass, $(DB_PASSWORD), --appendonly, 'yes', --appendfsync, always]
                env:
                - name: DB_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: db
                      key: password
                volumeMounts:
                - name: data
                  mountPath: /data
              volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders
      - |2-
                args: [redis-server, /conf/redis.conf]
                volumeMounts:
                - name: data
                  mountPath: /data
                - name: conf
                  mountPath: /conf
              volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders
              - name: conf
                secret:
                  secretName: db
    config:
      replace:
      - '  password: only-for-practice'
      - |2-
          password: only-for-practice
          redis.conf: 'requirepass only-for-practice

            appendonly yes

            appendfsync always

            '
