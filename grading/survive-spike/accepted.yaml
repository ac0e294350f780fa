# Mutants that still do everything that the task states.
"change spec.template.spec.containers[0].readinessProbe.periodSeconds to 3 in Deployment tickets": New Pods are still ready in time for the sale.
"drop spec.template.spec.containers[0].readinessProbe.periodSeconds in Deployment tickets": New Pods are still ready in time for the sale.
"change spec.minReplicas to 2 in HorizontalPodAutoscaler tickets": Two replicas last until the new ones are ready, even after a quiet period.
"change spec.template.spec.containers[0].name to ticketsx in Deployment tickets": The task requires the image, not the name of the container.
"change spec.maxReplicas to 7 in HorizontalPodAutoscaler tickets": Seven replicas serve 70 requests per second, and a sale has at most 50.
"change spec.template.spec.containers[0].readinessProbe.periodSeconds to 1 in Deployment tickets": New Pods are still ready in time for the sale.
