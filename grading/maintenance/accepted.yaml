"change --max-unavailable 1 to 2 in `kubectl create poddisruptionbudget shop --selec...`": Updates and drains still finish in time and lose no request.
"change shop to shopx in `kubectl create poddisruptionbudget shop --selec...`": The task does not name this object.
"change spec.replicas to 5 in Deployment shop": The task asks for at least four replicas.
"change spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds to 4 in Deployment shop": Updates and drains still finish in time and lose no request.
"change spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds to 6 in Deployment shop": Updates and drains still finish in time and lose no request.
"change spec.template.spec.containers[0].name to shopx in Deployment shop": The task does not name the container.
"change spec.template.spec.containers[0].readinessProbe.httpGet.path to /x in Deployment shop": The application answers on every path, so the probe gives the same results.
"change spec.template.spec.containers[0].readinessProbe.periodSeconds to 1 in Deployment shop": Updates and drains still finish in time and lose no request.
"change spec.template.spec.containers[0].readinessProbe.periodSeconds to 3 in Deployment shop": Updates and drains still finish in time and lose no request.
"drop spec.template.spec.containers[0].readinessProbe.httpGet.path in Deployment shop": The default path is /.
"drop spec.template.spec.containers[0].readinessProbe.periodSeconds in Deployment shop": Updates and drains still finish in time and lose no request.
