# The bundled repository. Each chart's versions, newest first, with the version of the application that they install.
kube-state-metrics:
  description: Metrics about API objects
  versions: {1.1.0: 2.17.0, 1.0.0: 2.16.0}
redis:
  description: An in-memory Redis cache
  versions: {2.0.0: 8.0.2, 1.0.0: 7.4.2}
web:
  description: An nginx server with a page
  versions: {1.2.0: 1.29.4, 1.1.0: 1.28.0, 1.0.0: 1.27.5}
