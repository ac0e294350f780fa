"""The manifest of the PHP plug-in."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "php": load.commands(
            {"command": "php", "dev_server": "docker-php-ext-install=install docker-php-ext-enable=install"}
        ),
    },
    image_packages={"php": ("debian", "php", "curl"), "wordpress": ("debian", "php", "curl", "wordpress")},
    servers={"fpm": ServerSpec(load("fpm:create"))},
)
