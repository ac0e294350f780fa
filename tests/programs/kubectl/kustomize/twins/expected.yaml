apiVersion: v1
kind: ServiceAccount
metadata:
  name: one-robot
  namespace: both
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: two-robot
  namespace: both
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: one-b
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: view
subjects:
- kind: ServiceAccount
  name: one-robot
  namespace: both
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: two-b
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: view
subjects:
- kind: ServiceAccount
  name: two-robot
  namespace: both
---
apiVersion: v1
data:
  from: one
kind: ConfigMap
metadata:
  name: one-settings-4b87tkkt2h
  namespace: both
---
apiVersion: v1
data:
  from: two
kind: ConfigMap
metadata:
  name: two-settings-d6k54m5cff
  namespace: both
---
apiVersion: v1
kind: Pod
metadata:
  name: one-p
  namespace: both
spec:
  containers:
  - envFrom:
    - configMapRef:
        name: one-settings-4b87tkkt2h
    image: nginx
    name: c
  serviceAccountName: one-robot
---
apiVersion: v1
kind: Pod
metadata:
  name: two-p
  namespace: both
spec:
  containers:
  - envFrom:
    - configMapRef:
        name: two-settings-d6k54m5cff
    image: nginx
    name: c
  serviceAccountName: two-robot
