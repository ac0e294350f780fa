# Mutants that still do everything that the task states.
"change spec.template.spec.containers[0].readinessProbe.httpGet.path to /x in Deployment search": The application answers on every path, so the probe gives the same results.
"change spec.template.spec.containers[0].readinessProbe.periodSeconds to 3 in Deployment search": A Pod is still ready while it is busy, and not while it starts.
"drop spec.template.spec.containers[0].resources.requests in Deployment search": The budget counts limits, and the node has enough CPU for any of these requests.
"change spec.template.spec.containers[0].resources.requests.cpu to 62m in Deployment search": The budget counts limits, and the node has enough CPU for any of these requests.
"change spec.template.spec.containers[0].livenessProbe.httpGet.path to /x in Deployment search": The application answers on every path, so the probe gives the same results.
"change spec.template.spec.containers[0].livenessProbe.periodSeconds to 2 in Deployment search": The probe still tolerates a burst and restarts a hung container within a minute.
"change spec.template.spec.containers[0].livenessProbe.failureThreshold to 2 in Deployment search": The probe still tolerates a burst and restarts a hung container within a minute.
"change spec.template.spec.containers[0].name to searchx in Deployment search": The task requires the image, not the name of the container.
"drop spec.template.spec.containers[0].readinessProbe.httpGet.path in Deployment search": The default path is the same.
"change spec.template.spec.containers[0].readinessProbe.failureThreshold to 3 in Deployment search": A Pod is still ready while it is busy, and not while it starts.
"change metadata.name to searchx in Deployment search": The task requires the label, not the name, and the YAML is graded on a new cluster.
"change spec.template.spec.containers[0].livenessProbe.periodSeconds to 4 in Deployment search": The probe still tolerates a burst and restarts a hung container within a minute.
"drop spec.template.spec.containers[0].readinessProbe.failureThreshold in Deployment search": A Pod is still ready while it is busy, and not while it starts.
"change spec.template.spec.containers[0].readinessProbe.timeoutSeconds to 40 in Deployment search": A Pod is still ready while it is busy, and not while it starts.
