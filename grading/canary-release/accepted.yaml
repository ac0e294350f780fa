"change spec.template.spec.containers[0].name to shopx in Deployment shop-canary": The task does not name the container.
"drop app=shop in `kubectl set selector service shop app=shop,part...`": The remaining label selects the same Pods.
"drop spec.replicas in Deployment shop-canary": The default is one replica.
