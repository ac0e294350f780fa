"""The plugin manifest of the load generators."""

from k8slab.programs.runtime.plugin import Loader, Plugin

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "apache2-utils": load.commands({"ab": "ab"}),
        "hey": load.commands({"hey": "hey"}),
        "wrk": load.commands({"wrk": "wrk"}),
    },
    image_packages={"httpd": ("apache2-utils", "apachectl"), "hey": ("busybox", "hey"), "wrk": ("alpine", "wrk")},
)
