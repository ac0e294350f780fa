apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
provisioner: example.com/disk
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: robot
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: reader
rules:
- apiGroups:
  - ""
  resourceNames:
  - settings-fg597c88tk
  resources:
  - configmaps
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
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
  COLOUR: blue
  MOTD: hello
  app.conf: |
    listen = 8080
    workers = 2
kind: ConfigMap
metadata:
  name: settings-fg597c88tk
---
apiVersion: v1
data:
  PASSWORD: czNjcmV0PQ==
  USER: c2hvcA==
kind: Secret
metadata:
  name: keys-6bmd6g52f9
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector:
    app: db
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  ports:
  - port: 80
  selector:
    app: web
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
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
  name: web
spec:
  replicas: 1
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - env:
        - name: COLOUR
          valueFrom:
            configMapKeyRef:
              key: COLOUR
              name: settings-fg597c88tk
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: PASSWORD
              name: keys-6bmd6g52f9
        image: nginx:1.25
        name: web
        ports:
        - containerPort: 80
      - image: registry.example.com:5000/team/log:1@sha256:24a0c4b4a4c0eb97a1aabb8e29f18e917d05abfe1b7a7c07857230879ce7d3d3
        name: log
        volumeMounts:
        - mountPath: /etc/log
          name: conf
      initContainers:
      - envFrom:
        - secretRef:
            name: keys-6bmd6g52f9
        image: busybox
        name: wait
      serviceAccountName: robot
      volumes:
      - configMap:
          name: settings-fg597c88tk
        name: conf
      - name: all
        projected:
          sources:
          - configMap:
              name: settings-fg597c88tk
          - secret:
              name: keys-6bmd6g52f9
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  selector:
    matchLabels:
      app: db
  serviceName: db
  template:
    metadata:
      labels:
        app: db
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: db
            topologyKey: kubernetes.io/hostname
      containers:
      - image: postgres
        name: db
  volumeClaimTemplates:
  - metadata:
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
  name: tick
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers:
          - envFrom:
            - configMapRef:
                name: settings-fg597c88tk
            image: busybox:1.36
            name: tick
          restartPolicy: OnFailure
  schedule: '*/5 * * * *'
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: db
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  maxReplicas: 5
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: web
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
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
  name: db
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
  podSelector:
    matchLabels:
      app: db
---
apiVersion: v1
kind: Pod
metadata:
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
