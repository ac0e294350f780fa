"change spec.template.spec.securityContext.runAsUser to 249 in Deployment api": Any ID other than that of root will do.
"change spec.template.spec.securityContext.fsGroup to 249 in Deployment db": Any ID other than that of root will do.
"drop spec.template.spec.securityContext.fsGroup in Deployment db": Every user can write to the volumes of the default StorageClass.
"change spec.template.spec.securityContext.runAsUser to 3996 in Deployment web": Any ID other than that of root will do.
"change spec.template.spec.securityContext.runAsUser to 249 in Deployment db": Any ID other than that of root will do.
