image:
  repository: redis
  # An empty tag means the chart's appVersion.
  tag: ""

auth:
  # If true, clients need the password, and you must set one.
  enabled: false
  password: ""

service:
  type: ClusterIP
  port: 6379

# The container's requests and limits.
resources: {}
