apiVersion: v1
kind: Pod
metadata: {name: a, finalizers: [a/x, b/x]}
spec:
  containers:
  - {name: one, image: i, args: [a, b]}
  - {name: two, image: i, ports: [{containerPort: 1, protocol: TCP},{containerPort: 1, protocol: UDP}, {containerPort: 2}]}
  - {name: three, image: i, env: [{name: A, value: "1"},{name: B, value: "2"}]}
  tolerations: [{key: a, operator: Exists}]
  volumes: [{name: v, emptyDir: {}}]
  imagePullSecrets: [{name: x}]
---
apiVersion: v1
kind: Service
metadata: {name: s}
spec:
  ports: [{port: 80, targetPort: 1},{port: 81, protocol: TCP}]
