"""The plugin manifest of memcached."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec, ServerSpec

load = Loader(__package__)

PLUGIN = Plugin(
    image_words={"memcached": "memcached"},
    image_ports={11211: "memcached"},
    servers={"memcached": ServerSpec(administered=f"{load.package}.server")},
    processes={"memcached": ProcessSpec(user="memcache")},
)
