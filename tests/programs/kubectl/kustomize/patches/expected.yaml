apiVersion: v1
data:
  c: one
  d: two
kind: ConfigMap
metadata:
  annotations:
    keep: "1"
  name: kept
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    patched: "true"
  labels:
    tier: back
  name: api
spec:
  selector:
    matchLabels:
      app: api
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: api
    spec:
      containers:
      - image: nginx
        name: main
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: renamed
spec:
  selector:
    matchLabels:
      app: one
  template:
    metadata:
      labels:
        app: one
    spec:
      containers:
      - image: nginx
        name: main
      - image: busybox
        name: side
---
apiVersion: example.com/v1
kind: Widget
metadata:
  name: w
spec:
  more:
    deep: 1
  tags:
  - new
