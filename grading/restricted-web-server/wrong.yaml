# Wrong solutions, with the points and a part of the feedback that each must get.
only-the-label:
  thought: The Pods still run after I set the label, so they are fine.
  cells:
    manifest: ''
  points: 2
  told: are rejected or do not keep running

no-user:
  thought: runAsNonRoot chooses a user.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: storefront, namespace: shop}
      spec:
        replicas: 2
        selector: {matchLabels: {app: storefront}}
        template:
          metadata: {labels: {app: storefront}}
          spec:
            containers:
            - name: storefront
              image: storefront:3.1
              securityContext:
                runAsNonRoot: true
                seccompProfile: {type: RuntimeDefault}
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
                readOnlyRootFilesystem: true
              volumeMounts: [{name: cache, mountPath: /var/cache/storefront}]
            volumes: [{name: cache, emptyDir: {}}]
  points: 2
  told: refuses to start a container as root

writable-root:
  thought: A user other than root cannot write to the root file system.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: storefront, namespace: shop}
      spec:
        replicas: 2
        selector: {matchLabels: {app: storefront}}
        template:
          metadata: {labels: {app: storefront}}
          spec:
            containers:
            - name: storefront
              image: storefront:3.1
              securityContext:
                runAsNonRoot: true
                runAsUser: 10001
                seccompProfile: {type: RuntimeDefault}
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              volumeMounts: [{name: cache, mountPath: /var/cache/storefront}]
            volumes: [{name: cache, emptyDir: {}}]
  points: 5
  told: is not read-only

volume-elsewhere:
  thought: Web servers write to /tmp.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: storefront, namespace: shop}
      spec:
        replicas: 2
        selector: {matchLabels: {app: storefront}}
        template:
          metadata: {labels: {app: storefront}}
          spec:
            containers:
            - name: storefront
              image: storefront:3.1
              securityContext:
                runAsNonRoot: true
                runAsUser: 10001
                seccompProfile: {type: RuntimeDefault}
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
                readOnlyRootFilesystem: true
              volumeMounts: [{name: cache, mountPath: /tmp}]
            volumes: [{name: cache, emptyDir: {}}]
  points: 2
  told: its log names a directory

baseline:
  thought: The baseline standard already stops privileged Pods.
  cells:
    label: kubectl label namespace shop pod-security.kubernetes.io/enforce=baseline
  points: 5
  told: accepts a Pod that runs as root

only-a-warning:
  thought: I see a warning, so the standard is in force.
  cells:
    label: kubectl label namespace shop pod-security.kubernetes.io/warn=restricted
  points: 5
  told: accepts a privileged Pod

version-1-21:
  thought: A pinned version does not change under me.
  cells:
    label: kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.21
  points: 5
  told: keeps its capabilities

version-1-22:
  thought: This version has the rule about capabilities.
  cells:
    label: kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.22
  points: 5
  told: 'runAsUser: 0'

version-1-33:
  thought: A recent version has all the rules.
  cells:
    label: kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.33
  points: 5
  told: An older `enforce-version`

only-the-first-container:
  thought: The setting of the first container applies to the whole Pod.
  cells:
    manifest:
      replace:
      - |2
              - name: storefront
                image: storefront:3.1
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
      - |2
              - name: helper
                image: busybox:1.37
                command: [sleep, infinity]
                securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              - name: storefront
                image: storefront:3.1
                securityContext:
                  allowPrivilegeEscalation: false
  points: 5
  told: is not read-only
