"change spec.template.spec.containers[0].name to renderx in Deployment render": The task does not name the container.
"drop spec.template.spec.tolerations[0].effect in Deployment render": A toleration without an effect matches every effect, which the task allows.
"drop spec.template.spec.tolerations[0].operator in Deployment render": The default is Equal.
