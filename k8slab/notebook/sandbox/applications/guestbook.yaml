# The front end writes to the Redis leader, and reads from its followers.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: guestbook
spec:
  replicas: 3
  selector:
    matchLabels: {app: guestbook}
  template:
    metadata:
      labels: {app: guestbook}
    spec:
      containers:
      - name: guestbook
        image: gcr.io/google-samples/gb-frontend:v5
        readinessProbe:
          httpGet: {path: /, port: 80}
          periodSeconds: 5
        resources:
          requests: {cpu: 200m, memory: 128Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: guestbook
spec:
  type: NodePort
  selector: {app: guestbook}
  ports:
  - {port: 80, targetPort: 80, nodePort: 30080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-leader
spec:
  replicas: 1
  selector:
    matchLabels: {app: redis-leader}
  template:
    metadata:
      labels: {app: redis-leader}
    spec:
      containers:
      - name: redis-leader
        image: redis:7.4
        resources:
          requests: {cpu: 200m, memory: 128Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: redis-leader
spec:
  selector: {app: redis-leader}
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-follower
spec:
  replicas: 2
  selector:
    matchLabels: {app: redis-follower}
  template:
    metadata:
      labels: {app: redis-follower}
    spec:
      containers:
      - name: redis-follower
        image: redis:7.4
        args: [redis-server, --replicaof, redis-leader, "6379"]
        resources:
          requests: {cpu: 200m, memory: 128Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: redis-follower
spec:
  selector: {app: redis-follower}
  ports:
  - port: 6379
