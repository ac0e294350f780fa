"""A running cluster. A component that watches the API server and acts on it belongs here.

- `serve`: HTTPS for real clients
- `cluster`: the composition root, the only package that knows all components; faults, history, persistence
- `scheduler`, `controllers`, `kubelet`, `network`: the components

It may import `programs`, `kube` and `base`.
"""
