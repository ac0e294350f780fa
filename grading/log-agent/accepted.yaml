"change metadata.name to log-agentx in DaemonSet log-agent": The task does not name this object.
"change spec.template.spec.containers[0].command[1] to infinityx in DaemonSet log-agent": BusyBox reads every word that starts with inf as infinity, so the agent does the same.
"change spec.template.spec.containers[0].name to agentx in DaemonSet log-agent": The task does not name the container.
"drop spec.template.spec.tolerations[0].effect in DaemonSet log-agent": A toleration without an effect matches every effect, which the task allows.
"set the namespace kube-public in DaemonSet log-agent": The task names no namespace.
