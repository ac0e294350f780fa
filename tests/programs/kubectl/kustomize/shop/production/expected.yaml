apiVersion: v1
kind: Namespace
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: shop
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: fast
provisioner: example.com/disk
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: robot
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: reader
rules:
- apiGroups:
  - ""
  resourceNames:
  - settings-fhbmd4fddh
  resources:
  - configmaps
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: nodes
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
  labels:
    release: r1
    stage: production
    team: shop
  name: reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: reader
subjects:
- kind: ServiceAccount
  name: robot
  namespace: shop
- kind: ServiceAccount
  name: default
  namespace: shop
- kind: User
  name: ann
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nodes
subjects:
- kind: ServiceAccount
  name: robot
  namespace: shop
---
apiVersion: v1
data:
  answer: "yes"
  long: a line that is longer than eighty letters so that we see whether it is folded
    by the writer or not
  number: "12"
kind: ConfigMap
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: extra
---
apiVersion: v1
data:
  COLOUR: green
  MOTD: hello
  app.conf: |
    listen = 8080
    workers = 2
kind: ConfigMap
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: settings-fhbmd4fddh
---
apiVersion: v1
data:
  PASSWORD: czNjcmV0PQ==
  USER: c2hvcA==
kind: Secret
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: keys-6bmd6g52f9
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: db
spec:
  clusterIP: None
  selector:
    app: db
    release: r1
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    a: b
  labels:
    release: r1
    stage: production
    team: shop
  name: web
spec:
  ports:
  - port: 8080
  selector:
    app: web
    release: r1
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: spare
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: fast
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
    release: r1
    stage: production
    team: shop
  name: web
spec:
  replicas: 10
  selector:
    matchLabels:
      app: web
      release: r1
  template:
    metadata:
      labels:
        app: web
        release: r1
        team: shop
    spec:
      containers:
      - env:
        - name: COLOUR
          valueFrom:
            configMapKeyRef:
              key: COLOUR
              name: settings-fhbmd4fddh
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: PASSWORD
              name: keys-6bmd6g52f9
        image: nginx:1.25
        name: web
        ports:
        - containerPort: 443
        - containerPort: 80
        resources:
          limits:
            memory: 256Mi
      - image: busybox
        name: side
      serviceAccountName: robot
      volumes:
      - emptyDir: {}
        name: more
      - configMap:
          name: settings-fhbmd4fddh
        name: conf
      - name: all
        projected:
          sources:
          - configMap:
              name: settings-fhbmd4fddh
          - secret:
              name: keys-6bmd6g52f9
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: db
spec:
  selector:
    matchLabels:
      app: db
      release: r1
  serviceName: db
  template:
    metadata:
      labels:
        app: db
        release: r1
        team: shop
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: db
                release: r1
            topologyKey: kubernetes.io/hostname
      containers:
      - image: postgres
        name: db
  volumeClaimTemplates:
  - metadata:
      labels:
        release: r1
        team: shop
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: fast
---
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: tick
spec:
  jobTemplate:
    metadata:
      labels:
        release: r1
        team: shop
    spec:
      template:
        metadata:
          labels:
            release: r1
            team: shop
        spec:
          containers:
          - envFrom:
            - configMapRef:
                name: settings-fhbmd4fddh
            image: busybox:1.36
            name: tick
          restartPolicy: OnFailure
  schedule: '*/5 * * * *'
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: db
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: db
      release: r1
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: web
spec:
  maxReplicas: 5
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: web
---
apiVersion: example.com/v1
kind: Widget
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: w
spec:
  ratio: 0.5
  size: 3
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: shop
spec:
  defaultBackend:
    service:
      name: web
      port:
        number: 80
  rules:
  - http:
      paths:
      - backend:
          service:
            name: web
            port:
              number: 80
        path: /
        pathType: Prefix
  tls:
  - secretName: keys-6bmd6g52f9
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: db
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
          release: r1
  podSelector:
    matchLabels:
      app: db
      release: r1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    release: r1
    stage: production
    team: shop
  name: look
spec:
  containers:
  - command:
    - sleep
    - 1d
    image: busybox
    name: look
  volumes:
  - name: spare
    persistentVolumeClaim:
      claimName: spare
