"""The client of the JupyterHub service, and the protocol that it shares with `k8slab.classroom.hub`."""
