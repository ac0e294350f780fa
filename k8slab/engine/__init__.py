"""A running cluster: the scheduler, controllers, kubelets and network, their composition, and its HTTPS server.

A component that watches the API server and acts on it belongs here. It may import `programs`, `kube` and `base`.
"""
