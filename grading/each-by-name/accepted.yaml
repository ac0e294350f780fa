"change spec.ports[0].port to 81 in Service db": Clients of a headless Service connect to the Pod's own port.
"change spec.template.spec.containers[0].image to nginx:latest in StatefulSet db": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to dbx in StatefulSet db": The task does not name the container.
"drop spec.ports in Service db": Clients of a headless Service connect to the Pod's own port.
