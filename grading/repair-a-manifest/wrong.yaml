# Wrong solutions, with the points and a part of the feedback that each must get.
variable-removed:
  thought: The cluster rejects the variable, so I remove it.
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
            app: page
        template:
          metadata:
            labels:
              app: page
          spec:
            containers:
            - name: page
              image: nginx:1.29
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
  points: 4
  told: LIMIT is not set

other-value:
  thought: A unit turns the number into a string.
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
            app: page
        template:
          metadata:
            labels:
              app: page
          spec:
            containers:
            - name: page
              image: nginx:1.29
              env:
              - name: LIMIT
                value: 100m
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
  points: 4
  told: LIMIT is 100m

one-replica:
  thought: One replica is enough to serve the page.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: page
      spec:
        replicas: 1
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
          app: page
        ports:
        - port: 80
  points: 3
  told: 3 ready nginx replicas after 45 seconds, but found 1

no-more-errors:
  thought: There are no more error messages, so it works.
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
            app: page
        template:
          metadata:
            labels:
              app: page
          spec:
            containers:
            - name: page
              image: nginx:1.92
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
          app: page
        ports:
        - port: 80
  points: 0
  told: what a Pod is waiting for

pods-run:
  thought: All Pods run, so the page can be loaded.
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
            app: page
        template:
          metadata:
            labels:
              app: page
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
  points: 3
  told: shows its Selector and Endpoints
