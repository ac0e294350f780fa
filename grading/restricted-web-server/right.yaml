# Right solutions that differ from the reference. Each must get all points.
all-in-the-container:
  thought: Every setting fits in the container's context. I add a probe, and put the label in a manifest.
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
              readinessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 30}
              volumeMounts: [{name: cache, mountPath: /var/cache/storefront}]
            volumes: [{name: cache, emptyDir: {}}]
    label: |
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        labels: {pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: v1.36}

parent-directory:
  thought: I mount a volume in memory over all of /var/cache, and add the one capability that the standard allows.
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
                capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
                readOnlyRootFilesystem: true
              volumeMounts: [{name: cache, mountPath: /var/cache}]
            volumes: [{name: cache, emptyDir: {medium: Memory}}]

label-first:
  thought: I label the namespace first, so that the warnings guide me, and do not wait for the rollout.
  cells:
    manifest:
    - kubectl label ns shop pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted
    - |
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
              volumeMounts: [{name: cache, mountPath: /var/cache/storefront}]
            volumes: [{name: cache, emptyDir: {}}]
    look: ''
    label: ''

version-1-34:
  thought: No later version rejects more Pods.
  cells:
    label: kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.34
