"""Queues and documents, as courses look at them with the tools in their images."""

import re

import pytest

from k8slab import Lab

ADMIN = "rabbitmqadmin -u user -p pw "
KAFKA = "/opt/kafka/bin/kafka-console-"
TOPIC = "--bootstrap-server localhost:9092 --topic t"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.kubectl("run m --image=mongo:4.2", echo=False)
    lab.kubectl("run k --image=apache/kafka:4.0.0", echo=False)
    lab.kubectl("run j --image=jenkins/jenkins:lts", echo=False)
    lab.kubectl("run e --image=elasticsearch:8.19.0 --env=discovery.type=single-node", echo=False)
    lab.kubectl("run c --image=cassandra:4.1", echo=False)
    lab.kubectl("run g --image=grafana/grafana:10.2.0", echo=False)
    lab.kubectl("run a --image=adminer", echo=False)
    account = "--env=RABBITMQ_DEFAULT_USER=user --env=RABBITMQ_DEFAULT_PASS=pw"
    lab.kubectl(f"run r --image=rabbitmq:3.12-management {account}", echo=False)
    plugins = "rabbitmq-plugins enable --offline rabbitmq_management && rabbitmq-server"
    lab.kubectl(f"run p --image=rabbitmq:4 --command -- sh -c '{plugins}'", echo=False)
    assert lab.run_until_ready("3m")
    lab.run("30s")  # a broker listens some time after its start
    return lab


COMMANDS = [
    (f"r -- sh -c '{ADMIN} declare queue name=q; {ADMIN} publish routing_key=q payload=hi; {ADMIN} list queues'",
     r"^queue declared\nMessage published\n.+\n\| name \| messages \|\n.+\n\| q    \| 1 "),
    (f"r -- {ADMIN} get queue=q", r"^\| q +\| +\| 0 +\| hi "),
    (f"r -- {ADMIN} publish routing_key=none payload=hi", r"^Message published but NOT routed$"),
    ("r -- rabbitmqadmin list queues", r"^\*\*\* Access refused: /api/queues$"),
    ("r -- sh -c 'rabbitmqctl -q set_policy p . {}; rabbitmqctl list_policies'", r"^/\tp\t\.\tall\t\{\}\t0$"),
    ("r -- rabbitmq-plugins list -m -E", r"^rabbitmq_management\nrabbitmq_prometheus$"),
    ("r -- rabbitmq-plugins enable rabbitmq_shovel_management", r"enabled:\n  rabbitmq_shovel\n"),
    ("r -- rabbitmq-plugins enable rabbitmq_delayed_message_exchange", r":plugins_not_found"),
    ("p -- rabbitmqadmin list queues", r"^No items$"),
    ("p -- cat /etc/rabbitmq/enabled_plugins", r"^\[rabbitmq_management,rabbitmq_prometheus\]\.$"),
    ("r -- rabbitmqctl purge_queue none", r"^Queue not found$"),
    ("k -- sh -c \"printf 'a:1\\nb:2\\n' | " + KAFKA + f"producer.sh {TOPIC} --property parse.key=true "
     f"--property key.separator=: ; {KAFKA}consumer.sh {TOPIC} --from-beginning --max-messages 2 "
     "--property print.key=true\"", r"^a\t1\nb\t2$"),
    ("m -- sh -c \"printf 'db.x.insert({\\n  a: 1\\n})\\ndb.x.remove({})\\n' | mongo\"",
     r'^WriteResult\(\{ "nInserted" : 1 \}\)\nWriteResult\(\{ "nRemoved" : 1 \}\)\nbye$'),
    ("j -- java -version", r'^openjdk version "21\.'),
    ("j -- ls /var/jenkins_home", r"^config\.xml\n"),
    ("e -- cat config/elasticsearch.yml", r'^cluster\.name: "docker-cluster"$'),
    ("a -- php -v", r"^PHP \d"),
    ("g -- curl -sI localhost:3000", r"^Location: /login"),
    ("g -- curl -s -u admin:admin localhost:3000/api/datasources", r"^\[\]"),
    ("g -- curl -s localhost:3000/api/org", r'"message": "Unauthorized"'),
    ("g -- curl -s -H 'Authorization: Bearer abcde' localhost:3000/api/org", r'"message": "Unauthorized"'),
    (f"r -- {ADMIN} get queue=q count=x", r"^\*\*\* Bad request: /api/queues/%2F/q/get$"),
    ("r -- rabbitmqadmin --port=x list queues", r"^\*\*\* Could not connect: \[Errno -8\]"),
    ("e -- sh -c 'printf \"{\\\"index\\\":{\\\"_index\\\":\\\"b\\\"}}\\n{\\\"n\\\":3}\\n\" | curl -s -XPOST "
     "localhost:9200/_bulk "
     "--data-binary @-; curl -s localhost:9200/b/_search?q=n:3'",
     r'"errors":false.*"value":1,'),
    ("c -- cqlsh -e \"create keyspace k with replication = {'class': 'SimpleStrategy', 'replication_factor': 1}; "
     "create table k.t (a int primary key, b set<text>); insert into k.t (a, b) values (1, {'x','y'}); "
     "select * from k.t; select * from k.t where b = 1\"", r"^ 1 \| \{'x', 'y'\}\n(.|\n)*use ALLOW FILTERING"),
    ("c -- nodetool ring", r"^Address +Rack +Status State +Load +Owns +Token\n +-?\d+\n10\."),
]  # fmt: skip


@pytest.fixture(scope="module")
def outputs(lab):
    """The output of each row. Some rows continue earlier ones, so all run once, in their order."""
    lab = lab.fork()
    return {(line, said): lab.kubectl(f"exec {line}", echo=False) for line, said in COMMANDS}


@pytest.mark.parametrize(("line", "said"), COMMANDS)
def test_tools_of_middleware(outputs, line, said):
    output = outputs[line, said]
    assert re.search(said, output.stdout + output.stderr, re.MULTILINE), output.stdout + output.stderr
