"change spec.replicas to 2 in Deployment stock": The task states no number of replicas.
"change spec.template.spec.containers[0].livenessProbe.httpGet.path to /x in Deployment stock": The application answers on every path, so the probe gives the same results.
"change spec.template.spec.containers[0].livenessProbe.periodSeconds to 4 in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
"change spec.template.spec.containers[0].livenessProbe.periodSeconds to 6 in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
"change spec.template.spec.containers[0].name to stockx in Deployment stock": The task does not name the container.
"change spec.template.spec.containers[0].startupProbe.failureThreshold to 144 in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
"change spec.template.spec.containers[0].startupProbe.httpGet.path to /x in Deployment stock": The application answers on every path, so the probe gives the same results.
"change spec.template.spec.containers[0].startupProbe.periodSeconds to 4 in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
"change spec.template.spec.containers[0].startupProbe.periodSeconds to 6 in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
"drop spec.replicas in Deployment stock": The task states no number of replicas.
"drop spec.template.spec.containers[0].livenessProbe.httpGet.path in Deployment stock": The default path is /.
"drop spec.template.spec.containers[0].livenessProbe.periodSeconds in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
"drop spec.template.spec.containers[0].startupProbe.httpGet.path in Deployment stock": The default path is /.
"drop spec.template.spec.containers[0].startupProbe.periodSeconds in Deployment stock": The application still has two minutes to start, and is restarted within a minute if it hangs.
