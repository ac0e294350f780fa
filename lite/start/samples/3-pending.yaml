# Too few CPUs
# Each worker has 8 CPUs, so one Pod is Pending.
# Click it on the board to see why.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: big
spec:
  replicas: 4
  selector:
    matchLabels: {app: big}
  template:
    metadata:
      labels: {app: big}
    spec:
      containers:
      - name: web
        image: nginx:1.29
        resources:
          requests: {cpu: "5"}
