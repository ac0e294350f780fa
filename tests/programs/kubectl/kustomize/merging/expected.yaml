apiVersion: v1
kind: Service
metadata:
  name: s
spec:
  ports:
  - name: w
    port: 80
    targetPort: 1
  - name: "y"
    port: 81
    protocol: TCP
---
apiVersion: v1
kind: Pod
metadata:
  finalizers:
  - c/x
  - a/x
  - b/x
  name: a
spec:
  containers:
  - image: i
    name: new
  - image: j
    name: two
    ports:
    - containerPort: 1
      protocol: TCP
    - containerPort: 1
      protocol: UDP
    - containerPort: 2
      name: q
  - env:
    - name: B
      value: "3"
    - name: C
      value: "yes"
    - name: A
      value: "1"
    image: i
    name: three
  - args:
    - a
    - b
    image: i
    name: one
  imagePullSecrets:
  - name: "y"
  - name: x
  tolerations:
  - key: b
    operator: Exists
  volumes:
  - configMap:
      name: "on"
    name: v
