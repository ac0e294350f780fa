# Mutants that still do everything that the task states.
"change metadata.name to quotesx in Deployment quotes": The task requires the label, not the name, and the YAML is graded on a new cluster.
"change spec.template.spec.containers[1].resources.requests.cpu to 5m in Deployment quotes": The budget counts limits, and the node has enough CPU for any of these requests.
"change spec.template.spec.containers[0].name to quotesx in Deployment quotes": The task requires the image, not the name of the container.
"change spec.template.spec.containers[0].resources.requests.cpu to 25m in Deployment quotes": The budget counts limits, and the node has enough CPU for any of these requests.
"drop spec.template.spec.containers[1].resources.requests in Deployment quotes": The budget counts limits, and the node has enough CPU for any of these requests.
"change spec.template.spec.containers[1].name to metricsx in Deployment quotes": The task requires the image, not the name of the container.
"drop spec.template.spec.containers[0].resources.requests in Deployment quotes": The budget counts limits, and the node has enough CPU for any of these requests.
"change spec.template.spec.containers[0].resources.requests.cpu to 400m in Deployment quotes": The budget counts limits, and the node has enough CPU for any of these requests.
