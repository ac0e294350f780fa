apiVersion: v1
kind: Namespace
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: staging
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-fast-v2
provisioner: example.com/disk
---
apiVersion: v1
kind: ServiceAccount
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-robot-v2
  namespace: staging
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-reader-v2
  namespace: staging
rules:
- apiGroups:
  - ""
  resourceNames:
  - test-settings-v2-fg597c88tk
  resources:
  - configmaps
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-nodes-v2
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-reader-v2
  namespace: staging
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: test-reader-v2
subjects:
- kind: ServiceAccount
  name: robot
  namespace: shop
- kind: ServiceAccount
  name: default
  namespace: staging
- kind: User
  name: ann
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-nodes-v2
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: test-nodes-v2
subjects:
- kind: ServiceAccount
  name: robot
  namespace: shop
---
apiVersion: v1
data:
  COLOUR: blue
  MOTD: hello
  app.conf: |
    listen = 8080
    workers = 2
kind: ConfigMap
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-settings-v2-fg597c88tk
  namespace: staging
---
apiVersion: v1
data:
  PASSWORD: czNjcmV0PQ==
  USER: c2hvcA==
kind: Secret
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-keys-v2-6bmd6g52f9
  namespace: staging
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-db-v2
  namespace: staging
spec:
  clusterIP: None
  selector:
    app: db
    stage: staging
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-web-v2
  namespace: staging
spec:
  ports:
  - port: 80
  selector:
    app: web
    stage: staging
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-spare-v2
  namespace: staging
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: test-fast-v2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    app: web
    stage: staging
  name: test-web-v2
  namespace: staging
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
      stage: staging
  template:
    metadata:
      annotations:
        number: "5"
        owner: team
      labels:
        app: web
        stage: staging
    spec:
      containers:
      - env:
        - name: COLOUR
          valueFrom:
            configMapKeyRef:
              key: COLOUR
              name: test-settings-v2-fg597c88tk
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: PASSWORD
              name: test-keys-v2-6bmd6g52f9
        image: nginx:1.27
        name: web
        ports:
        - containerPort: 80
      - image: registry.example.com:5000/team/log@sha256:0000000000000000000000000000000000000000000000000000000000000000
        name: log
        volumeMounts:
        - mountPath: /etc/log
          name: conf
      initContainers:
      - envFrom:
        - secretRef:
            name: test-keys-v2-6bmd6g52f9
        image: registry.example.com/busybox
        name: wait
      serviceAccountName: test-robot-v2
      volumes:
      - configMap:
          name: test-settings-v2-fg597c88tk
        name: conf
      - name: all
        projected:
          sources:
          - configMap:
              name: test-settings-v2-fg597c88tk
          - secret:
              name: test-keys-v2-6bmd6g52f9
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-db-v2
  namespace: staging
spec:
  replicas: 2
  selector:
    matchLabels:
      app: db
      stage: staging
  serviceName: test-db-v2
  template:
    metadata:
      annotations:
        number: "5"
        owner: team
      labels:
        app: db
        stage: staging
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: db
                stage: staging
            topologyKey: kubernetes.io/hostname
      containers:
      - image: postgres
        name: db
  volumeClaimTemplates:
  - metadata:
      labels:
        stage: staging
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: test-fast-v2
---
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-tick-v2
  namespace: staging
spec:
  jobTemplate:
    metadata:
      annotations:
        number: "5"
        owner: team
      labels:
        stage: staging
    spec:
      template:
        metadata:
          annotations:
            number: "5"
            owner: team
          labels:
            stage: staging
        spec:
          containers:
          - envFrom:
            - configMapRef:
                name: test-settings-v2-fg597c88tk
            image: registry.example.com/busybox:1.36
            name: tick
          restartPolicy: OnFailure
  schedule: '*/5 * * * *'
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-db-v2
  namespace: staging
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: db
      stage: staging
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-web-v2
  namespace: staging
spec:
  maxReplicas: 5
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: test-web-v2
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-shop-v2
  namespace: staging
spec:
  defaultBackend:
    service:
      name: test-web-v2
      port:
        number: 80
  rules:
  - http:
      paths:
      - backend:
          service:
            name: test-web-v2
            port:
              number: 80
        path: /
        pathType: Prefix
  tls:
  - secretName: test-keys-v2-6bmd6g52f9
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-db-v2
  namespace: staging
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
          stage: staging
  podSelector:
    matchLabels:
      app: db
      stage: staging
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    number: "5"
    owner: team
  labels:
    stage: staging
  name: test-look-v2
  namespace: staging
spec:
  containers:
  - command:
    - sleep
    - 1d
    image: registry.example.com/busybox
    name: look
  volumes:
  - name: spare
    persistentVolumeClaim:
      claimName: test-spare-v2
