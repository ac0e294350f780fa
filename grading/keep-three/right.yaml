# Right solutions that differ from the reference. Each must get all points.
declarative:
  thought: A manifest says the same as the command.
  cells:
    deployment:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: storefront
        template:
          metadata:
            labels:
              app: storefront
          spec:
            containers:
            - name: shop
              image: nginx:1.29
    - |
      kubectl delete pod shop-2 shop-3
    maker: |
      maker = "ReplicaSet controller"

scale-afterwards:
  thought: Delete everything first, then create one replica and scale it.
  cells:
    deployment: |
      kubectl delete pods --all
      kubectl create deployment shop --image=nginx:1.29
      kubectl scale deployment shop --replicas=3
    maker: |
      maker = " Replicaset-Controller "

second-attempt:
  thought: The first Deployment had a typo, and a Service does no harm.
  cells:
    deployment: |
      kubectl create deployment shop --image=ngnix:1.29 --replicas=3
      kubectl delete deployment shop
      kubectl create deployment shop --image=docker.io/library/nginx:1.29 --replicas=3
      kubectl expose deployment shop --port=80
      kubectl delete pod shop-2 shop-3
    look: ''
    ask: ''
