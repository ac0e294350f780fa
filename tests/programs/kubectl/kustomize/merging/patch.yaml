apiVersion: v1
kind: Pod
metadata: {name: a, finalizers: [c/x, a/x]}
spec:
  containers:
  - {name: new, image: i}
  - {name: two, image: j, ports: [{containerPort: 1, name: p},{containerPort: 2, name: q}]}
  - {name: three, env: [{name: B, value: "3"},{name: C, value: "yes"}]}
  tolerations: [{key: b, operator: Exists}]
  volumes: [{name: v, emptyDir: null, configMap: {name: "on"}}]
  imagePullSecrets: [{name: y}]
---
apiVersion: v1
kind: Service
metadata: {name: s}
spec:
  ports: [{port: 80, name: w},{port: 81, name: x}, {port: 81, protocol: TCP, name: y}]
