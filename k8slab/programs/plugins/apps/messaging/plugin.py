"""The manifest of the message brokers."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec, ServerSpec, User

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "amqp-tools": load.aliases(
            "rabbitmq.rabbitmqctl:command", "amqp-declare-queue amqp-publish amqp-consume amqp-get"
        ),
        "kafka": load.aliases(
            "kafka.commands:command",
            """
                kafka-topics.sh kafka-console-producer.sh kafka-console-consumer.sh kafka-consumer-groups.sh
                kafka-broker-api-versions.sh kafka-acls.sh kafka-configs.sh kafka-metadata-quorum.sh
                kafka-get-offsets.sh kafka-log-dirs.sh kafka-leader-election.sh kafka-run-class.sh kafka-cluster.sh
                kafka-storage.sh kafka-producer-perf-test.sh kafka-consumer-perf-test.sh kafka-topics
                kafka-console-producer kafka-console-consumer kafka-consumer-groups kafka-broker-api-versions kafka-acls
                kafka-configs kafka-metadata-quorum kafka-get-offsets kafka-log-dirs kafka-leader-election
                kafka-run-class kafka-cluster kafka-storage kafka-producer-perf-test kafka-consumer-perf-test
            """,
        ),
        "rabbitmq": load.commands(
            {
                "rabbitmq.rabbitmqadmin": "rabbitmqadmin=command",
                "rabbitmq.rabbitmqctl": """
                    rabbitmqctl=command rabbitmq-diagnostics=command rabbitmq-plugins=command
                """,
            }
        ),
    },
    image_packages={
        "rabbitmq": ("rabbitmq", "openssl"),
        "kafka": ("kafka",),
        "cp-kafka": ("kafka", "curl"),
        "cp-enterprise-kafka": ("kafka", "curl"),
        "cp-server": ("kafka", "curl"),
    },
    image_words={"rabbitmq": "rabbitmq", "kafka": "apache/kafka"},
    image_ports={5672: "rabbitmq", 15672: "rabbitmq", 9092: "apache/kafka", 9093: "apache/kafka"},
    servers={
        "kafka": ServerSpec(administered=f"{load.package}.kafka.commands"),
        "rabbitmq": ServerSpec(administered=f"{load.package}.rabbitmq.server"),
    },
    processes={"rabbitmq-server": ProcessSpec(user="rabbitmq")},
    accounts={"rabbitmqctl": User("rabbitmq", 999, 999, "", "/var/lib/rabbitmq", "/bin/bash")},
)
