"change spec.template.spec.containers[0].lifecycle.preStop.exec.command[1] to 4 in Deployment web": This pause is also long enough.
"change spec.template.spec.containers[0].lifecycle.preStop.exec.command[1] to 4 in Deployment api": This pause is also long enough.
"change spec.replicas to 3 in Deployment api": The task allows more replicas.
"change spec.template.spec.containers[0].lifecycle.preStop.exec.command[1] to 6 in Deployment api": This pause is also long enough.
"change spec.replicas to 3 in Deployment web": The task allows more replicas.
"drop spec.template.spec.containers[0].readinessProbe.httpGet.path in Deployment api": The probe then asks for `/`, which also answers only after the start.
