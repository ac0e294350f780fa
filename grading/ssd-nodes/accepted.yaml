"change spec.replicas to 2 in Deployment search": The task asks for no particular number of replicas, and its rules still hold after scaling.
"change spec.replicas to 4 in Deployment search": The task asks for no particular number of replicas, and its rules still hold after scaling.
"change spec.template.spec.containers[0].image to nginx:latest in Deployment search": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to searchx in Deployment search": The task does not name the container.
"drop spec.replicas in Deployment search": The task asks for no particular number of replicas, and its rules still hold after scaling.
