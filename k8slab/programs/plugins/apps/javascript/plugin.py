"""The plugin manifest of Node.js."""

from k8slab.programs.runtime.plugin import Loader, Plugin, User

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "node": load.commands({"node": "node nodejs=node", "npm": "npm npx=npm yarn=npm"}),
    },
    package_aliases={"nodejs": "node"},
    image_packages={"node": ("full", "node"), "kubernetes-bootcamp": ("full", "node"), "node-hello": ("full", "node")},
    accounts={"node": User("node", 1000, 1000, "", "/home/node", "/bin/bash")},
    local_commands={"NODE_VERSION": ("node", "np")},
)
