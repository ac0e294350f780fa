"change metadata.name to pagex in Deployment page": The task does not name this object.
"change spec.template.spec.containers[0].image to nginx:latest in Deployment page": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to pagex in Deployment page": The task does not name the container.
