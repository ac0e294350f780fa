# Right solutions that differ from the reference. Each must get all points.
three-replicas:
  thought: More replicas recover sooner.
  cells:
    orders: |
      kubectl create deployment orders --image=redis:8.2 --replicas=3
      kubectl expose deployment orders --port=6379
    look-again: ''

declarative:
  thought: Only the Service has to be called orders.
  cells:
    orders: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: redis
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: redis
        template:
          metadata:
            labels:
              app: redis
          spec:
            containers:
            - name: redis
              image: redis:8.2
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: orders
      spec:
        selector:
          app: redis
        ports:
        - port: 6379

clean-up-first:
  thought: The old Pod and its node can be removed.
  cells:
    orders: |
      kubectl delete pod orders --force --grace-period=0
      kubectl delete node {machine}
      kubectl create deployment orders --image=redis:8.2 --port=6379
      kubectl expose deployment orders --type=NodePort

replicaset:
  thought: A ReplicaSet replaces Pods too, and a headless Service has a name too.
  cells:
    orders: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: orders
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: orders
        template:
          metadata:
            labels:
              app: orders
          spec:
            containers:
            - name: orders
              image: redis:8.2
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: orders
      spec:
        clusterIP: None
        selector:
          app: orders
        ports:
        - port: 6379
