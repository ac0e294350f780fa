"change spec.template.spec.containers[0].image to busybox:latest in Job report": The task requires no particular tag for this container.
"drop spec.template.spec.initContainers[0].command[1] in Job report": tail +1 is an older spelling of tail -n +1.
