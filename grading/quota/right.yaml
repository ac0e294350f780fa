# Right solutions that differ from the reference. Each must get all points.
smallest:
  thought: 200m is enough.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=0.2,memory=64Mi --limits=cpu=500m
    look: ''

declarative:
  thought: Deleting the Deployment frees the whole quota, so larger requests fit.
  cells:
    repair:
    - |
      kubectl delete deployment shop
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 4
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: nginx:1.29
              resources:
                requests:
                  cpu: 800m

only-a-limit:
  thought: A limit without a request sets the request too.
  cells:
    repair:
    - |
      kubectl delete deployment shop
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 4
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
              resources:
                limits:
                  cpu: 300m
