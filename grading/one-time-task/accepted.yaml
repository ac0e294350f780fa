"change metadata.name to reportx in Job report": The task does not name this object.
"change spec.template.spec.containers[0].name to reportx in Job report": The task does not name the container.
"set the namespace kube-public in Job report": The task names no namespace.
