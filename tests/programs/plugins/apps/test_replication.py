"""Databases that copy each other: what each server of a group says, as the real ones do."""

import re

import pytest

from k8slab import Lab

APPLIED = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ring}
spec:
  serviceName: ring
  replicas: 6
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: ring}}
  template:
    metadata: {labels: {app: ring}}
    spec: {containers: [{name: redis, image: "redis:7.0", args: [redis-server, --cluster-enabled, "yes"]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: first, labels: {app: first}}
spec: {containers: [{name: redis, image: "redis:7.0"}]}
---
apiVersion: v1
kind: Service
metadata: {name: first}
spec: {ports: [{port: 6379}], selector: {app: first}}
---
apiVersion: v1
kind: Pod
metadata: {name: source, labels: {app: source}}
spec:
  containers:
  - name: mysql
    image: mysql:5.7
    args: [--log-bin=changes, --server-id=1, --gtid-mode=ON, --enforce-gtid-consistency=ON]
    env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1"}]
---
apiVersion: v1
kind: Service
metadata: {name: source}
spec: {ports: [{port: 3306}], selector: {app: source}}
---
apiVersion: v1
kind: Pod
metadata: {name: copy}
spec:
  containers:
  - name: mysql
    image: mysql:5.7
    args: [--server-id=2]
    env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1"}]
    volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
  - name: beside
    image: busybox
    command: [sh, -c, "echo backup > /data/info; sleep infinity"]
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, emptyDir: {}}]
"""


WATCHED = """
apiVersion: v1
kind: Service
metadata: {name: kv}
spec: {clusterIP: None, selector: {app: kv}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kv}
spec:
  serviceName: kv
  replicas: 3
  selector: {matchLabels: {app: kv}}
  template:
    metadata: {labels: {app: kv}}
    spec:
      containers:
      - name: redis
        image: redis:7.0
        command: [sh, -c]
        args: ['[ $(hostname) = kv-0 ] && exec redis-server; exec redis-server --replicaof kv-0.kv 6379']
---
apiVersion: v1
kind: ConfigMap
metadata: {name: watch}
data:
  sentinel.conf: "sentinel resolve-hostnames yes\\nsentinel monitor main kv-0.kv 6379 1\\n"
---
apiVersion: v1
kind: Pod
metadata: {name: watch}
spec:
  containers:
  - name: sentinel
    image: redis:7.0
    command: [redis-sentinel, /conf/sentinel.conf]
    volumeMounts: [{name: c, mountPath: /conf}]
  volumes: [{name: c, configMap: {name: watch}}]
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(APPLIED, echo=False)
    assert lab.run_until_ready("2m")
    lab.kubectl("run second --image=redis:7.0 -- redis-server --replicaof first 6379", echo=False)
    lab.run("10s")
    return lab


def said(lab, line):
    result = lab.kubectl(line, echo=False)
    return result.stdout + result.stderr


def test_a_redis_cluster_parts_its_keys(lab):
    shell = lab.node("control-plane-1").sh
    create = "kubectl exec ring-0 -- redis-cli --cluster create --cluster-replicas 1 {} " + (
        "$(kubectl get pods -l app=ring -o jsonpath='{{range .items[*]}}{{.status.podIP}}:6379 {{end}}')"
    )
    assert "(type 'yes' to accept): " in shell(create.format(""), echo=False).stdout
    assert "CLUSTERDOWN Hash slot not served" in said(lab, "exec ring-0 -- redis-cli get foo")
    made = shell(create.format("--cluster-yes"), echo=False).stdout
    assert "Master[1] -> Slots 5461 - 10922\n" in made and made.endswith("[OK] All 16384 slots covered.\n")
    assert "cluster_known_nodes:6" in said(lab, "exec ring-3 -- redis-cli cluster info")
    third = lab.get("pod", "ring-2").status.podIP
    assert said(lab, "exec ring-0 -- redis-cli set foo bar").strip() == f"MOVED 12182 {third}:6379"
    assert said(lab, "exec ring-0 -- redis-cli -c set foo bar") == "OK\n"
    assert said(lab, "exec ring-1 -- redis-cli -c get foo") == "bar\n"
    assert re.match(r"slave\n10\.\S+\n6379\nconnected\n", said(lab, "exec ring-4 -- redis-cli role"))
    assert "1 keys in 3 masters" in said(lab, "exec ring-0 -- redis-cli --cluster info localhost:6379")
    assert "1 keys in 3 masters" in said(lab, "exec ring-0 -- redis-cli --cluster check localhost 6379")
    assert "Invalid address format: ring-0\n" in said(lab, "exec ring-0 -- redis-cli --cluster check ring-0")
    assert said(lab, "exec ring-0 -- redis-cli --no-raw cluster keyslot a") == "(integer) 15495\n"


def test_a_master_knows_its_replicas(lab):
    own = lab.get("pod", "second").status.podIP
    assert f"connected_slaves:1\r\nslave0:ip={own},port=6379,state=online" in said(
        lab, "exec first -- redis-cli info replication"
    )
    assert "role:slave\r\nmaster_host:first\r\n" in said(lab, "exec second -- redis-cli info replication")
    assert "MASTER <-> REPLICA sync: Finished with success" in said(lab, "logs second")


def test_a_replica_of_mysql_shares_a_volume_and_reads_from_its_source(lab):
    query = "exec {} -- mysql -Ne '{}'"
    said(lab, query.format("source", "create database a; create table a.t(n int); insert into a.t values(7)"))
    said(lab, query.format("source", "create user repl; grant replication slave on *.* to repl"))
    said(lab, query.format("copy -c mysql", 'change master to master_host="source", master_user="repl"; start slave'))
    assert said(lab, query.format("copy -c mysql", "select n from a.t")) == "7\n"
    status = said(lab, "exec copy -c mysql -- mysql -e 'show slave status\\G'")
    log, place, done = said(lab, query.format("source", "show master status")).split()
    assert "Master_User: repl\n" in status
    assert f"Master_Log_File: {log}\n" in status and f"Read_Master_Log_Pos: {place}\n" in status
    assert f"Executed_Gtid_Set: {done}\n" in status
    assert " OK\n" in said(lab, "exec source -- mysqlcheck a t")


def test_a_sentinel_puts_a_replica_in_place_of_a_lost_master():
    lab = Lab(workers=1)
    lab.apply(WATCHED, echo=False)
    assert lab.run_until_ready("2m")
    lab.run("5s")
    sentinel = "exec watch -- redis-cli -p 26379 sentinel "

    def master():
        return said(lab, sentinel + "get-master-addr-by-name main").split()

    own = [lab.get("pod", f"kv-{at}").status.podIP for at in range(3)]
    said(lab, "exec kv-0 -- redis-cli set kept yes")
    assert master() == [own[0], "6379"] and "num-slaves\n2\n" in said(lab, sentinel + "masters")
    assert said(lab, sentinel + "failover main") == "OK\n" and master() == [own[1], "6379"]
    assert "READONLY" in said(lab, "exec kv-0 -- redis-cli set kept no")
    lab.kubectl("scale sts kv --replicas=1", echo=False)
    lab.run("40s")
    assert master() == [own[0], "6379"] and f"+switch-master main {own[1]} 6379 {own[0]} 6379" in said(
        lab, "logs watch"
    )
    assert said(lab, "exec kv-0 -- redis-cli get kept") == "yes\n"
    assert "Transfer finished" in said(lab, "exec kv-0 -- redis-cli --rdb /tmp/copy.rdb")
    assert said(lab, "exec kv-0 -- ls /tmp/copy.rdb") == "/tmp/copy.rdb\n"
