"""kube-proxy: the node rules that send Service traffic to endpoints."""
