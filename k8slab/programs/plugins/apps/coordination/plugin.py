"""The manifest of the coordination services."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec, User

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "consul": load.commands({"consul": "consul=command"}),
        "vault": load.commands({"vault_cli": "vault=command docker-entrypoint.sh=entry"}),
        "zookeeper": load.aliases("zookeeper:command", "docker-entrypoint.sh zkCli.sh zkServer.sh"),
        "zookeeper-tutorial": load.aliases("zookeeper:command", "start-zookeeper zookeeper-ready zkCli.sh zkServer.sh"),
    },
    image_packages={
        "zookeeper": ("zookeeper", "netcat", "wget"),
        "kubernetes-zookeeper": ("zookeeper-tutorial", "netcat", "procps", "curl"),
        "consul": ("alpine", "consul", "curl", "jq"),
        "vault": ("alpine", "vault"),
    },
    image_words={"zookeeper": "zookeeper"},
    servers={name: ServerSpec(administered=f"{load.package}.{name}") for name in ("consul", "vault", "zookeeper")},
    accounts={"zkServer.sh": User("zookeeper", 1000, 1000, "", "/home/zookeeper", "/bin/sh")},
)
