# A guestbook: a web front end, and Redis as leader and followers.
apiVersion: v1
kind: Service
metadata:
  name: redis-leader
  labels: {app: redis, role: leader}
spec:
  ports:
  - port: 6379
  selector: {app: redis, role: leader}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-leader
  labels: {app: redis, role: leader}
spec:
  replicas: 1
  selector:
    matchLabels: {app: redis, role: leader}
  template:
    metadata:
      labels: {app: redis, role: leader}
    spec:
      containers:
      - name: redis
        image: redis:7.4
        ports:
        - containerPort: 6379
        resources:
          requests: {cpu: 100m, memory: 100Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: redis-follower
  labels: {app: redis, role: follower}
spec:
  ports:
  - port: 6379
  selector: {app: redis, role: follower}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-follower
  labels: {app: redis, role: follower}
spec:
  replicas: 2
  selector:
    matchLabels: {app: redis, role: follower}
  template:
    metadata:
      labels: {app: redis, role: follower}
    spec:
      containers:
      - name: redis
        image: redis:7.4
        args: ["redis-server", "--replicaof", "redis-leader", "6379"]
        ports:
        - containerPort: 6379
        resources:
          requests: {cpu: 100m, memory: 100Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: frontend
  labels: {app: guestbook}
spec:
  type: NodePort
  ports:
  - port: 80
  selector: {app: guestbook}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
  labels: {app: guestbook}
spec:
  replicas: 3
  selector:
    matchLabels: {app: guestbook}
  template:
    metadata:
      labels: {app: guestbook}
    spec:
      containers:
      - name: web
        image: nginx:1.29
        ports:
        - containerPort: 80
        readinessProbe:
          httpGet: {path: /, port: 80}
          periodSeconds: 5
        resources:
          requests: {cpu: 200m, memory: 128Mi}
