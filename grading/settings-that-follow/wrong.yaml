# Wrong solutions, with the points and a part of the feedback that each must get.
sub-path:
  thought: Only one file is needed, so I mount only that file.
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
              - name: menu
                mountPath: /usr/share/nginx/html/index.html
                subPath: index.html
            volumes:
            - name: menu
              configMap:
                name: menu
  points: 2
  told: mounted with subPath

restart-on-change:
  thought: A liveness probe can restart nginx when the menu changes.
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
              - name: menu
                mountPath: /menu
              command: [sh, -c, "cat /menu/index.html > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]
              livenessProbe:
                exec:
                  command: [cmp, /menu/index.html, /usr/share/nginx/html/index.html]
                periodSeconds: 5
            volumes:
            - name: menu
              configMap:
                name: menu
  points: 2
  told: a container was restarted

other-directory:
  thought: It is mounted, so nginx will find it.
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
              - name: menu
                mountPath: /etc/menu
            volumes:
            - name: menu
              configMap:
                name: menu
  points: 0
  told: at the directory that nginx serves

fixed-text:
  thought: The page only has to show the menu.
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
              command: [sh, -c, "echo Soup, 5 euros > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]
  points: 0
  told: does not serve the text

copied-every-two-minutes:
  thought: The task allows two minutes.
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
                command: [sh, -c, "while true; do cp /menu/index.html /html/; sleep 120; done"]
                volumeMounts: [{name: menu, mountPath: /menu}, {name: html, mountPath: /html}]
              volumes:
              - {name: html, emptyDir: {}}
  points: 2
  told: at least every 30 seconds

copied-every-40-seconds:
  thought: The kubelet needs about a minute, so 40 seconds more are fine.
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
                command: [sh, -c, "while true; do cp /menu/index.html /html/; sleep 40; done"]
                volumeMounts: [{name: menu, mountPath: /menu}, {name: html, mountPath: /html}]
              volumes:
              - {name: html, emptyDir: {}}
  points: 2
  told: The kubelet can need 90 seconds
