apiVersion: v1
kind: ConfigMap
metadata: {name: source}
data: {host: db.example.com, image: "x:9"}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {ports: [{port: 1}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx
        env: [{name: DB, value: "?"}, {name: HOST, value: "?"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: other}
spec:
  replicas: 1
  selector: {matchLabels: {app: other}}
  template:
    metadata: {labels: {app: other}}
    spec:
      containers:
      - {name: one, image: "a:1", env: [{name: DB, value: "?"}]}
      - {name: two, image: "b:1"}
