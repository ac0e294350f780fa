"empty spec.template.spec.topologySpreadConstraints[0].labelSelector in Deployment api": The constraint still selects these Pods, by `matchLabelKeys`.
"drop spec.template.spec.containers[0].resources.requests.memory in Deployment db": The request defaults to the limit.
"change metadata.name to webx in PodDisruptionBudget web": The task does not name this object or container.
"empty spec.template.spec.topologySpreadConstraints[0].labelSelector in Deployment web": The constraint still selects these Pods, by `matchLabelKeys`.
