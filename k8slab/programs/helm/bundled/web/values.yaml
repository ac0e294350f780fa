# The number of Pods.
replicaCount: 1

image:
  repository: nginx
  # An empty tag means the chart's appVersion.
  tag: ""

# The text of the page.
message: Hello from Helm

service:
  type: ClusterIP
  port: 80

# The container's requests and limits.
resources: {}
