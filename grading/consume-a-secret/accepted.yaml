"change spec.template.spec.containers[0].name to billingx in Deployment billing": The task does not name the container.
"change spec.template.spec.containers[0].volumeMounts[0].readOnly to false in Deployment billing": A Secret volume is always read-only.
"drop spec.template.spec.containers[0].volumeMounts[0].readOnly in Deployment billing": A Secret volume is always read-only.
