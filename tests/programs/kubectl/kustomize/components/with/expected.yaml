apiVersion: v1
data:
  password: eA==
kind: Secret
metadata:
  name: c-mail-ht28g67h7c
type: Opaque
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: c-web
spec:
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
        - name: MAIL
          valueFrom:
            secretKeyRef:
              key: password
              name: c-mail-ht28g67h7c
        image: nginx
        name: web
