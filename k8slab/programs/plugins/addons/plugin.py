"""The plugin manifest of the cluster add-ons."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec

load = Loader(__package__)

PLUGIN = Plugin(
    servers={
        "coredns": ServerSpec(load("coredns.command:create"), prepare=load("coredns.command:prepare")),
        "kube-proxy": ServerSpec(prepare=load("kubeproxy:prepare")),
        **dict.fromkeys(("kindnet", "flannel"), ServerSpec(prepare=load("cni:prepare"))),
        "ingress": ServerSpec(load("ingress.controller:create"), admit=load("ingress.admission:objection")),
        "kube-state-metrics": ServerSpec(load("kube_state_metrics:create")),
    },
    clients={
        "argo-rollouts": load("rollouts.controller:argorollouts"),
        "argocd": load("argocd:argocd"),
        "cert-manager": load("certmanager.controller:certmanager"),
        "certgen": load("certgen:certgen"),
        "ingress": load("ingress.status:ingress"),
        "metallb": load("metallb:metallb"),
        "minikube-tunnel": load("minikube_tunnel:tunnel"),
        "prometheus-operator": load("prometheus_operator.controller:prometheusoperator"),
    },
)
