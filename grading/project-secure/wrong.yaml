# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
capabilities:
  thought: A user other than root is enough.
  cells:
    db:
      replace:
      - |2-
                  readOnlyRootFilesystem: true
                  capabilities:
                    drop: [ALL]
      - '          readOnlyRootFilesystem: true'
  points: 16
  told: capabilities

writable-database:
  thought: A database must write.
  cells:
    db:
      replace:
      - |2-
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
      - '          allowPrivilegeEscalation: false'
  points: 16
  told: writable root filesystem

whole-namespace:
  thought: All Pods of the namespace belong to the shop.
  cells:
    policies:
      replace:
      - |2-
            - podSelector:
                matchLabels:
                  app: api
      - '    - podSelector: {}'
  points: 15
  told: accepts connections from

dns-anywhere:
  thought: DNS may go to any address.
  cells:
    policies:
      replace:
      - '    - namespaceSelector: {}'
      - |2-
            - namespaceSelector: {}
          - ports:
            - port: 53
              protocol: UDP
  points: 17
  told: can connect to

no-dns:
  thought: The parts only talk to each other.
  cells:
    policies:
      replace:
      - '    - namespaceSelector: {}'
      - '    - podSelector: {}'
  points: 0
  told: allow DNS

service-port:
  thought: The front end connects to port 80.
  cells:
    policies:
      replace:
      - '          app: web'
      - |2-
                  app: web
            ports:
            - port: 80
  points: 0
  told: A connection is blocked

one-outside-network:
  thought: The office network is not the internet.
  cells:
    policies:
      replace:
      - '    - namespaceSelector: {}'
      - |2-
            - namespaceSelector: {}
            - ipBlock: {cidr: 198.51.100.0/24}
  points: 17
  told: can connect to the external address 198.51.100.

writable-init-container:
  thought: An init container exits before anyone can attack it.
  cells:
    web:
      replace:
      - '      containers:'
      - |2-
              initContainers:
              - name: prepare
                image: busybox:1.37
                command: ["true"]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              containers:
  points: 16
  told: writable root filesystem
