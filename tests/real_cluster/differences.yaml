# The accepted differences between the real control plane (v1.34) and the lab (v1.37), for `make conformance`.
# A differing line begins with "-" if only the real side has it, and with "+" if only the lab does.
# A pull request or a file is one of kubernetes/kubernetes.
#
#   reason   Why the two sides differ.
#   cause    version (the default), race, stand-in (for kubelets or the provisioner), set-up, or lab.
#   source   What shows the change since v1.34. Each difference between versions needs one.
#   only     lessons or sequences, if the entry is for one comparison. The lessons use kubectl v1.34, the sequences v1.37.
#   command  A pattern to search for in the command. The objects at the end of a sequence have an empty command.
#   lines    A pattern for the differing lines that the entry explains.
#   part     Instead of `lines`: a pattern for a part of a line. The rest must be equal on both sides.

# The control plane has changed.
terminatingReplicas:
  lines: '^\+.*terminatingReplicas'
  reason: Deployments and ReplicaSets have this status field since v1.35.
  source: Pull request 133087
MutatingAdmissionPolicy:
  command: api-resources
  lines: '^\+mutatingadmissionpolic'
  reason: The API is served by default since v1.36.
  source: The feature gate MutatingAdmissionPolicy in staging/src/k8s.io/apiserver/pkg/features/kube_features.go
SECRETS column:
  command: get (serviceaccounts?|sa)\b
  lines: '^(-NAME SECRETS AGE|\+NAME AGE|-\S+ 0 AGE|\+\S+ AGE)$'
  reason: Newer API servers no longer print this column for ServiceAccounts.
  source: Pull request 117160
kinds of v1.37:
  command: api-resources|api-versions|apiservice
  lines: '^\+(clustertrustbundles|podcertificaterequests|devicetaintrules|storageversionmigrations|(v1\.)?storagemigration\.k8s\.io)\b'
  reason: These APIs are served by default since v1.37.
  source: Pull requests 139437, 139579, 138676 and 138560
columns of CustomResourceDefinitions:
  command: get (crds?|customresourcedefinitions?)\b
  lines: '^(-NAME CREATED AT|-\S+ TIME|\+NAME SCOPE VERSIONS CREATED AT|\+\S+ (Namespaced|Cluster) \S+ TIME)$'
  reason: The API server has the columns SCOPE and VERSIONS since v1.37.
  source: Pull request 131599
maxUnavailable of a StatefulSet:
  only: sequences
  lines: '^\+(StatefulSet/\S+\.rollingUpdate\.maxUnavailable =|MaxUnavailable:) 1$'
  reason: The field defaults to 1 since v1.37.
  source: Pull request 139466
maxUnavailable of a StatefulSet in an error:
  only: sequences
  part: '(?<="Partition":\d),"MaxUnavailable":(null|1)'
  reason: The field defaults to 1 since v1.37.
  source: Pull request 139466
nominatedNodeName of a bound Pod:
  only: sequences
  lines: '^-Pod/high\.status\.nominatedNodeName = '
  reason: Binding a Pod clears the field since v1.35.
  source: The feature gate ClearingNominatedNodeNameAfterBinding
default in the row of one StorageClass:
  only: sequences
  command: get storageclass/
  part: '(?<=^-NS-fast) \(default\)'
  reason: Newer API servers mark only the effective default, and only in a list.
  source: Pull request 135964, and printStorageClass in pkg/printers/internalversion/printers.go
reclaimPolicy of a StorageClass:
  only: sequences
  part: '(?<=reclaimPolicy: )(Forbidden: updates to reclaimPolicy are forbidden\.|Invalid value: "\w+": field is immutable)'
  reason: Newer API servers word this error like those of other immutable fields.
  source: The answer of v1.36.2 in the recording api/immutable.jsonl.xz of tests/golden
externalIPs:
  lines: '^\+Warning: spec\.externalIPs is deprecated '
  reason: The field is deprecated since v1.36.
  source: KEP-5707, and pull request 54689 of kubernetes/website
startTime of a suspended Job:
  only: sequences
  lines: '^-(Job/\S+\.status\.startTime = "TIME"|Start Time: TIME|Duration: AGE)$'
  reason: Suspending a Job clears the field since v1.36.
  source: The feature gate MutableSchedulingDirectivesForSuspendedJobs, and "Suspending a Job" on kubernetes.io
schedulingGroup in a printed Pod spec:
  only: sequences
  part: ',"SchedulingGroup":null'
  reason: An error about an immutable template prints the whole spec, which has this field since v1.36.
  source: PodSpec in pkg/apis/core/types.go, and the OpenAPI schema of v1.37.0
immutable template of a suspended Job:
  only: sequences
  part: '(?<=spec\.template)\.spec(?=: Invalid value: \{"Volumes")|\{"labels":\{[^}]*\},"Spec":(?=\{"Volumes")|\}+(?=: field is immutable)'
  reason: Since v1.36, the error names the template's spec, because other parts of such a template can change.
  source: The feature gate MutablePodResourcesForSuspendedJobs, and validatePodTemplateUpdate in pkg/apis/batch/validation/validation.go

# kubectl has changed.
Kube-Proxy Version:
  only: lessons
  command: describe (node|no)\b
  lines: '^- +Kube-Proxy Version:'
  reason: kubectl v1.34 still prints this empty, deprecated field.
  source: Commit 456c00e8c of kubernetes/kubectl
scale of a missing object:
  only: lessons
  command: ^kubectl scale
  lines: '^(-error: no objects passed to scale|\+Error from server \(NotFound\):) \S+ "\S+" not found$'
  reason: kubectl v1.34 words the error differently from v1.36.
  source: Commit 848d63d83 of kubernetes/kubectl
rollout undo:
  only: lessons
  command: rollout undo
  lines: "^\\+Warning: resource \\S+ was previously managed with 'kubectl apply'"
  reason: kubectl v1.36 has this warning, and v1.34 does not.
  source: Commit c72d4565f of kubernetes/kubectl
Events of several objects:
  only: lessons
  command: describe (?!.*--show-events)
  lines: '^-Events: <none>$'
  reason: Newer versions of kubectl describe show the Events of several objects only with --show-events.
  source: Commit b902e4389 of kubernetes/kubectl
thresholds of a probe:
  only: lessons
  command: describe|rollout history
  lines: '^(-.* #success=\d+ #failure=\d+|\+.* successThreshold=\d+ failureThreshold=\d+)$'
  reason: kubectl v1.37 prints them by the names of their fields.
  source: Commit 5c1c16b00 of kubernetes/kubectl

# The lab's own limits, the set-up, stand-ins and races.
removal of an absent label:
  cause: lab
  only: sequences
  command: ^kubectl label \S+ tier-$
  part: '(?<=\S) not(?= labeled$)'
  reason: For an object without labels, the lab prints "labeled" as kubectl v1.34 does. Since v1.35, kubectl prints "not labeled".
  source: Commit a2858d15e of kubernetes/kubectl
verbose log:
  cause: lab
  only: lessons
  command: ' -v[= ]\d'
  lines: '^.I\d{4} '
  reason: The lab's kubectl logs only its requests, without the client's start-up messages.
leader Lease:
  cause: set-up
  only: lessons
  command: get leases? .*kube-controller-manager
  lines: '^(-.*"kube-controller-manager" not found|\+NAME HOLDER AGE|\+kube-controller-manager .*)$'
  reason: The real controller manager runs without leader election here.
Events of kubelets and the provisioner:
  cause: stand-in
  only: sequences
  lines: '^\+Event .* from (kubelet|k8s\.io/minikube-hostpath_\S+)$'
  reason: The stand-ins record no Events.
description of a Pod:
  cause: stand-in
  only: sequences
  command: ^kubectl describe pod/
  lines: '^.(Container ID|Image ID|State|Last State|Started|Finished|Reason|Message|Exit Code|Restart Count|Type Status|PodReadyToStartContainers|Initialized)\b'
  reason: The stand-in for kubelets writes only a part of a container's status, and only the conditions for readiness.
address of a Pod's node:
  cause: stand-in
  only: sequences
  command: ^kubectl describe pod/
  part: '(?<=^\+Node: WORKER/)[\d.]+$'
  reason: The nodes of the stand-in for kubelets have no IP addresses.
generation of an EndpointSlice:
  cause: race
  only: sequences
  lines: '^.EndpointSlice/\S+\.metadata\.generation = '
  reason: Timing decides how many changes of Pods share one write.
waiting claims of a StatefulSet:
  cause: race
  only: sequences
  lines: '^.Event PersistentVolumeClaim/data-db-\d+ Normal WaitFor(FirstConsumer|PodScheduled) '
  reason: The controller creates a claim and its Pod at once. The Event depends on whether the Pod exists or is scheduled yet.
