# The defaults of this chart. Override them with -f FILE or --set KEY=VALUE.

# The number of Pods. It has no effect while autoscaling is enabled.
replicaCount: 1

image:
  repository: nginx
  # An empty tag means the appVersion in Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent

# Objects are named RELEASE-CHART. The first value replaces CHART, and the second one the whole name.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  create: true
  # An empty name means the name of the other objects, or "default" if create is false.
  name: ""
  automount: true
  annotations: {}

service:
  type: ClusterIP
  # The container must listen on this port, too.
  port: 80

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: <CHARTNAME>.example.com
      paths:
        - path: /
          pathType: Prefix
  tls: []

httpRoute:
  enabled: false
  parentRefs:
    - name: gateway
  hostnames:
    - <CHARTNAME>.example.com

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 5
  targetCPUUtilizationPercentage: 80

# These are copied into the container.
resources: {}
securityContext: {}
volumeMounts: []
livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

# These are copied into the Pod.
podLabels: {}
podAnnotations: {}
podSecurityContext: {}
imagePullSecrets: []
volumes: []
nodeSelector: {}
affinity: {}
tolerations: []
