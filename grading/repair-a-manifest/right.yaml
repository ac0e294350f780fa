# Right solutions that differ from the reference. Each must get all points.
change-the-labels:
  thought: The Pods get the label that the Service selects.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: page
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: pages
        template:
          metadata:
            labels:
              app: pages
          spec:
            containers:
            - name: page
              image: nginx:1.29
              env:
              - name: LIMIT
                value: "100"
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: page
      spec:
        selector:
          app: pages
        ports:
        - port: 80

two-cells:
  thought: Each object has its own cell, and the image has another tag.
  cells:
    manifest:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: page
      spec:
        type: NodePort
        selector:
          app: page
        ports:
        - port: 80
          targetPort: 80
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: page
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: page
        template:
          metadata:
            labels:
              app: page
          spec:
            containers:
            - name: page
              image: nginx:1.28
              env:
              - name: LIMIT
                value: '100'

python-string:
  thought: The manifest is a string, and the value comes from a ConfigMap.
  cells:
    manifest: |
      manifest = """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {LIMIT: "100"}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: page
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: page
        template:
          metadata:
            labels:
              app: page
          spec:
            containers:
            - name: page
              image: nginx:1.29
              envFrom:
              - configMapRef: {name: settings}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: page
      spec:
        selector:
          app: page
        ports:
        - port: 80
      """
