"""The manifest of the monitoring servers."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "prometheus": load.commands({"prometheus": "promtool=command"}),
    },
    image_packages={"prometheus": ("busybox", "prometheus")},
    servers={
        "prometheus": ServerSpec(load("prometheus:create")),
        "grafana": ServerSpec(load("grafana:create"), prepare=load("grafana:prepare")),
    },
    clients={"prometheus": load("prometheus:check_permissions")},
)
