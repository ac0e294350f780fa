"""The plugin manifest of the NoSQL stores."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec, ServerSpec, Store, User

load = Loader(__package__)
common = Loader("k8slab.programs.plugins.apps.common")
DATABASE = ServerSpec(prepare=common("init_scripts:prepare"), first_request=common("init_scripts:opening"))
MONGO_FILES = {"WiredTiger": 50, "WiredTiger.lock": 21, ".wt": 20 << 10, "mongod.lock": 2, "storage.bson": 114}

PLUGIN = Plugin(
    packages={
        "cassandra": load.aliases("cassandra.server:command", "nodetool cqlsh ready-probe.sh"),
        "elasticsearch": load.commands(
            {
                "elasticsearch.security": """
                    elasticsearch-keystore=keystore elasticsearch-reset-password=reset_password
                    elasticsearch-service-tokens=service_tokens
                """
            }
        ),
        "database-clients": load.commands({"mongodb.mongosh": "mongosh=command"}),
        "mongosh": load.commands(
            {
                "mongodb.mongodump": """
                    mongodump=command mongorestore=command mongoexport=command mongoimport=command mongostat=command
                    mongotop=command
                """,
                "mongodb.mongosh": "mongosh=command",
            }
        ),
        "mongo": load.commands({"mongodb.mongosh": "mongo=command"}),
        "minio": load.commands({"minio.mc": "mc=command"}),
    },
    image_packages={
        "minio": (
            "coreutils",
            "bash",
            "dash",
            "findutils",
            "grep",
            "sed",
            "awk",
            "gzip",
            "tar",
            "diffutils",
            "debian",
            "minio",
            "curl",
        ),
        "mc": (
            "coreutils",
            "bash",
            "dash",
            "findutils",
            "grep",
            "sed",
            "awk",
            "gzip",
            "tar",
            "diffutils",
            "debian",
            "minio",
        ),
        "mongo": ("mongosh", "procps", "openssl", "jq", "gosu", "numactl"),
        "cassandra": ("cassandra", "procps"),
        "elasticsearch": ("elasticsearch", "curl", "procps"),
    },
    image_words={"mongo": "mongo", "mongodb": "mongo", "cassandra": "cassandra"},
    image_ports={27017: "mongo", 9042: "cassandra"},
    related_packages={"mongo": ("mongo",)},
    servers={
        "mongo": DATABASE._replace(administered=f"{load.package}.mongodb.server"),
        "cassandra": DATABASE._replace(administered=f"{load.package}.cassandra.server"),
        "elasticsearch": ServerSpec(administered=f"{load.package}.elasticsearch.server"),
        "minio": ServerSpec(administered=f"{load.package}.minio.server"),
    },
    processes={
        "mongod": ProcessSpec(user="mongodb", images=("mongo",), is_daemon=True, is_lasting=True),
        **dict.fromkeys(("mongosh", "mongo"), ProcessSpec(is_interactive=True)),
    },
    accounts={
        "mongosh": User("mongodb", 999, 999, "", "/data/db", "/bin/sh"),
        "elasticsearch-keystore": User("elasticsearch", 1000, 1000, "", "/usr/share/elasticsearch", "/bin/bash"),
    },
    data_directories={"mongosh": Store("/data/db", 0o600, 0o700, MONGO_FILES)},
    version_variables={"mongodb": "MONGO_VERSION"},
)
