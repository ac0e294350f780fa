apiVersion: apps/v1
kind: Deployment
metadata:
  name: web-one
spec:
  selector: {matchLabels: {app: one}}
  template:
    metadata: {labels: {app: one}}
    spec:
      containers:
      - name: main
        image: nginx
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  labels: {tier: back}
spec:
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1}
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: main
        image: nginx
---
apiVersion: v1
kind: ConfigMap
metadata: {name: old}
data: {a: b}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kept, annotations: {keep: "1"}}
data: {a: one, b: two}
---
apiVersion: example.com/v1
kind: Widget
metadata:
  name: w
spec:
  tags: [old, older]
  size: 4
