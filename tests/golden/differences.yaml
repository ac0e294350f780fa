# The intended differences between the lab (v1.37) and the recordings (v1.36.2). No v1.37 server has confirmed them.
# A pull request of kubernetes/kubernetes stands for its note in CHANGELOG/CHANGELOG-1.37.md.
#
# A rule has these fields:
#   area     api, controllers or kubectl.
#   where    A pattern to search for in the request's id (api), the object's kind (controllers) or the command (kubectl).
#   lines    A pattern for a whole line of the runner's report. For kubectl, it matches a line of the output.
#   was      For kubectl, the recorded form of that line. Without it, the line is new.
#   example  A case or scenario that needs the rule. test_intended.py fails if it no longer does.
The server reports v1.37:
  source: k8slab/base/kubernetes_version.py
  rules:
    - area: api
      lines: "(minor|emulationMinor): recorded '36' got '37'|minCompatibilityMinor: recorded '35' got '36'|gitVersion: recorded 'v1.36.2' got 'v1.37.2'"
      example: discovery/legacy
ClusterTrustBundles and PodCertificateRequests are served:
  source: Pull requests 139437 and 139579, and the OpenAPI schema of v1.37.0
  rules:
    - area: api
      where: ^discovery/
      lines: '\S*resources: not recorded: (clustertrustbundles|podcertificaterequests(/status)?)'
      example: discovery/legacy
DeviceTaintRules are served:
  source: Pull request 138676, and the OpenAPI schema of v1.37.0
  rules:
    - area: api
      where: ^discovery/
      lines: '\S*resources: not recorded: devicetaintrules'
      example: discovery/aggregated
StorageVersionMigrations are served:
  source: Pull request 138560, and api/discovery/apis__storagemigration.k8s.io__v1.json of kubernetes/kubernetes
  rules:
    - area: api
      lines: '(groups|items): not recorded: storagemigration.k8s.io|paths.apis/storagemigration.k8s.io(/v1)?: recorded None got .*'
      example: discovery/legacy
    - area: kubectl
      where: api-versions
      lines: storagemigration.k8s.io/v1
      example: get-cluster
MutatingAdmissionPolicies and their bindings are stored as v1:
  source: Pull request 137375
  rules:
    - area: api
      where: /apis/admissionregistration.k8s.io/v1$
      lines: 'resources\[[01]\].storageVersionHash: recorded (''LYmCf\+UMVdg='' got ''mHCkTKpUTrE=''|''90V5FRZZ3Zg='' got ''ZKgZT1uTmZ0='')'
      example: discovery/legacy
A StatefulSet's maxUnavailable defaults to 1:
  source: Pull request 139466, and kube-apiserver v1.34.3 with the feature gate MaxUnavailableStatefulSet
  rules:
    - area: api
      lines: 'spec.updateStrategy.rollingUpdate.maxUnavailable: recorded None got 1'
      where: ^(delete/finalizers-and-propagation|table/namespaced-kinds|workload-create/statefulset-minimal)#
      example: workload-create/statefulset-minimal
    - area: controllers
      where: ^StatefulSet$
      lines: 'spec.updateStrategy.rollingUpdate.maxUnavailable: recorded nothing ours 1'
      example: sts-ordered
    - area: kubectl
      where: describe sts
      lines: 'MaxUnavailable: 1'
      example: statefulset
A HorizontalPodAutoscaler's minReplicas can be 0:
  source: Pull request 139648, and kube-apiserver v1.34.3 with the feature gate HPAScaleToZero
  rules:
    - area: api
      where: ^invalid/hpa-min-zero#
      lines: 'details.causes: only recorded: spec.minReplicas|message: recorded (.*\[)spec.minReplicas: Invalid value: 0: must be greater than or equal to 1, (.*) got \1\2'
      example: invalid/hpa-min-zero
HorizontalPodAutoscalers have a generation:
  source: Pull request 138228
  rules:
    - area: api
      where: ^(object-create/hpa-|table/namespaced-kinds#(22|46|58|78|79)$)
      lines: '(rows\[0\].object.)?metadata.generation: recorded None got 1'
      example: object-create/hpa-minimal
    - area: controllers
      where: ^HorizontalPodAutoscaler$
      lines: 'status.observedGeneration: recorded nothing ours <absent> -> 1'
      example: hpa-no-metrics
kubectl describe names a probe's thresholds:
  source: kubectl v1.37.1, in tests/comparison
  rules:
    - area: kubectl
      where: describe
      lines: '^(.*) successThreshold=(\d+) failureThreshold=(\d+)$'
      was: '\1 #success=\2 #failure=\3'
      example: quota-limits
kubectl describe shows a StatefulSet's Service and policies:
  source: Pull request 137547, and kubectl v1.37.1, in tests/comparison
  rules:
    - area: kubectl
      where: describe sts
      lines: 'Service Name: db|Pod Management Policy: OrderedReady|Persistent Volume Claim Retention Policy:|When(Deleted|Scaled): Retain'
      example: statefulset
