"""The plugin manifest of Jenkins."""

from k8slab.programs.runtime.plugin import Loader, Plugin

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "jenkins": load.commands({"commands": "tini=jenkins jenkins-plugin-cli=plugins"}),
    },
    image_packages={"jenkins": ("debian", "jenkins", "procps", "curl", "git")},
)
