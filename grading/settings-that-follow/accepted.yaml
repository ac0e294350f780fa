"change spec.replicas to 1 in Deployment page": The task states no number of replicas.
"change spec.replicas to 3 in Deployment page": The task states no number of replicas.
"change spec.template.spec.containers[0].image to nginx:latest in Deployment page": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to pagex in Deployment page": The task does not name the container.
"drop spec.replicas in Deployment page": The task states no number of replicas.
