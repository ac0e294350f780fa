# Right solutions that differ from the reference. Each must get all points.
with-a-service:
  thought: A Service and a third replica do no harm.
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
              volumeMounts:
              - name: menu
                mountPath: /usr/share/nginx/html
                readOnly: true
            volumes:
            - name: menu
              configMap:
                name: menu
                items:
                - key: index.html
                  path: index.html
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

projected:
  thought: A projected volume is updated too.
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
              volumeMounts:
              - name: menu
                mountPath: /usr/share/nginx/html
            volumes:
            - name: menu
              projected:
                sources:
                - configMap:
                    name: menu

copied-by-a-sidecar:
  thought: A second container refreshes the file every ten seconds.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: page
      spec:
        replicas: 2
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
              volumeMounts:
              - name: html
                mountPath: /usr/share/nginx/html
            - name: copy
              image: busybox:1.37
              command: [sh, -c, "while true; do cat /menu/index.html > /html/index.html; sleep 10; done"]
              volumeMounts:
              - {name: menu, mountPath: /menu}
              - {name: html, mountPath: /html}
            volumes:
            - name: menu
              configMap:
                name: menu
            - name: html
              emptyDir: {}

copied-every-30-seconds:
  thought: The kubelet needs at most 90 seconds, which leaves 30.
  cells:
    manifest:
      replace:
      - |2-
                - name: menu
                  mountPath: /usr/share/nginx/html
              volumes:
      - |2-
                - {name: html, mountPath: /usr/share/nginx/html}
              - name: copy
                image: busybox:1.37
                command: [sh, -c, "while true; do cp /menu/index.html /html/; sleep 30; done"]
                volumeMounts: [{name: menu, mountPath: /menu}, {name: html, mountPath: /html}]
              volumes:
              - {name: html, emptyDir: {}}
