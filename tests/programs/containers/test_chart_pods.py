"""Pods as the authors of charts and operators write them: each needs something of its image that few others do."""

import re

import pytest

from k8slab import Lab

CONF = "port 5000\\nsentinel resolve-hostnames yes\\nsentinel monitor mymaster redis 6379 1\\n"
PODS = f"""
apiVersion: v1
kind: ConfigMap
metadata: {{name: conf}}
data:
  sentinel.conf: "{CONF}"
  nginx.conf: "pid /tmp/nginx.pid; events {{}} http {{ client_body_temp_path /tmp/b; server {{ listen 8080; }} }}"
---
apiVersion: v1
kind: Pod
metadata: {{name: sentinel}}
spec:
  containers: [{{name: c, image: "redis:7", command: [redis-sentinel, /conf/sentinel.conf],
    volumeMounts: [{{name: c, mountPath: /conf}}]}}]
  volumes: [{{name: c, configMap: {{name: conf}}}}]
---
apiVersion: v1
kind: Pod
metadata: {{name: gateway}}
spec:
  containers:
  - name: c
    image: nginxinc/nginx-unprivileged:1.27-alpine
    securityContext: {{readOnlyRootFilesystem: true}}
    readinessProbe: {{tcpSocket: {{port: 8080}}}}
    volumeMounts: [{{name: c, mountPath: /etc/nginx}}, {{name: t, mountPath: /tmp}}]
  volumes: [{{name: c, configMap: {{name: conf}}}}, {{name: t, emptyDir: {{}}}}]
---
apiVersion: v1
kind: Pod
metadata: {{name: exporter}}
spec:
  hostNetwork: true
  containers:
  - {{name: exporter, image: quay.io/prometheus/node-exporter:v1.8.2, args: ["--web.listen-address=127.0.0.1:9100"]}}
  - name: proxy
    image: quay.io/brancz/kube-rbac-proxy:v0.18.1
    args: ["--secure-listen-address=[$(IP)]:9100", "--upstream=http://127.0.0.1:9100/"]
    env: [{{name: IP, valueFrom: {{fieldRef: {{fieldPath: status.podIP}}}}}}]
    ports: [{{containerPort: 9100, hostPort: 9100}}]
---
apiVersion: v1
kind: Pod
metadata: {{name: broker}}
spec:
  initContainers:
  - name: wait
    image: apachepulsar/pulsar-all:3.0.7
    command: [sh, -c, until nslookup kubernetes.default; do sleep 3; done]
  containers:
  - name: c
    image: bitnami/kafka:3.9.0
    livenessProbe: {{exec: {{command: [pgrep, -f, kafka]}}, initialDelaySeconds: 5, failureThreshold: 1}}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab()
    lab.apply(PODS)
    assert lab.run_until_ready("1m"), lab.kubectl("get pods", echo=False).text
    lab.run(30)
    return lab


def test_all_of_them_run_on(lab):
    rows = lab.kubectl("get pods --no-headers", echo=False).text.splitlines()
    assert [row.split()[2:4] for row in rows] == [["Running", "0"]] * 4


def test_sentinel_says_where_the_master_is(lab):
    def answer(words):
        return lab.kubectl(f"exec sentinel -- redis-cli -p 5000 {words}", echo=False).text

    assert answer("sentinel get-master-addr-by-name mymaster").split() == ["redis", "6379"]
    assert answer("sentinel get-master-addr-by-name other").strip() == ""
    assert "master0:name=mymaster,status=ok,address=redis:6379" in answer("info sentinel")
    assert answer("get key").startswith("ERR unknown command 'get'")


def test_programs_on_the_same_address_still_clash(lab):
    lab = lab.fork()
    one = "{name: %s, image: ghcr.io/acme/%s, args: [--listen=127.0.0.1:8080], ports: [{containerPort: 8080}]}"
    containers = ", ".join(one % (name, name) for name in ("one", "two"))
    lab.apply(f"apiVersion: v1\nkind: Pod\nmetadata: {{name: clash}}\nspec: {{containers: [{containers}]}}\n")
    lab.run("1m")
    assert lab.kubectl("get pod clash --no-headers", echo=False).text.split()[1] == "1/2"


WAITING = """
apiVersion: v1
kind: Pod
metadata: {name: site}
spec:
  initContainers:
  - name: database
    image: ghcr.io/acme/postgis-15:v2
    command: [sh, -c, "sysctl -w vm.max_map_count=262144; [ $(sysctl -n vm.max_map_count) = 262144 ]"]
    securityContext: {privileged: true}
  containers:
  - {name: site, image: "nextcloud:30-apache", ports: [{containerPort: 80}]}
  - name: cron
    image: nextcloud:30-apache
    command: [/cron.sh]
    lifecycle: {postStart: {exec: {command: [sh, -c, "until [ -f /var/www/html/version.php ]; do sleep 1; done"]}}}
  - name: proxy
    image: cr.l5d.io/linkerd/proxy:edge-25.2.1
    lifecycle: {postStart: {exec: {command: [/usr/lib/linkerd/linkerd-await, --timeout=2m]}}}
    readinessProbe: {exec: {command: [sh, -c, "wget -qO- http://localhost:4191/ready | grep success"]}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  containers: [{name: db, image: "pgvector/pgvector:pg17", env: [{name: POSTGRES_PASSWORD, value: a}]}]
"""


def test_stand_ins_do_not_wait_for_what_only_the_real_program_does():
    lab = Lab()
    lab.apply(WAITING)
    assert lab.run_until_ready("1m"), lab.kubectl("describe pod site", echo=False).text
    assert lab.kubectl("get pods --no-headers", echo=False).text.count(" 0 ") == 2
    assert "accepting connections" in lab.kubectl("exec db -- pg_isready", echo=False).text
    assert "judging by its name, it is simulated as postgres" in lab.kubectl("describe pod db", echo=False).text


def test_modules_are_loaded_by_privileged_containers_that_mount_them():
    pod = """
apiVersion: v1
kind: Pod
metadata: {name: %s}
spec:
  restartPolicy: Never
  containers:
  - name: c
    image: busybox
    command: [modprobe, zfs]
    securityContext: {privileged: %s}
    volumeMounts: [{name: lib, mountPath: /lib/modules}]
  volumes: [{name: lib, hostPath: {path: /lib/modules}}]
"""
    lab = Lab()
    lab.apply(pod % ("may", "true") + "---" + pod % ("may-not", "false"))
    lab.run(20)
    assert [row.split()[2] for row in lab.kubectl("get pods --no-headers", echo=False).text.splitlines()] == [
        "Completed",
        "Error",
    ]


def test_relatives_have_the_tools_of_their_family_and_others_say_that_they_are_none():
    lab = Lab()
    for name, image, port in (
        ("cart", "valkey/valkey:8", 6379),
        ("broker", "ghcr.io/acme/demo:1-events", 9092),
        ("graph", "neo4j:5", 7687),
    ):
        lab.kubectl(f"run {name} --image={image} --port={port}", echo=False)
    assert lab.run_until_ready("2m")
    lab.run(10)
    assert "PONG" in lab.kubectl("exec cart -- valkey-cli ping", echo=False).text
    lab.kubectl("exec broker -- kafka-topics.sh --create --topic a --bootstrap-server localhost:9092", echo=False)
    listed = lab.kubectl("exec broker -- kafka-topics.sh --list --bootstrap-server localhost:9092", echo=False)
    assert listed.stdout.split() == ["a"]
    said = lab.kubectl("exec graph -- cypher-shell 'RETURN 1'", echo=False)
    assert (
        "k8slab does not simulate cypher-shell: a placeholder runs instead of neo4j:5" in said.stderr and said.exit_code
    )


WORKER = """
apiVersion: v1
kind: Pod
metadata: {name: %s}
spec:
  containers:
  - name: c
    image: %s
    command: %s
    livenessProbe: {periodSeconds: 5, exec: {command: [sh, -c, '%s']}}
"""


def test_stand_ins_pass_probes_for_files_that_only_the_real_program_writes():
    lab = Lab()
    looks = {
        "cat": "cat /tmp/healthy",
        "test": "[ -f /run/app/state ] && grep -q ready /run/app/state",
        "find": "find /tmp/heartbeat -mmin -1 | grep .",
        "ports": "ss -lnt | grep -q :9000",
        "failing": "exit 1",
    }
    for name, command in looks.items():
        lab.apply(WORKER % (name, "ghcr.io/acme/worker", "[celery, worker]", command))
    lab.apply(WORKER % ("script", "ghcr.io/acme/worker", "[sh, -c, sleep 1d]", looks["cat"]))
    lab.run(60)
    restarted = {pod.metadata.name for pod in lab.list("pods") if pod.status.containerStatuses[0].restartCount}
    assert restarted == {"failing", "script"}


TESTED = """
apiVersion: v1
kind: ConfigMap
metadata: {name: tests}
data:
  run.sh: |
    @test "Testing MySQL Connection" {
      mysql --host=db --port=3306 -u root -ptesting
    }
    @test "a command that fails" {
      run ls /nowhere
      [ "$status" -eq 2 ]
      [[ "${lines[0]}" == *"No such file or directory" ]]
    }
    @test "a mistake" {
      echo why
      false
      echo never
    }
---
apiVersion: v1
kind: Pod
metadata: {name: tests}
spec:
  restartPolicy: Never
  initContainers:
  - name: test-framework
    image: dduportal/bats:0.4.0
    command: [bash, -c, cp -R /usr/local/libexec/ /tools/bats/]
    volumeMounts: [{name: tools, mountPath: /tools}]
  containers:
  - name: copied
    image: mysql:5.7.30
    command: [/tools/bats/bats, -t, /tests/run.sh]
    volumeMounts: [{name: tests, mountPath: /tests}, {name: tools, mountPath: /tools}]
  - name: own
    image: bats/bats:v1.4.1
    command: [/opt/bats/bin/bats, -t, /tests/run.sh]
    volumeMounts: [{name: tests, mountPath: /tests}]
  volumes: [{name: tests, configMap: {name: tests}}, {name: tools, emptyDir: {}}]
"""


def test_charts_test_themselves_with_bats():
    lab = Lab()
    lab.kubectl("run db --image=mysql:5.7.30 --env=MYSQL_ROOT_PASSWORD=testing --port=3306 --expose", echo=False)
    lab.run(60)
    lab.apply(TESTED)
    lab.run(30)
    told = "1..3\nok 1 Testing MySQL Connection\nok 2 a command that fails\nnot ok 3 a mistake\n# why\n"
    assert lab.kubectl("logs tests -c copied", echo=False).stdout == told
    assert "not ok 1 Testing MySQL" in lab.kubectl("logs tests -c own", echo=False).stdout  # it has no mysql
    assert [each.state.terminated.exitCode for each in lab.get("pod/tests").status.containerStatuses] == [1, 1]


SERVERS = """
apiVersion: v1
kind: Pod
metadata: {name: %s}
spec: {containers: [{name: c, image: "docker.io/bitnami/%s", env: [{name: %s, value: s3cret}, {name: %s, value: %s}]}]}
"""


def test_images_of_other_makers_have_variables_of_their_own():
    lab = Lab()
    for each in (
        ("pg", "postgresql:17.2.0-debian-12-r3", "POSTGRES_PASSWORD", "POSTGRES_DATABASE", "shop"),
        ("mongo", "mongodb:8.0.4-debian-12-r0", "MONGODB_ROOT_PASSWORD", "MONGODB_ROOT_USER", "root"),
        ("mq", "rabbitmq:4.0.4-debian-12-r1", "RABBITMQ_PASSWORD", "RABBITMQ_USERNAME", "user"),
        ("redis", "redis:7.4.1-debian-12-r3", "REDIS_PASSWORD", "REDIS_REPLICATION_MODE", "master"),
        ("copy", "redis:7.4.1-debian-12-r3", "REDIS_PASSWORD", "REDIS_REPLICATION_MODE", "replica"),
    ):
        lab.apply((SERVERS % each).replace("replica}", "replica}, {name: REDIS_MASTER_HOST, value: redis}"))
    lab.run(60)

    def told(pod, command):
        output = lab.kubectl(f"exec {pod} -- {command}", echo=False)
        return output.stdout + output.stderr

    assert "(0 rows)" in told("pg", "env PGPASSWORD=s3cret psql -U postgres -d shop -c 'select 1 where false'")
    assert "no password supplied" in told("pg", "psql -U postgres -d shop -c 'select 1'")
    assert "WiredTiger" in told("mongo", "ls /bitnami/mongodb/data/db")
    assert "8.0.4" in told("mongo", "mongosh admin -u root -p s3cret --eval 'db.version()'")
    assert "Authentication failed" in told("mongo", "mongosh admin -u root -p wrong --eval 'db.version()'")
    assert "user\t[administrator]" in told("mq", "rabbitmqctl list_users")
    assert "NOAUTH" in told("redis", "redis-cli ping") and "PONG" in told("redis", "redis-cli -a s3cret ping")
    assert "master_host:redis" in told("copy", "redis-cli -a s3cret info replication")


def test_images_of_other_makers_keep_their_files_elsewhere():
    lab = Lab()
    given = {"POSTGRES_USER": "ann", "POSTGRES_PASSWORD": "own", "POSTGRES_DATABASE": "shop",
             "POSTGRES_POSTGRES_PASSWORD": "s3cret", "MYSQL_ROOT_PASSWORD": "s3cret", "MARIADB_ROOT_PASSWORD": "s3cret",
             "REDIS_PASSWORD": "s3cret"}  # fmt: skip
    env = [{"name": name, "value": value} for name, value in given.items()]
    for each in ("postgresql:16.3.0", "mysql:8.0", "mariadb:11.4", "redis:7.2"):
        name = each.partition(":")[0]
        container = {"name": "c", "image": f"bitnami/{each}", "env": env}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [container]}}
        lab.apply(pod, echo=False)
    lab.run(60)

    def told(pod, command):
        output = lab.kubectl(f"exec {pod} -- {command}", echo=False)
        return output.stdout + output.stderr

    psql = "env PGPASSWORD=s3cret psql -U postgres -tc"
    assert told("postgresql", f"{psql} 'show data_directory'").strip() == "/bitnami/postgresql/data"
    assert told("postgresql", f"{psql} 'show hba_file'").strip() == "/opt/bitnami/postgresql/conf/pg_hba.conf"
    assert "PostgreSQL 16.3 on x86_64-pc-linux-gnu" in told("postgresql", f"{psql} 'select version()'")
    users = told("postgresql", f"{psql} '\\du'")
    assert re.search(r"ann +\| Create DB", users) and re.search(r"postgres +\| Superuser", users)
    assert re.search(r"shop +\| ann ", told("postgresql", f"{psql} '\\l'"))
    for name in ("mysql", "mariadb"):
        made = told(name, "mysql -ps3cret -Ne 'create database shop; select @@datadir'")
        assert made.startswith(f"/bitnami/{name}/data/\n")
        assert "shop" in told(name, f"ls /bitnami/{name}/data").split()
    assert told("redis", "redis-cli --version") == "redis-cli 7.2.0\n"
    assert told("redis", "redis-cli -a s3cret config get dir").split()[1] == "/bitnami/redis/data"
    greeted = told("redis", "/opt/bitnami/scripts/redis/entrypoint.sh echo done")
    assert "INFO  ==> Welcome to the Bitnami redis container" in greeted and "done" in greeted
    logs = lab.kubectl("logs postgresql", echo=False).stdout
    assert "postgresql 00:00:" in logs and "** Starting PostgreSQL **" in logs and "stand-in" not in logs


def bitnami_pod(name, image, env, script="true"):
    image, mounts = f"bitnami/{image}", [{"name": "keys", "mountPath": "/keys"}]
    variables = [{"name": key, "value": value} for key, value in env.items()]
    spec = {
        "initContainers": [{"name": "first", "image": image, "command": ["/bin/bash", "-ec", script]}],
        "containers": [{"name": "c", "image": image, "env": variables, "volumeMounts": mounts}],
        "volumes": [{"name": "keys", "secret": {"secretName": "keys", "optional": True}}],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}


def test_init_containers_of_bitnami_charts_finish_without_the_servers_password():
    lab, script = Lab(), ". /opt/bitnami/scripts/libfs.sh; info checking; is_dir_empty /none"
    for name in ("mysql", "mariadb", "apache", "nginx"):
        lab.apply(bitnami_pod(name, name, {"ALLOW_EMPTY_PASSWORD": "yes"}, script), echo=False)
    lab.run(90)
    assert [pod.status.phase for pod in lab.list("pods", namespace="default")] == ["Running"] * 4


def test_bitnami_postgresql_reads_password_files_and_says_that_it_does_not_replicate():
    lab = Lab()
    lab.kubectl("create secret generic keys --from-literal=app=one --from-literal=root=two")
    env = {"POSTGRES_USER": "app", "POSTGRES_PASSWORD_FILE": "/keys/app", "POSTGRES_REPLICATION_MODE": "slave"}
    lab.apply(bitnami_pod("db", "postgresql:17.2.0", env | {"POSTGRES_POSTGRES_PASSWORD_FILE": "/keys/root"}))
    lab.run(60)
    logins = [(user, password) for user in ("app", "postgres") for password in ("one", "two")]
    command = "exec db -- env PGPASSWORD={1} psql -U {0} -d postgres -c 'select 1'"
    assert [lab.kubectl(command.format(*one)).exit_code for one in logins] == [0, 2, 2, 0]
    assert "POSTGRES_REPLICATION_MODE=slave is not simulated" in lab.kubectl("logs db").stdout
