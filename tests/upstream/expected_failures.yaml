# The conformance tests that fail, by their index in the suite's conformance.yaml. The reasons are model-labelled.
75:
  subject: the aggregation layer, with the sample API server
  reason: The test runs a second API server with its own etcd in a Pod. The lab does not simulate that program.
128:
  subject: rolling back a DaemonSet
  reason: >-
    The test counts a finished, terminating Pod beside its replacement. Later controllers replace such a Pod at once, as the lab's does,
    and later versions of the test do not count it.
131:
  subject: a DaemonSet's rolling update
  reason: The test compares a ControllerRevision's bytes with v1.20's encoding. The lab's bytes equal those of a real v1.34.3.
155:
  subject: opting out of a ServiceAccount's token
  reason: The test waits for a generated token Secret. Kubernetes has generated none since v1.24.
156:
  subject: mounting a ServiceAccount's token
  reason: The test waits for a generated token Secret. Kubernetes has generated none since v1.24.
171:
  subject: the output of kubectl version
  reason: The test expects the Git commit of the server's build. The lab reports none, like the recorded v1.37.2, which was built without Git.
177:
  subject: patching an Event of events.k8s.io
  reason: The test changes the Event's note through v1. A real v1.34.3 rejects that as immutable, and so does the lab.
