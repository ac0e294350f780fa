# The accepted differences between the real control plane (v1.34) and the lab (v1.37), for `make conformance`.
# An entry explains the differing lines that match `lines`, of the commands that match `command`.
# A line begins with "-" if only the real side prints it, and with "+" if only the lab does.
terminatingReplicas:
  lines: '^\+.*terminatingReplicas'
  reason: Deployments and ReplicaSets have this status field since v1.35.
MutatingAdmissionPolicy:
  command: api-resources
  lines: '^\+mutatingadmissionpolic'
  reason: The API is served by default since v1.36.
Kube-Proxy Version:
  command: describe (node|no)\b
  lines: '^- +Kube-Proxy Version:'
  reason: kubectl v1.34 still prints this empty, deprecated field.
verbose log:
  command: ' -v[= ]\d'
  lines: '^.I\d{4} '
  reason: Not a version difference. The lab's kubectl logs only its requests, without the client's start-up messages.
SECRETS column:
  command: get (serviceaccounts?|sa)\b
  lines: '^(-NAME SECRETS AGE|\+NAME AGE|-\S+ 0 AGE|\+\S+ AGE)$'
  reason: Newer API servers no longer print this column for ServiceAccounts.
scale of a missing object:
  command: ^kubectl scale
  lines: '^(-error: no objects passed to scale|\+Error from server \(NotFound\):) \S+ "\S+" not found$'
  reason: kubectl v1.34 words the error differently from v1.36.
rollout undo:
  command: rollout undo
  lines: "^\\+Warning: resource \\S+ was previously managed with 'kubectl apply'"
  reason: kubectl v1.36 has this warning, and v1.34 does not.
Events of several objects:
  command: describe (?!.*--show-events)
  lines: '^-Events: <none>$'
  reason: Newer versions of kubectl describe show the Events of several objects only with --show-events.
leader Lease:
  command: get leases? .*kube-controller-manager
  lines: '^(-.*"kube-controller-manager" not found|\+NAME HOLDER AGE|\+kube-controller-manager .*)$'
  reason: Not a version difference. The real controller manager runs without leader election here.
kinds of v1.37:
  command: api-resources|api-versions|apiservice
  lines: '^\+(clustertrustbundles|podcertificaterequests|devicetaintrules|storageversionmigrations|(v1\.)?storagemigration\.k8s\.io)\b'
  reason: These APIs are served by default since v1.37.
thresholds of a probe:
  command: describe|rollout history
  lines: '^(-.* #success=\d+ #failure=\d+|\+.* successThreshold=\d+ failureThreshold=\d+)$'
  reason: kubectl v1.37 prints them by the names of their fields.
columns of CustomResourceDefinitions:
  command: get (crds?|customresourcedefinitions?)\b
  lines: '^(-NAME CREATED AT|-\S+ TIME|\+NAME SCOPE VERSIONS CREATED AT|\+\S+ (Namespaced|Cluster) \S+ TIME)$'
  reason: The API server has the columns SCOPE and VERSIONS since v1.37.
