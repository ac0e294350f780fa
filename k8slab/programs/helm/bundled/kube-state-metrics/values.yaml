# The number of Pods.
replicaCount: 1

image:
  repository: registry.k8s.io/kube-state-metrics/kube-state-metrics
  # An empty tag means the chart's appVersion.
  tag: ""

service:
  type: ClusterIP
  port: 8080

# The container's requests and limits.
resources: {}
