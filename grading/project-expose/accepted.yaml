"change metadata.name to shopx in Ingress shop": The task does not name this object or container.
"drop spec.ingressClassName in Ingress shop": Traefik also serves an Ingress without a class.
