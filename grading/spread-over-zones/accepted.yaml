"change spec.replicas to 7 in Deployment shop": The rule must hold for any number of replicas, and the task states none.
"change spec.replicas to 9 in Deployment shop": The rule must hold for any number of replicas, and the task states none.
"change spec.template.spec.containers[0].image to nginx:latest in Deployment shop": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to shopx in Deployment shop": The task does not name the container.
"drop spec.replicas in Deployment shop": The rule must hold for any number of replicas, and the task states none.
