apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  name: Corner Cafe
---
apiVersion: v1
kind: Secret
metadata:
  name: db
stringData:
  password: only-for-practice
