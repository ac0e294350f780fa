"change spec.template.spec.containers[0].image to hashicorp/http-echo:latest in Deployment shop": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to webx in Deployment shop": The task does not name the container.
"drop spec.ingressClassName in Ingress shop": Traefik also serves an Ingress without a class.
"change metadata.name to shopx in Service shop": The starter cell has already created the Service shop, which is part of the answer.
"drop Service shop": The starter cell has already created this Service, which is part of the answer.
