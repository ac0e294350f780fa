# The conformance tests that fail, by their index in the suite's conformance.yaml. The reasons are model-labelled.
75:
  subject: the aggregation layer, with the sample API server
  reason: The test runs a second API server with its own etcd in a Pod. The lab does not simulate that program.
155:
  subject: opting out of a ServiceAccount's token
  reason: The test waits for a generated token Secret. Kubernetes has generated none since v1.24.
156:
  subject: mounting a ServiceAccount's token
  reason: The test waits for a generated token Secret. Kubernetes has generated none since v1.24.
