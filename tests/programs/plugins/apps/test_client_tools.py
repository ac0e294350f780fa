"""Tools of databases, queues and other servers in containers, as tutorials use them, with what they print."""

import re
from pathlib import Path

import pytest

from k8slab import Lab

ETCD = "/etc/kubernetes/pki/etcd"
ETCDCTL = (
    f"exec -n kube-system etcd-control-plane-1 -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert={ETCD}/ca.crt "
    f"--cert={ETCD}/server.crt --key={ETCD}/server.key "
)
MONGO = "exec mongo -- mongosh shop --quiet --eval "
RABBIT = "exec rabbit -- rabbitmqctl "
VAULT = "exec vault -- sh -c 'export VAULT_ADDR=http://127.0.0.1:8200; "
KAFKA = "exec kafka -- /opt/kafka/bin/kafka-"
BROKER = " --bootstrap-server localhost:9092"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=3, worker={"cpu": "8", "memory": "32Gi"})
    lab.apply(Path(__file__).with_name("ensembles.yaml").read_text(), echo=False)
    for line in (
        "run mongo --image=mongo:7 --port=27017 --expose",
        "run rabbit --image=rabbitmq:3-management --port=5672 --expose",
        "run kafka --image=apache/kafka:3.7.0",
        "run asks --image=confluentinc/cp-kafka:7.6.0 --restart=Never -- kafka-topics --version",
        "run search --image=elasticsearch:8.11.1 --env=discovery.type=single-node",
        "run cache --image=memcached",
        "run store --image=quay.io/coreos/etcd:v3.5.9",
        "run caddy --image=caddy",
        "run apache --image=httpd:2.4",
        "run monitor --image=prom/prometheus",
        "run jenkins --image=jenkins/jenkins:lts",
        "run vault --image=hashicorp/vault:1.15",
        "run consul --image=hashicorp/consul",
        "run plain --image=nginxinc/nginx-unprivileged",
        "run web --image=nginx",
    ):
        lab.kubectl(line, echo=False)
    lab.run("4m")
    return lab


def test_schemas_are_made_by_tools_of_their_own(lab):
    env = "--env=CASSANDRA_HOST=ring-0.ring --env=CASSANDRA_PORT=9042"
    make = "temporal-cassandra-tool create -k temporal --replication-factor 1"
    lab.kubectl(f"run make --restart=Never --image=temporalio/admin-tools:1.22.4 {env} --command -- {make}", echo=False)
    lab.run("20s")
    assert "Completed" in lab.kubectl("get pod make", echo=False).stdout
    check(lab, "exec ring-0 -- cqlsh -e 'SELECT keyspace_name FROM system_schema.keyspaces'", r"^ +temporal$")


def test_a_service_called_kafka_keeps_confluents_broker_from_starting(lab):
    """Its variable KAFKA_PORT is taken for a setting."""
    broker = "--image=confluentinc/cp-kafka:7.5.0 --restart=Never --env=KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181"
    lab.kubectl("create namespace queue", echo=False)
    lab.kubectl("create service clusterip kafka --tcp=9092 -n queue", echo=False)
    lab.kubectl(f"run broker -n queue {broker}", echo=False)
    links = """--overrides='{"spec": {"enableServiceLinks": false}}'"""
    lab.kubectl(f"run free -n queue {broker} {links}", echo=False)
    lab.run("60s")
    check(lab, "logs broker -n queue", r"^port is deprecated\. Please use KAFKA_ADVERTISED_LISTENERS instead\.$")
    check(lab, "get pod free -n queue", r"1/1 +Running")


def check(lab, line, said):
    output = lab.kubectl(line, echo=False)
    assert re.search(said, output.stdout + output.stderr, re.MULTILINE), output.stdout + output.stderr


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("exec mongo -- mongosh --quiet --eval 'db.runCommand({ping: 1})'", r"^\{ ok: 1 \}$"),
        ("exec mongo -- mongosh --quiet --eval 'rs.status()'", r"^MongoServerError\S*: not running with --replSet$"),
        ("exec ring-0 -- nodetool status", r"(?m)^--  Address .*\n(UN  10\.\S+ .* rack1\n){2}"),
        ("exec ring-0 -- cqlsh -e 'SELECT keyspace_name FROM system_schema.keyspaces'", r"^ +system_auth$"),
        ("exec zk-2 -- cat /var/lib/zookeeper/data/myid", r"^3$"),
        ("exec zk-1 -- sh -c 'echo srvr | nc localhost 2181'", r"^Mode: leader$"),
        ("exec rabbit -- rabbitmq-diagnostics -q ping", r"^Ping succeeded$"),
        ("exec search -- curl -s localhost:9200", r'^  "tagline" : "You Know, for Search"$'),
        ("run t --rm -i --restart=Never --image=busybox -- sh -c 'printf \"set a 0 0 2\\r\\nhi\\r\\nget a\\r\\n\" "
         "| nc $CACHE 11211'",
         r"STORED\s+VALUE a 0 2\s+hi\s+END"),
        (ETCDCTL + "get /registry/pods/default/ --prefix --keys-only", r"^/registry/pods/default/mongo$"),
        (ETCDCTL + "member list", r"^[0-9a-f]{16}, started, control-plane-1, https://\S+:2380, https://\S+:2379, "
                                  r"false$"),
        (ETCDCTL + "endpoint health", r"^https://127\.0\.0\.1:2379 is healthy: successfully committed proposal: "
                                      r"took = "),
        (ETCDCTL + "get /registry/secrets/default/plain", r"mydata"),
        ("exec -n kube-system etcd-control-plane-1 -- etcdctl get /", r"^Error: context deadline exceeded$"),
        ("exec caddy -- wget -qO- localhost", r"<title>Caddy works!</title>"),
        ("logs apache", r"^AH00558: httpd: Could not .*, using 10\.\S+\. Set the 'ServerName' directive globally"),
        ("exec monitor -- wget -qO- localhost:9090/-/healthy", r"^Prometheus Server is Healthy\.$"),
        ("exec jenkins -- cat /var/jenkins_home/secrets/initialAdminPassword", r"^[0-9a-f]{32}$"),
        ("exec monitor -- promtool check config /etc/prometheus/prometheus.yml", r"^ SUCCESS: "),
        ("exec monitor -- wget -qO- 'localhost:9090/api/v1/query?query=up'", r'"instance":"localhost:9090".*,"1"\]'),
        (VAULT + "vault status'", r"^Initialized +true\nSealed +false$"),
        (VAULT + "vault kv put secret/app password=x >/dev/null; vault kv get -field=password secret/app'", r"^x$"),
        (VAULT + "echo y > /tmp/y; vault kv put secret/f a=@/tmp/y >/tmp/z; vault kv get -field=a secret/f'", r"^y$"),
        (VAULT + "vault kv put secret/f a'", r'invalid key/value pair "a": format must be key=value$'),
        (VAULT + "vault policy write p /none'", r"^Error opening policy file: open /none: no such file or directory$"),
        (VAULT + "VAULT_TOKEN=no vault kv get secret/app'", r"Code: 403\. Errors:\n\n\* permission denied$"),
        ("exec consul -- sh -c 'consul kv put a b; consul kv get a'", r"^Success! Data written to: a\nb$"),
        ("exec plain -- curl -s localhost:8080", r"Welcome to nginx"),
        ("exec web -- sh -c 'echo mine > /usr/share/nginx/html/index.html; curl -s localhost'", r"^mine$"),
        ("exec writer -- wc -l /tmp/probes", r"^[2-9]\d /tmp/probes$"),
        ("exec blog -- ls", r"(?s)index\.php.*wp-admin.*wp-config\.php.*wp-login\.php"),
        ("exec blog -- curl -sI localhost", r"^Location: http://localhost/wp-admin/install\.php"),
        ("exec replica -- mysql -N -e 'select @@server_id'", r"^102$"),
        ("exec replica -- mysql -e 'create database a'", r"^ERROR 1290 \(HY000\).*--super-read-only"),
    ],
)  # fmt: skip
def test_tools_print_what_they_print_in_reality(lab, line, said):
    check(lab, line.replace("$CACHE", lab.get("pod", "cache").status.podIP), said)


@pytest.mark.parametrize(
    "steps",
    [
        (
            (MONGO + "'db.items.insertOne({name: \"pen\", price: 2})'",
             r"^  insertedId: ObjectId\('[0-9a-f]{24}'\)\n\}$"),
            (MONGO + "'db.items.find({price: {$gt: 1}}, {_id: 0})'", r"^\[ \{ name: 'pen', price: 2 \} \]$"),
            (MONGO + "'show collections'", r"^items$"),
            ("run m --rm -i --restart=Never --image=mongo:7 -- mongosh mongo/shop --quiet --eval "
             "'db.items.countDocuments()'",
             r"^1$"),
            ("exec mongo -- sh -c 'mongodump -d shop --archive=/a 2>/dev/null; mongosh shop --quiet --eval "
             "\"db.items.drop()\"; mongorestore --archive=/a; "
             "mongosh shop --quiet --eval \"db.items.countDocuments()\"'",
             r"^true$(?s:.*)^1$"),
            ("exec mongo -- sh -c 'mongodump --host localhost:27017 --out /out 2>&1 | grep writing; "
             "mongorestore --drop /out 2>&1 | tail -1; ls /out/shop'",
             r"writing shop.items to /out/shop/items.bson$(?s:.*)\b1 document\(s\) restored(?s:.*)^items.bson$"),
            ("exec mongo -- sh -c 'mongorestore /out 2>&1'",
             r"through error: E11000 duplicate key(?s:.*)\b0 document\(s\) restored successfully. 1 document"),
        ),
        (
            ("exec rs-0 -- mongosh --quiet --eval 'rs.initiate({_id: \"rs0\", members: [{_id: 0, host: \"rs-0.rs\"}, "
             "{_id: 1, host: \"rs-1.rs\"}]}).ok'", r"^1$"),
            ("exec rs-1 -- mongosh --quiet --eval 'rs.status().members.map(m => m.stateStr)'",
             r"\[ 'PRIMARY', 'SECONDARY' \]"),
            ("exec rs-1 -- mongosh --quiet --eval 'db.a.insertOne({})'", r"^MongoServerError\S*: not primary$"),
        ),
        (
            ("exec ring-0 -- cqlsh -e \"CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', "
             "'replication_factor': 1}; CREATE TABLE k.t (id int PRIMARY KEY, name text); "
             "INSERT INTO k.t (id, name) VALUES (1, 'a')\"", r"^$"),
            ("exec ring-1 -- cqlsh -e 'SELECT * FROM k.t'", r"^ id \| name\n----\+------\n  1 \|    a\n\n\(1 rows\)$"),
        ),
        (
            ("exec zk-0 -- zkCli.sh create /hello world", r"^Created /hello$"),
            ("exec zk-1 -- zkCli.sh get /hello", r"^world\ncZxid = 0x10000000"),
        ),
        (
            (RABBIT + "add_user bob secret", r'^Adding user "bob" \.\.\.$'),
            (RABBIT + "list_users", r"^user\ttags\nguest\t\[administrator\]\nbob\t\[\]$"),
        ),
        (
            (KAFKA + "topics.sh --create --topic orders" + BROKER, r"^Created topic orders\.$"),
            ("exec kafka -- sh -c 'echo one | /opt/kafka/bin/kafka-console-producer.sh --topic orders" + BROKER + "'",
             r"^$"),
            (KAFKA + "console-consumer.sh --topic orders --from-beginning --max-messages 1" + BROKER,
             r"^one\nProcessed a total of 1 messages$"),
            ("logs asks", r"\A\d\.\d\.\d$"),
        ),
        (
            ("exec search -- bin/elasticsearch-service-tokens create elastic/kibana k",
             r"^SERVICE_TOKEN elastic/kibana/k = AAEAA"),
            ("exec search -- curl -s -X PUT localhost:9200/books/_doc/1 -d '{\"title\": \"Moby\"}'",
             r'"result":"created"'),
            ("exec search -- curl -s 'localhost:9200/books/_search?q=moby'", r'"total":\{"value":1,'),
        ),
        (
            ("exec store -- etcdctl put foo bar", r"^OK$"),
            ("exec store -- etcdctl get foo", r"^foo\nbar$"),
        ),
    ],
)  # fmt: skip
def test_tools_find_what_was_written_before(lab, steps):
    for line, said in steps:
        check(lab, line, said)


def test_an_ensemble_without_a_majority_does_not_answer(lab):
    lab.kubectl("exec zk-0 -- zkCli.sh create /kept world", echo=False)
    lab.kubectl("scale sts zk --replicas=1", echo=False)
    lab.run("1m")
    output = lab.kubectl("exec zk-0 -- zkCli.sh get /kept", echo=False)
    assert "ConnectionLoss for /kept" in output.stderr
    lab.kubectl("scale sts zk --replicas=3", echo=False)
    lab.run("2m")
    assert "world" in lab.kubectl("exec zk-2 -- zkCli.sh get /kept", echo=False).stdout


def test_a_probe_whose_program_was_removed_is_errored(lab):
    lab.kubectl("exec replica -- mv /usr/bin/mysql /usr/bin/mysql.off", echo=False)
    output = lab.kubectl("exec replica -- mysql -e 'select 1'", echo=False)
    assert 'exec: "mysql": executable file not found in $PATH' in output.stderr
    lab.kubectl("exec replica -- mv /usr/bin/mysql.off /usr/bin/mysql", echo=False)
    assert lab.kubectl("exec replica -- mysql -N -e 'select 1'", echo=False).stdout == "1\n"


def test_programs_tell_the_version_of_their_image(lab):
    assert (
        lab.kubectl("exec store -- etcdctl version", echo=False).stdout == "etcdctl version: 3.5.9\nAPI version: 3.5\n"
    )
    assert lab.kubectl("exec store -- etcd --version", echo=False).stdout.startswith("etcd Version: 3.5.9\n")


def test_redis_is_watched_while_it_works():
    lab = Lab()
    for line in (
        "run redis --image=redis:7 --port=6379 --expose",
        "run monitor --image=redis:7 -- redis-cli -h redis monitor",
        "run stat --image=redis:7 -- redis-cli -h redis --stat",
        "run counter --image=redis:7 -- sh -c 'while sleep 2; do redis-cli -h redis incr n; done'",
    ):
        lab.kubectl(line, echo=False)
        lab.run("1s")
    lab.run("5s")
    seen = lab.kubectl("logs monitor", echo=False).stdout.splitlines()
    assert seen[0] == "OK"
    assert any(re.fullmatch(r'\d{10}\.\d{6} \[0 10\.244\.\d+\.\d+:\d{5}\] "incr" "n"', line) for line in seen)
    _, head, *rows = lab.kubectl("logs stat", echo=False).stdout.splitlines()
    assert head.split() == "keys mem clients blocked requests connections".split()
    assert rows[0].split()[0] == "0"
    assert rows[-1].split()[0] == "1"


def test_the_front_end_of_the_guestbook_has_its_pages_on_its_disk():
    lab = Lab()
    lab.kubectl("run front --image=us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5", echo=False)
    lab.run("10s")
    assert lab.kubectl("exec front -- ls", echo=False).stdout.split() == [
        "controllers.js",
        "guestbook.php",
        "index.html",
    ]
    lab.kubectl("exec front -- sed -i s/Guestbook/Hello/ /var/www/html/index.html", echo=False)
    assert "<h2>Hello</h2>" in lab.kubectl("exec front -- curl -s localhost", echo=False).stdout
