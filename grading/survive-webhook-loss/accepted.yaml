# Mutants that still do everything that the task states.
"add secrets to webhooks[0].rules[0].resources in ValidatingWebhookConfiguration policy": The task says nothing about Secrets, and no Pod here needs one.
"empty spec.selector in PodDisruptionBudget policy": The namespace has no other Pods.
"change spec.template.spec.containers[0].name to policyx in Deployment policy": The task requires the image, not the name of the container.
