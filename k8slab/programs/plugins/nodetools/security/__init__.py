"""Security tools of a node: AppArmor, `kube-bench`, `kubesec`, `trivy` and `visudo`."""
