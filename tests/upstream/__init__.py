"""Kubernetes' own end-to-end tests, run against `k8slab serve`. See README.md."""
