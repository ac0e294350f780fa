"change spec.replicas to 2 in Deployment search": The rules must hold for any number of replicas, so the checks scale the Deployment.
"change spec.replicas to 4 in Deployment search": The rules must hold for any number of replicas, so the checks scale the Deployment.
"change spec.template.spec.containers[0].image to nginx:latest in Deployment search": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to searchx in Deployment search": The task does not name the container.
"drop spec.replicas in Deployment search": The rules must hold for any number of replicas, so the checks scale the Deployment.
"empty spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector in Deployment search": The Pods then avoid other applications too, which the task does not forbid.
