apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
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
      serviceAccountName: robot
      initContainers:
      - name: wait
        image: busybox
        envFrom:
        - secretRef:
            name: keys
      containers:
      - name: web
        image: nginx:1.25
        ports:
        - containerPort: 80
        env:
        - name: COLOUR
          valueFrom:
            configMapKeyRef:
              name: settings
              key: COLOUR
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              name: keys
              key: PASSWORD
      - name: log
        image: registry.example.com:5000/team/log:1@sha256:24a0c4b4a4c0eb97a1aabb8e29f18e917d05abfe1b7a7c07857230879ce7d3d3
        volumeMounts:
        - name: conf
          mountPath: /etc/log
      volumes:
      - name: conf
        configMap:
          name: settings
      - name: all
        projected:
          sources:
          - configMap:
              name: settings
          - secret:
              name: keys
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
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
      - path: /
        pathType: Prefix
        backend:
          service:
            name: web
            port:
              number: 80
  tls:
  - secretName: keys
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: tick
spec:
  schedule: "*/5 * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - name: tick
            image: busybox:1.36
            envFrom:
            - configMapRef:
                name: settings
