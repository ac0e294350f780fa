"""Brokers that form clusters in a StatefulSet: what lessons ask of one is known to all."""

import json

import pytest

from k8slab import Lab

SET = """
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec: {{clusterIP: None, selector: {{app: {name}}}, ports: [{{port: {port}}}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: {name}}}
spec:
  serviceName: {name}
  replicas: 3
  podManagementPolicy: Parallel
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers: [{{name: main, image: '{image}', volumeMounts: [{{name: settings, mountPath: /etc/rabbitmq}}]}}]
      volumes: [{{name: settings, configMap: {{name: settings}}}}]
"""
SETTINGS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  rabbitmq.conf: cluster_formation.peer_discovery_backend = k8s
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1, worker={"cpu": "16", "memory": "32Gi"})
    lab.apply(SETTINGS, echo=False)
    lab.apply(SET.format(name="kafka", port=9092, image="apache/kafka:3.8.0"), echo=False)
    lab.apply(SET.format(name="mq", port=5672, image="rabbitmq:3.13-management"), echo=False)
    assert lab.run_until_ready("5m")
    lab.run("30s")
    return lab


def answer(lab, order, stdin=""):
    reply = lab.kubectl(f"exec -i {order}", stdin=stdin, echo=False)
    return reply.stdout + reply.stderr.replace("command terminated with exit code 1\n", "")


@pytest.mark.parametrize(
    ("options", "refusal"),
    [
        ("--create --topic n --partitions many", "Cannot parse argument 'many' of option partitions"),
        ("--create --topic n --partitions 0", "The partitions must be greater than 0"),
        ("--create --topic n --partitions 10001", "Excessively large number of partitions per request."),
        ("--create --topic n --replication-factor 0", "The replication factor must be between 1 and 32767 inclusive"),
        ("--alter --partitions 3", 'Missing required argument "[topic]"'),
    ],
)
def test_topics_of_an_impossible_size_are_refused(lab, options, refusal):
    topics = "/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092"
    assert answer(lab, f"kafka-0 -- {topics} {options}").rstrip().endswith(refusal)
    assert "n" not in answer(lab, f"kafka-0 -- {topics} --list").split()


def test_brokers_share_topics_messages_and_groups(lab):
    def kafka(pod, tool, rest, stdin=""):
        script = f"/opt/kafka/bin/kafka-{tool}.sh --bootstrap-server localhost:9092"
        return answer(lab, f"kafka-{pod} -- {script} {rest}", stdin)

    assert kafka(0, "topics", "--create --topic t --partitions 2 --replication-factor 3") == "Created topic t.\n"
    told = kafka(1, "topics", "--describe --topic t").splitlines()
    assert told[0].split("\t")[2:4] == ["PartitionCount: 2", "ReplicationFactor: 3"]
    assert told[2].startswith("\tTopic: t\tPartition: 1\tLeader: 1\tReplicas: 1,2,0\tIsr: 1,2,0")
    refused = kafka(0, "topics", "--create --topic u --replication-factor 4")
    assert "cannot be reached because only 3 broker(s) are registered." in refused
    kafka(2, "console-producer", "--topic t", "one\ntwo\nthree\n")
    read = "--topic t --from-beginning --group g --max-messages 2"
    assert kafka(0, "console-consumer", read) == "one\ntwo\nProcessed a total of 2 messages\n"
    assert kafka(1, "get-offsets", "--topic t") == "t:0:2\nt:1:1\n"
    rows = [
        line.split() for line in kafka(1, "consumer-groups", "--describe --all-groups").splitlines() if "t " in line
    ]
    assert [row[:6] for row in rows if row[0] == "g"] == [
        ["g", "t", "0", "1", "2", "1"],
        ["g", "t", "1", "1", "1", "0"],
    ]
    kafka(0, "configs", "--alter --entity-type topics --entity-name t --add-config retention.ms=1000")
    assert "Configs: retention.ms=1000" in kafka(2, "topics", "--describe")
    assert "LeaderId:               0\n" in kafka(0, "metadata-quorum", "describe --status")


def test_nodes_of_rabbitmq_find_each_other(lab):
    status = answer(lab, "mq-1 -- rabbitmqctl cluster_status")
    assert "Running Nodes\n\nrabbit@mq-0\nrabbit@mq-1\nrabbit@mq-2\n\n" in status
    rule = """mq-0 -- rabbitmqctl set_policy ha ".*" '{"ha-mode":"all"}' --apply-to queues --priority 1"""
    said = 'Setting policy "ha" for pattern ".*" to "{"ha-mode":"all"}" with priority "1" for vhost "/" ...\n'
    assert answer(lab, rule) == said
    assert (
        answer(lab, "mq-2 -- rabbitmqctl -q list_policies").splitlines()[1] == '/\tha\t.*\tqueues\t{"ha-mode":"all"}\t1'
    )
    for order in (
        "declare queue name=q",
        "declare exchange name=x type=fanout",
        "declare binding source=x destination=q",
    ):
        answer(lab, f"mq-0 -- rabbitmqadmin {order}")
    assert answer(lab, "mq-0 -- rabbitmqadmin publish exchange=x routing_key=any payload=hi") == "Message published\n"
    assert answer(lab, "mq-1 -- rabbitmqctl -q list_queues name messages") == "name\tmessages\nq\t1\n"


def test_a_node_joins_another_by_hand():
    lab = Lab(workers=1, worker={"cpu": "16", "memory": "32Gi"})
    lab.apply(SETTINGS.replace("cluster_formation.peer_discovery_backend = k8s", "log.console = true"), echo=False)
    lab.apply(SET.format(name="mq", port=5672, image="rabbitmq:4.1"), echo=False)
    assert lab.run_until_ready("5m")
    lab.run("30s")
    refused = lab.kubectl("exec mq-1 -- rabbitmqctl join_cluster rabbit@mq-0", echo=False)
    assert refused.exit_code == 70 and "requires the 'rabbit' app to be stopped" in refused.stderr
    for order in ("stop_app", "reset", "join_cluster rabbit@mq-0", "start_app"):
        assert lab.kubectl(f"exec mq-1 -- rabbitmqctl {order}", echo=False).exit_code == 0
    assert "Running Nodes\n\nrabbit@mq-0\nrabbit@mq-1\n\n" in answer(lab, "mq-0 -- rabbitmqctl cluster_status")
    answer(lab, "mq-0 -- rabbitmqctl add_user ann pw")
    assert "ann\t[]" in answer(lab, "mq-1 -- rabbitmqctl list_users")


def test_a_service_is_no_broker():
    plain = SET.format(name="one", port=9092, image="apache/kafka:3.8.0")
    lab = Lab(workers=1)
    lab.apply(SETTINGS, echo=False)
    lab.apply(plain.replace("clusterIP: None, ", "").replace("replicas: 3", "replicas: 1"), echo=False)
    lab.run("40s")
    answer(lab, "one-0 -- /opt/kafka/bin/kafka-topics.sh --bootstrap-server one:9092 --create --topic t --partitions 2")
    told = answer(lab, "one-0 -- /opt/kafka/bin/kafka-log-dirs.sh --bootstrap-server one:9092 --describe")
    brokers = json.loads(told.splitlines()[-1])["brokers"]
    assert [[part["partition"] for part in each["logDirs"][0]["partitions"]] for each in brokers] == [["t-0", "t-1"]]
