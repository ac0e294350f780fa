# Wrong solutions, with the points and a part of the feedback that each must get.
no-service-name:
  thought: A headless Service is enough to name the Pods.
  cells:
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
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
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
    starter: ''
    look: ''
  points: 2
  told: 'serviceName: db'

cluster-ip:
  thought: The StatefulSet names its Service, and that is enough.
  cells:
    manifest: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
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
    starter: ''
    look: ''
  points: 4
  told: 'clusterIP: None'

standalone-pods:
  thought: Pods can have a hostname and a subdomain without a StatefulSet.
  cells:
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
      kind: Pod
      metadata:
        name: db-0
        labels:
          app: db
      spec:
        hostname: db-0
        subdomain: db
        containers:
        - name: db-0
          image: nginx:1.29
          command:
          - sh
          - -c
          - hostname > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db-1
        labels:
          app: db
      spec:
        hostname: db-1
        subdomain: db
        containers:
        - name: db-1
          image: nginx:1.29
          command:
          - sh
          - -c
          - hostname > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db-2
        labels:
          app: db
      spec:
        hostname: db-2
        subdomain: db
        containers:
        - name: db-2
          image: nginx:1.29
          command:
          - sh
          - -c
          - hostname > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'
    starter: ''
    look: ''
  points: 2
  told: after two Pods were deleted

only-the-writer:
  thought: Only the replica that takes writes needs a name.
  cells:
    manifest: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector:
          statefulset.kubernetes.io/pod-name: db-0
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
    starter: ''
    look: ''
  points: 0
  told: db-1, db-2
