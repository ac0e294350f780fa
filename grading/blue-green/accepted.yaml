"change spec.replicas to 4 in Deployment shop-green": The load needs three replicas, and the task sets no maximum.
"change spec.template.spec.containers[0].name to shopx in Deployment shop-green": The task does not name the container.
"change spec.template.spec.containers[0].readinessProbe.httpGet.path to /x in Deployment shop-green": The application answers on every path, so the probe gives the same results.
"drop app=shop in `kubectl set selector service shop app=shop,colo...` (2)": The remaining label selects the same Pods.
"drop app=shop in `kubectl set selector service shop app=shop,colo...`": The remaining label selects the same Pods.
"drop spec.template.spec.containers[0].readinessProbe.httpGet.path in Deployment shop-green": The default path is /.
