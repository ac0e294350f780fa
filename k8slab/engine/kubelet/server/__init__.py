"""The kubelet's server: logs, exec, attach, port-forward and statistics."""
