"change spec.replicas to 3 in Deployment storefront": Both replicas still answer, and the task does not forbid a third.
"change spec.template.spec.containers[0].name to storefrontx in Deployment storefront": The task does not name the container.
"change spec.template.spec.securityContext.runAsUser to 250 in Deployment storefront": The application works as any user.
"change spec.template.spec.securityContext.runAsUser to 4000 in Deployment storefront": The application works as any user.
