apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 10
  template:
    spec:
      containers:
      - name: web
        ports:
        - containerPort: 443
        resources:
          limits:
            memory: 256Mi
      - name: side
        image: busybox
      - name: log
        $patch: delete
      initContainers: null
      volumes:
      - name: more
        emptyDir: {}
