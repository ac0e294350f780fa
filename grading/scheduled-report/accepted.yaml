"change spec.jobTemplate.spec.template.spec.containers[0].name to reportx in CronJob report": The task does not name the container.
"change spec.template.spec.containers[0].name to importx in Job import": The task does not name the container.
