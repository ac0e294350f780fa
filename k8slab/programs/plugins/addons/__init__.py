"""The plug-in for cluster add-ons: CoreDNS, kube-proxy, CNI plugins, Ingress controllers and operators."""
