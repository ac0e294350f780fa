apiVersion: v1
data:
  host: db.example.com
  image: x:9
kind: ConfigMap
metadata:
  name: r-source
---
apiVersion: v1
kind: Service
metadata:
  name: r-db
spec:
  ports:
  - port: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: r-other
spec:
  replicas: 4
  selector:
    matchLabels:
      app: other
  template:
    metadata:
      labels:
        app: other
    spec:
      containers:
      - env:
        - name: DB
          value: r-db
        image: a:9
        name: one
      - image: b:9
        name: two
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: r-web
spec:
  replicas: 4
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      annotations:
        example.com/host: db.example.com
      labels:
        app: web
    spec:
      containers:
      - env:
        - name: DB
          value: r-db
        - name: HOST
          value: db.example.com
        image: nginx
        name: web
