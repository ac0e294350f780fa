"change metadata.name to dbx in Deployment db": The task does not name this object or container.
"change metadata.name to webx in Deployment web": The task does not name this object or container.
"change spec.template.spec.containers[0].name to apix in Deployment api": The task does not name this object or container.
"drop spec.replicas in Deployment web": The default is one replica.
"change spec.replicas to 2 in Deployment web": The task allows more replicas.
"change spec.replicas to 2 in Deployment api": The task allows more replicas.
