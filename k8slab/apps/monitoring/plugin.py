"""The manifest of the monitoring servers."""

from k8slab.runtime.plugin import Loader, Plugin, ServerSpec

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "prometheus": load.commands({"prometheus": "promtool=command"}),
    },
    image_packages={"prometheus": ("busybox", "prometheus")},
    servers={name: ServerSpec(load(f"{name}:create")) for name in ("prometheus", "grafana")},
)
