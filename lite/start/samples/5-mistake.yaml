# A manifest with a mistake
# Apply it, read the error, and fix the line.
apiVersion: v1
kind: Pod
metadata:
  name: typo
spec:
  containers:
  - name: web
    image: nginx:1.29
    prots:
    - containerPort: 80
