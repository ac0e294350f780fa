# Right solutions that differ from the reference. Each must get all points.
parallel:
  thought: The replicas start together, and have names before they are ready.
  cells:
    starter: ''
    manifest: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        serviceName: db
        podManagementPolicy: Parallel
        replicas: 3
        selector:
          matchLabels:
            app: db
        template:
          metadata:
            labels:
              app: db
          spec:
            containers:
            - name: db
              image: nginx:1.29
              command:
              - sh
              - -c
              - hostname > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        publishNotReadyAddresses: true
        selector:
          app: db
        ports:
        - port: 80
    look: ''

second-service:
  thought: A second, ordinary Service balances the reads.
  cells:
    starter: ''
    manifest: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector:
          app: db
        ports:
        - port: 80
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: db-read
      spec:
        selector:
          app: db
        ports:
        - port: 80
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        serviceName: db
        replicas: 3
        selector:
          matchLabels:
            app: db
        template:
          metadata:
            labels:
              app: db
          spec:
            containers:
            - name: db
              image: nginx:1.29
              command:
              - sh
              - -c
              - hostname > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'
    look: ''

two-cells:
  thought: Each object has its own cell. A headless Service needs no ports.
  cells:
    manifest:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector:
          app: database
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        serviceName: db
        replicas: 3
        selector:
          matchLabels:
            app: database
        template:
          metadata:
            labels:
              app: database
          spec:
            containers:
            - name: db
              image: nginx:1.29
              command:
              - sh
              - -c
              - hostname > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'
    look: ''
